package dev.swarmsim.simulator.advice.kube.advisor;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.advisor.CopyNeeds;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.HarmRule;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.kube.audit.KubeAuditRule;
import dev.swarmsim.simulator.advice.kube.audit.KubeCopy;
import dev.swarmsim.simulator.advice.kube.maintenance.KubeUpkeep;
import dev.swarmsim.simulator.advice.kube.plan.ClusterDrift;
import dev.swarmsim.simulator.advice.kube.plan.KubePlanner;
import dev.swarmsim.simulator.advice.kube.recovery.EtcdRecovery;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.explain.EmptyStart;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** Answers questions about a Kubernetes cluster. */
public final class KubeAdvisor implements Advisor<KubeRehearsal, Tree> {
  @Override
  public OrchestratorProfile profile() {
    return OrchestratorProfile.KUBERNETES;
  }

  @Override
  public List<String> notes(ScenarioSpec cluster) {
    var notes = new ArrayList<String>();
    ClusterFile.of(cluster)
        .ifPresent(file -> {
          notes.add("Simulated on the cluster as imported at " + file.capture().captured() + ".");
          file.notes().stream()
              .filter(note ->
                  !note.endsWith(HiddenValues.NOTE_ENDING) || !file.capture().hidden().canCompare())
              .forEach(note -> notes.add("Import: " + note));
        });
    return notes;
  }

  @Override
  public KubeRehearsal open(
      ScenarioSpec cluster, UserAssumptions assumptions, BooleanSupplier cancelled) {
    return KubeRehearsal.open(cluster, assumptions, cancelled);
  }

  @Override
  public Plan plan(KubeRehearsal run, PlanRequest request) {
    return KubePlanner.plan(run, request);
  }

  @Override
  public List<AuditRule> rules() {
    return HarmRule.after(KubeAuditRule.values());
  }

  @Override
  public AuditedCopy audit(KubeRehearsal opened, List<String> labels) {
    return new KubeCopy(opened, labels);
  }

  @Override
  public KubeUpkeep upkeep() {
    return new KubeUpkeep();
  }

  @Override
  public KubeLosses losses(KubeRehearsal opened) {
    return new KubeLosses(opened);
  }

  @Override
  public boolean hasStartedEmpty(KubeRehearsal opened) {
    return EmptyStart.of(opened.software()).isPresent();
  }

  @Override
  public Advice recover(
      KubeRehearsal opened, List<String> lost, Optional<String> survivor, OptionalInt runs) {
    return EtcdRecovery.of(opened, lost, survivor, runs);
  }

  @Override
  public DriftReport diff(ImportedCluster earlier, ImportedCluster later, boolean withValues) {
    return ClusterDrift.of((ClusterFile) earlier, (ClusterFile) later, withValues);
  }

  @Override
  public boolean hidesValues(ImportedCluster file) {
    return ClusterDrift.hides((ClusterFile) file);
  }

  @Override
  public void validate(Assumption assumption, Optional<ScenarioSpec> cluster) {
    KubeAssumptions.validate(assumption, cluster.flatMap(ClusterFile::of));
  }

  @Override
  public ScenarioSpec prepare(ScenarioSpec cluster, UserAssumptions assumptions, CopyNeeds needs) {
    return KubeAssumptions.prepare(cluster, assumptions, needs);
  }

  @Override
  public boolean repeatsNotes() {
    return false;
  }
}
