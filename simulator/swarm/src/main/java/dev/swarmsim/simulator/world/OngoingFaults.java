package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.fault.ActiveFaults;
import dev.swarmsim.simulator.machine.fault.Injectors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The active faults, with their effects as texts; see {@link ActiveFaults}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class OngoingFaults {
  /** An active fault; see {@link ActiveFaults.Active}. */
  public record Ongoing(
      String id, String what, boolean heals, Supplier<String> effect, Runnable ends) {}

  private record Described(String describe) implements FaultEffect {}

  private final Injectors faults;
  private final Map<Ongoing, ActiveFaults.Active> begun = new HashMap<>();

  OngoingFaults(Injectors faults) {
    this.faults = faults;
  }

  public Ongoing begin(Ongoing fault) {
    var injection = new Injection(faults.infrastructure());
    injection.watch(() ->
        Stream.of(fault.effect().get())
            .filter(text -> !text.isEmpty())
            .<FaultEffect>map(Described::new)
            .toList());
    injection.onEnd(fault.ends());
    begun.put(fault, new ActiveFaults.Active(fault.id(), fault.what(), fault.heals(), injection));
    faults.active().add(begun.get(fault));
    return fault;
  }

  public void end(Ongoing fault) {
    Optional.ofNullable(begun.get(fault)).ifPresent(faults.active()::end);
  }

  public void freeze() {
    faults.active().freeze();
  }

  public boolean frozen() {
    return faults.active().frozen();
  }

  public void close() {
    faults.active().close();
  }

  public List<String> findings() {
    return faults.infrastructure().findings();
  }

  public void find(String finding) {
    faults.infrastructure().addFinding(finding);
  }
}
