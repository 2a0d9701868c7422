package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.EverydayEvents;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.SideEffect;
import dev.swarmsim.simulator.advice.audit.SourcePlace;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.UnreadKinds;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ManifestOrigin;
import dev.swarmsim.simulator.kube.imported.ManifestSet;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A rehearsal of Kubernetes, as {@code check} uses it. */
public final class KubeCopy implements AuditedCopy {
  private static final Terms TERMS = new Terms("cluster", "kubectl", "manifest", "manifest");

  /** With more nodes and pods, the findings of different rules share their runs. */
  private static final int LARGE = 500;

  /** The nodes and pods that all batches simulate, unless that leaves none. */
  private static final int BUDGET = 5_000;

  private final KubeRehearsal run;
  private final List<String> labels;
  private final Optional<ManifestSet> manifests;
  private final List<String> doubts;

  /** The cluster as it was last read, and when; null before that. */
  private AuditedKube audited;

  private long auditedNanos;

  /**
   * Wraps a rehearsal.
   *
   * @param labels the labels whose nodes fail together
   */
  public KubeCopy(KubeRehearsal run, List<String> labels) {
    this(run, labels, Optional.empty(), List.of());
  }

  /**
   * Wraps a rehearsal that has applied manifests.
   *
   * @param doubts what may have changed or rejected them
   */
  KubeCopy(
      KubeRehearsal run,
      List<String> labels,
      Optional<ManifestSet> manifests,
      List<String> doubts) {
    this.run = run;
    this.labels = labels;
    this.manifests = manifests;
    this.doubts = doubts;
  }

  private AuditedKube audited() {
    if (audited == null || auditedNanos != run.nowNanos()) {
      audited =
          new AuditedKube(run, labels, manifests.map(ManifestSet::webhooks).orElse(List.of()));
      auditedNanos = run.nowNanos();
    }
    return audited;
  }

  @Override
  public Terms terms() {
    return TERMS;
  }

  @Override
  public UserAssumptions assumptions() {
    return run.assumptions();
  }

  @Override
  public AuditedCopy fresh() {
    return new KubeCopy(run.fresh(), labels, manifests, doubts);
  }

  @Override
  public ScenarioSpec scenario() {
    return run.scenario();
  }

  @Override
  public EverydayEvents events(boolean all) {
    return new KubeEveryday(run, audited(), !doubts.isEmpty(), all);
  }

  @Override
  public List<Weakness> suspects() {
    var suspects = new ArrayList<>(KubeAuditRule.suspects(audited()));
    Stream.concat(doubts.stream(), run.doubts().stream())
        .collect(Collectors.groupingBy(KubeCopy::subject, TreeMap::new, Collectors.toList()))
        .forEach((subject, same) -> suspects.add(unexamined(subject).dependingOn(same)));
    return suspects;
  }

  private static Weakness unexamined(String subject) {
    String text = "The copy may differ from your cluster.";
    return new Weakness(
        KubeAuditRule.UNEXAMINED, Severity.CRITICAL, subject, text, new Weakness.Unexamined());
  }

  private static String subject(String doubt) {
    return UserAssumptions.subjectOf(doubt)
        .replaceFirst("^the (controller of )?", "")
        .replaceAll(",? ", "-");
  }

  @Override
  public boolean hasQuorum() {
    return audited().state().hasQuorum();
  }

  @Override
  public Optional<CapacityReport> capacity() {
    return hasQuorum() ? Optional.of(KubeCapacity.of(audited())) : Optional.empty();
  }

  @Override
  public boolean hasOwnNodes() {
    return audited().hasOwnNodes();
  }

  @Override
  public Optional<SourcePlace> place(Weakness weakness) {
    if (manifests.isEmpty()) {
      return Optional.empty();
    }
    if (weakness.rule() == KubeAuditRule.UNEXAMINED) {
      return manifests.get().origin(weakness.subject()).map(origin -> place(origin, Tree.EMPTY));
    }
    Tree object = audited().objectOf(weakness);
    return manifests.get().origin(object).map(origin -> place(origin, object));
  }

  @Override
  public List<String> workloads(Weakness weakness) {
    if (weakness.rule() != KubeAuditRule.DRAIN_BLOCKED) {
      return List.of(weakness.subject());
    }
    KubeState state = audited().state();
    Tree budget = audited().objectOf(weakness);
    return state
        .objects()
        .selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"))
        .stream()
        .map(pod -> audited().subject(state.workload(pod)))
        .distinct()
        .toList();
  }

  static SourcePlace place(ManifestOrigin origin, Tree object) {
    return new SourcePlace(
        origin.file(), origin.line(), origin.template(), object.labels().value("helm.sh/chart"));
  }

  @Override
  public List<String> diff(Remedy remedy) {
    return ManifestDiff.of(remedy, audited(), manifests);
  }

  @Override
  public List<String> remarks() {
    var remarks = new ArrayList<String>();
    if (labels.isEmpty() && audited().state().nodes().size() > 1) {
      remarks.add(NO_ZONES);
    }
    List<String> foreign =
        audited()
            .lasting()
            .filter(one -> one.builtIn().isEmpty())
            .map(one -> one.label() + " (" + one.kind() + ")")
            .toList();
    if (!foreign.isEmpty()) {
      remarks.add(
          "Only the present pods of %s were examined, and not how their controllers update or replace them."
              .formatted(Prose.list(foreign)));
    }
    return remarks;
  }

  @Override
  public String caveat() {
    return hasOwnNodes() ? "" : " This holds for the default cluster.";
  }

  @Override
  public boolean mixesRules() {
    return audited().state().size() > LARGE;
  }

  @Override
  public boolean affords(int ofRule, int ofAll) {
    return ofAll <= Math.max(1, BUDGET / audited().state().size());
  }

  @Override
  public void type(List<String> words) {
    KubePlayer.type(run, words);
  }

  @Override
  public void settle() {
    run.settle();
  }

  @Override
  public List<SideEffect> effectsOf(Runnable steps) {
    WorkloadWatch watch = run.watch();
    steps.run();
    watch.close();
    var effects = new ArrayList<SideEffect>();
    List<Harm> harms = new KubeObservations(run, watch).harms();
    harms.stream()
        .filter(harm -> Threshold.CHECK.fails(harm) || harm.concernsFiles())
        .forEach(harm ->
            effects.add(
                new SideEffect.Damage(audited().subject(harm.subject()), harm.reason().cause())));
    for (WorkloadImpact impact : watch.impacts()) {
      if (!impact.stopped().isEmpty() && !impact.workload().isJob()) {
        String gap = impact.hasGap() ? impact.lowPoint() : "";
        effects.add(new SideEffect.Restart(audited().subject(impact.workload()), gap));
      }
    }
    List<String> unknown =
        assumptions()
            .open(
                Stream.concat(watch.doubts().stream(), Harm.doubts(harms).stream())
                    .distinct()
                    .filter(doubt -> !UnreadKinds.isOne(doubt))
                    .toList());
    if (!unknown.isEmpty()) {
      effects.add(
          new SideEffect.Caution(
              Optional.empty(),
              "Whether the fix works in your cluster depends on "
                  + String.join("; and on ", unknown)
                  + "."));
    }
    return effects;
  }

  @Override
  public Aftermath play(Event event, Runnable recovery) {
    return new KubePlayer(run, event).play(recovery);
  }
}
