package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Optional;

/**
 * Applies firewalls and MTUs. Software whose traffic obeys the {@link PacketFilters} calls it from
 * its {@code inject}.
 */
public record FilterInjector(Infrastructure infrastructure) {

  /** Names the computed traffic that a rule would stop, if the software has any. */
  public interface Exposure {
    Optional<String> to(PacketRule rule);
  }

  private record Dropped(long connections) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(connections, "connection") + " dropped";
    }
  }

  private record Exposed(String traffic) implements FaultEffect {
    @Override
    public String describe() {
      return traffic + " could not pass";
    }
  }

  /** Closes a port until the injection ends. */
  public void firewall(SiteFault.Firewall fault, Injection injection, Exposure exposure) {
    PacketRule rule = rule(fault.target(), fault.from(), fault.port());
    String port = "port %s of %s".formatted(fault.port(), String.join(", ", rule.targets()));
    infrastructure.network().filters().addFirewall(rule);
    injection.log(
        port
            + " is closed"
            + rule.peers().map(peers -> " to " + String.join(", ", peers)).orElse(""));
    watch(rule, injection, exposure, port + " is open again");
  }

  /** Limits the size of packets until the injection ends. */
  public void mtu(SiteFault.Mtu fault, Injection injection, Exposure exposure) {
    PacketRule rule = rule(fault.target(), fault.to(), fault.bytes());
    String paths = "the paths of " + String.join(", ", rule.targets());
    infrastructure.network().filters().addMtu(rule);
    injection.log("%s drop packets above %s bytes".formatted(paths, fault.bytes()));
    watch(rule, injection, exposure, paths + " carry all packets again");
  }

  private PacketRule rule(Target target, Optional<Target> peers, int value) {
    return new PacketRule(
        target.names(), peers.map(Target::names), value, infrastructure.nowNanos());
  }

  /**
   * Reports as effects what a rule has dropped, or else what it would drop at its start or its end.
   */
  private void watch(PacketRule rule, Injection injection, Exposure exposure, String ends) {
    Optional<String> atStart = exposure.to(rule);
    injection.count(rule::dropped, Dropped::new);
    injection.watch(() ->
        rule.dropped() > 0 || infrastructure.nowNanos() == rule.sinceNanos()
            ? List.of()
            : atStart.or(() -> exposure.to(rule)).<FaultEffect>map(Exposed::new).stream().toList());
    injection.onEnd(() -> {
      infrastructure.network().filters().remove(rule);
      injection.log(ends);
      infrastructure.changed();
    });
    infrastructure.changed();
  }
}
