package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Records the time span of each fault for reports. A fault without {@code for:} ends when its
 * machines are up again or, if it is healable, at a {@code heal} step.
 */
final class FaultSpanRecorder {
  private static final class Open {
    private final FaultBegan fault;
    private final List<String> nodes = new ArrayList<>();
    private final List<String> effect = new ArrayList<>();
    private OptionalLong end = OptionalLong.empty();
    private boolean tookDown;

    private Open(FaultBegan fault) {
      this.fault = fault;
      ActionTargets.of(fault.action()).forEach(target -> nodes.addAll(target.names()));
    }

    private boolean lasting() {
      return fault.action().endsByItself();
    }

    private void end(long timeNanos) {
      if (end.isEmpty()) {
        end = OptionalLong.of(timeNanos);
      }
    }
  }

  private final List<Open> all = new ArrayList<>();
  private Optional<Open> latest = Optional.empty();

  void began(FaultBegan fault) {
    latest = Optional.empty();
    if (!(fault.action() instanceof Fault)) {
      return;
    }
    if (fault.action() instanceof LinkFault.Heal(Optional<String> step)) {
      all.stream()
          .filter(open -> FaultCatalogue.has(open.fault.action(), Trait.HEALABLE))
          .filter(open -> step.isEmpty() || step.get().equals(open.fault.id()))
          .forEach(open -> open.end(fault.timeNanos()));
    }
    var open = new Open(fault);
    all.add(open);
    latest = Optional.of(open);
  }

  void ended(FaultEnded fault) {
    for (Open open : all) {
      if (open.fault.id().equals(fault.id())) {
        open.end(fault.timeNanos());
        if (!fault.effect().isEmpty()) {
          open.effect.add("in all: " + fault.effect());
        }
      }
    }
  }

  void changed(WorldChange change) {
    for (Open open : all) {
      if (!open.lasting() || open.end.isPresent()) {
        continue;
      }
      boolean down =
          open.nodes.stream()
              .anyMatch(
                  node -> change.machines().getOrDefault(node, MachineState.UP) != MachineState.UP);
      if (open.tookDown && !down) {
        open.end(change.timeNanos());
      }
      open.tookDown |= down;
    }
  }

  /** Attaches a log line to the fault that started at the same time. */
  void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.FAULT) {
      latest
          .filter(open -> open.fault.timeNanos() == line.timeNanos())
          .ifPresent(open -> open.effect.add(line.text()));
    }
  }

  List<RunTimeline.Band> bands() {
    return all.stream()
        .map(
            open ->
                new RunTimeline.Band(
                    open.fault.timeNanos(),
                    open.end,
                    open.fault.id(),
                    open.fault.action().toString(),
                    open.nodes,
                    open.effect,
                    open.lasting()))
        .toList();
  }
}
