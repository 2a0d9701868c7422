package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes the rows about faults: {@code fault} when one begins, {@code effect} for each of its
 * effects, and {@code over} when it ends. A fault without {@code for:} ends when its machines are
 * up again or, if it is healable, at a {@code heal} step.
 */
final class DiagramFaults {
  private final DiagramRows rows;
  private final List<Open> open = new ArrayList<>();
  private Optional<Open> latest = Optional.empty();
  private long count;

  private static final class Open {
    private final long number;
    private final FaultBegan fault;
    private final List<String> nodes;
    private boolean tookDown;

    private Open(long number, FaultBegan fault) {
      this.number = number;
      this.fault = fault;
      this.nodes =
          ActionTargets.of(fault.action()).stream()
              .flatMap(target -> target.names().stream())
              .toList();
    }
  }

  DiagramFaults(DiagramRows rows) {
    this.rows = rows;
  }

  void began(FaultBegan fault) {
    latest = Optional.empty();
    if (!(fault.action() instanceof Fault)) {
      return;
    }
    if (fault.action() instanceof LinkFault.Heal(Optional<String> step)) {
      end(each ->
          FaultCatalogue.has(each.fault.action(), Trait.HEALABLE)
              && (step.isEmpty() || step.get().equals(each.fault.id())));
    }
    var began = new Open(++count, fault);
    boolean lasts = fault.action().endsByItself();
    rows.event(
        "fault", began.number, List.of(fault.id(), fault.action().toString(), began.nodes, lasts));
    latest = Optional.of(began);
    if (lasts) {
      open.add(began);
    }
  }

  void ended(FaultEnded fault) {
    Predicate<Open> same = each -> each.fault.id().equals(fault.id());
    if (!fault.effect().isEmpty()) {
      open.stream()
          .filter(same)
          .forEach(each -> rows.event("effect", each.number, "in all: " + fault.effect()));
    }
    end(same);
  }

  void changed(WorldChange change) {
    end(each -> {
      boolean down =
          each.nodes.stream()
              .anyMatch(
                  node -> change.machines().getOrDefault(node, MachineState.UP) != MachineState.UP);
      each.tookDown |= down;
      return each.tookDown && !down;
    });
  }

  /** A fault's log lines follow its beginning at the same time. */
  void logged(RunLogLine line) {
    latest
        .filter(began -> began.fault.timeNanos() == line.timeNanos())
        .ifPresent(began -> rows.event("effect", began.number, line.text()));
  }

  private void end(Predicate<Open> isOver) {
    for (Open each : List.copyOf(open)) {
      if (isOver.test(each)) {
        open.remove(each);
        rows.event("over", each.number, 1);
      }
    }
  }
}
