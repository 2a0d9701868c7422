package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.List;
import java.util.function.Supplier;

/**
 * Faults of links, with their effects as texts; see {@link LinkInjector}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class NetworkFaults {
  private final Injectors faults;

  NetworkFaults(Injectors faults) {
    this.faults = faults;
  }

  public Supplier<String> partition(
      String fault, List<List<String>> groups, boolean in, boolean out) {
    return Faults.laterText(faults.links().partition(fault, groups, in, out));
  }

  public Supplier<String> ring(String fault, List<String> names) {
    return Faults.laterText(faults.links().ring(fault, names));
  }

  public Supplier<String> bridge(String fault, String bridge, List<String> among) {
    return Faults.laterText(faults.links().bridge(fault, bridge, among));
  }

  public Supplier<String> isolate(String fault, List<String> names, boolean in, boolean out) {
    return Faults.laterText(faults.links().isolate(fault, names, in, out));
  }

  public Supplier<String> delay(
      String fault, List<String> from, List<String> to, Distribution by, boolean in, boolean out) {
    return Faults.laterText(faults.links().delay(fault, from, to, by, in, out));
  }

  public Supplier<String> refuse(List<String> from, List<String> to, boolean rejects) {
    return Faults.laterText(faults.links().refuse(from, to, rejects));
  }

  public Supplier<String> clog(
      String fault, List<String> from, List<String> to, Distribution spells, Distribution every) {
    return Faults.laterText(faults.links().clog(fault, from, to, spells, every));
  }

  public Supplier<String> swizzle(String fault, List<String> names, long forNanos) {
    return Faults.laterText(faults.links().swizzle(fault, names, forNanos));
  }

  public Supplier<String> reset(List<String> from, List<String> to) {
    return Faults.laterText(faults.links().reset(from, to));
  }

  public void endSwizzle(String fault, List<String> names) {
    faults.links().endSwizzle(fault, names);
  }

  public void end(String fault) {
    faults.links().end(fault);
  }
}
