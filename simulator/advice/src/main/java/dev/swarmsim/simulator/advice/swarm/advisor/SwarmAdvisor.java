package dev.swarmsim.simulator.advice.swarm.advisor;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.HarmRule;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.swarm.audit.SwarmCopy;
import dev.swarmsim.simulator.advice.swarm.audit.SwarmRule;
import dev.swarmsim.simulator.advice.swarm.maintenance.SwarmUpkeep;
import dev.swarmsim.simulator.advice.swarm.plan.Planner;
import dev.swarmsim.simulator.advice.swarm.plan.SwarmDrift;
import dev.swarmsim.simulator.advice.swarm.recovery.QuorumRecovery;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.survive.SwarmLosses;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** Answers questions about a swarm. */
public final class SwarmAdvisor implements Advisor<Rehearsal, Node> {
  @Override
  public OrchestratorProfile profile() {
    return OrchestratorProfile.SWARM;
  }

  @Override
  public List<String> notes(ScenarioSpec cluster) {
    var notes = new ArrayList<String>();
    SwarmFile.of(cluster)
        .ifPresent(file -> {
          notes.add(
              "Simulated on the swarm as imported at "
                  + file.capturedAt().truncatedTo(ChronoUnit.SECONDS)
                  + ".");
          file.notes().stream()
              .filter(
                  note -> !note.endsWith(HiddenValues.NOTE_ENDING) || !file.hidden().canCompare())
              .forEach(note -> notes.add("Import: " + note));
        });
    return notes;
  }

  @Override
  public Rehearsal open(
      ScenarioSpec cluster, UserAssumptions assumptions, BooleanSupplier cancelled) {
    return Rehearsal.open(cluster, assumptions, cancelled);
  }

  @Override
  public Plan plan(Rehearsal run, PlanRequest request) {
    return Planner.plan(run, request);
  }

  @Override
  public List<AuditRule> rules() {
    return HarmRule.after(SwarmRule.values());
  }

  @Override
  public AuditedCopy audit(Rehearsal opened, List<String> labels) {
    return new SwarmCopy(opened, labels);
  }

  @Override
  public SwarmUpkeep upkeep() {
    return new SwarmUpkeep();
  }

  @Override
  public SwarmLosses losses(Rehearsal opened) {
    return new SwarmLosses(opened);
  }

  @Override
  public Advice recover(
      Rehearsal opened, List<String> lost, Optional<String> survivor, OptionalInt runs) {
    return QuorumRecovery.of(opened, lost, survivor, runs);
  }

  @Override
  public DriftReport diff(ImportedCluster earlier, ImportedCluster later, boolean withValues) {
    return new SwarmDrift((SwarmFile) earlier, (SwarmFile) later, withValues).report();
  }

  @Override
  public boolean hidesValues(ImportedCluster file) {
    return SwarmDrift.hides((SwarmFile) file);
  }

  @Override
  public void validate(Assumption assumption, Optional<ScenarioSpec> cluster) {
    if (!assumption.form().isGeneral()) {
      throw new RehearsalException(
          "\"%s\" is about Kubernetes, and cannot hold for a swarm".formatted(assumption.line()));
    }
  }
}
