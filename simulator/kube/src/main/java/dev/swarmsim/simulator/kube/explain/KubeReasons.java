package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
import dev.swarmsim.kubernetes.table.PodSummary;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.run.explain.Reasons;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Explains the pods, workloads and nodes of a Kubernetes cluster, and its control plane. It reads
 * the committed objects, so it works while kubectl does not. Its conclusions are also the reasons
 * for failed conditions.
 */
public record KubeReasons(KubeSoftware cluster) implements Reasons, Diagnosis {

  private static final List<String> PLANE =
      List.of(
          "kubectl",
          "control-plane",
          "etcd",
          "forbidden",
          "Forbidden",
          KubeNode.API_SERVER,
          KubeNode.CONTROLLER_MANAGER,
          KubeNode.SCHEDULER);

  private static final int MAX_PODS = 50;
  private static final String WEBHOOK_FAILED = "failed calling webhook";

  /**
   * @param state lines about the present
   */
  private record Explanation(
      String title, List<HistoryEvent> events, List<String> state, List<Conclusion> conclusions) {}

  /** Explains a workload, a pod, a node or {@code kubectl}, in the state that it has now. */
  @Override
  public void explain(String subject, ExplanationText text) {
    Explanation found = explanation(subject, text);
    text.title(found.title());
    // Dates have whole seconds, and the cluster has formed before the origin.
    found
        .events()
        .forEach(event ->
            text.event(
                new HistoryEvent(
                    Math.max(text.originNanos(), event.timeNanos()), event.what(), event.why())));
    found.state().forEach(text::now);
    found.conclusions().forEach(text::conclude);
  }

  @Override
  public boolean isAboutQuorum(String subject) {
    return PLANE.contains(subject) && new KubeSubjects(cluster).find(subject, _ -> {}).isEmpty();
  }

  @Override
  public Optional<FactReason> ofNode(String node) {
    if (cluster.node(node).hasEtcdFailed()) {
      return Optional.of(Kind.NODE_FAILED.of(node).quoting("etcd cannot use its log on disk"));
    }
    Optional<String> exit = cluster.node(node).etcdExit();
    if (exit.isPresent()) {
      return Optional.of(Kind.NODE_FAILED.of(node).quoting("etcd exits: " + exit.get()));
    }
    boolean cutOff =
        cluster.controlPlanes().stream()
            .noneMatch(plane -> plane.equals(node) || cluster.reachesApi(node, plane));
    return cutOff ? Optional.of(Kind.NODE_CUT_OFF.of(node)) : Optional.empty();
  }

  @Override
  public boolean restartsInPlace() {
    return true;
  }

  @Override
  public boolean routesNeedWrites() {
    return true;
  }

  @Override
  public boolean hasNothingToDrain(String node) {
    return cluster.objects().podsOn(node).stream().noneMatch(DrainReasons::isEvicted);
  }

  @Override
  public Optional<FactReason> ofBlockedDrain(String node, Optional<String> workload) {
    return cluster.objects().podsOn(node).stream()
        .filter(pod -> Pods.isActive(pod) && PodHost.belongs(pod, workload.orElse("")))
        .flatMap(pod -> new DrainReasons(cluster.objects()).ofPod(pod).stream())
        .findFirst()
        .map(blocked -> Kind.NOT_EVICTED.of(node).quoting(blocked.setting()));
  }

  @Override
  public List<FactReason> ofShortfall(String workload, Goal goal) {
    List<Tree> pods = new KubeSubjects(cluster).podsNamed(workload).toList();
    List<Tree> owners = new RolloutOutlook(cluster, workload).owners();
    if (pods.isEmpty() && owners.isEmpty()) {
      return List.of(Kind.NO_WORKLOAD.of(workload));
    }
    // A pod that has ended counts only while it has no successor.
    long active = pods.stream().filter(Pods::isActive).count();
    boolean uncreated = active < cluster.facts().replicas(workload);
    var diagnosis = new PodDiagnosis(cluster, 0);
    var reasons = new ArrayList<FactReason>();
    for (Tree pod : pods) {
      boolean counts =
          diagnosis.runs(pod) && (goal == Goal.RUNNING || (Pods.isReady(pod) && !pod.isDeleting()));
      if (!counts && (Pods.isActive(pod) || uncreated || active == 0)) {
        reasons.addAll(diagnosis.reasons(pod, workload));
      } else if (counts
          && goal != Goal.RUNNING
          && !cluster.node(Pods.node(pod)).host().isReady(pod.uid())) {
        // The kubelet has not reported that yet.
        reasons.add(
            Kind.NOT_READY
                .of(workload)
                .quoting(diagnosis.probeKill(pod).orElse("it fails a probe, or has stopped")));
      }
    }
    var causes = new ArrayList<UnitCause>();
    owners.forEach(owner -> ofController(owner, diagnosis).ifPresent(causes::add));
    causes.removeIf(cause ->
        switch (cause.kind()) {
          case RECREATING -> false;
          case ROLLOUT_PAUSED, ROLLING_OUT -> goal != Goal.UPDATED;
          default -> goal != Goal.UPDATED && !uncreated;
        });
    reasons.addAll(UnitCause.reasons(causes, workload, ""));
    return List.copyOf(reasons);
  }

  @Override
  public boolean awaitsProbes(String workload) {
    for (Tree pod : new KubeSubjects(cluster).podsNamed(workload).toList()) {
      boolean probed =
          Pods.lastingContainers(pod)
              .anyMatch(one -> one.has("readinessProbe") || one.has("livenessProbe"));
      Optional<PodHost> host = cluster.network().machine(Pods.node(pod));
      // A liveness probe stops a container also after its pod has turned unready.
      boolean killed = Pods.lastingContainers(pod).anyMatch(one -> one.has("livenessProbe"));
      if (probed
          && host.filter(own -> (killed || own.isReady(pod.uid())) && own.failsProbes(pod.uid()))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean awaitsTakeover() {
    var plane = new PlaneOutlook(cluster);
    return Stream.of(KubeNode.CONTROLLER_MANAGER, KubeNode.SCHEDULER)
        .anyMatch(program -> !plane.acts(program) && plane.hasCandidate(program));
  }

  @Override
  public boolean isRollingOut(String workload) {
    return new RolloutOutlook(cluster, workload).isUnderWay();
  }

  @Override
  public boolean awaitsFailure(String workload, long withinNanos) {
    return new RolloutOutlook(cluster, workload).awaitsFailure(withinNanos);
  }

  @Override
  public Optional<String> latestRelease(String workload) {
    return new RolloutOutlook(cluster, workload).latestRelease();
  }

  private Explanation explanation(String subject, ExplanationText text) {
    var diagnosis = new PodDiagnosis(cluster, text.originNanos());
    var subjects = new KubeSubjects(cluster);
    return subjects
        .find(subject, text::title)
        .map(object ->
            switch (object.text("kind")) {
              case "Pod" ->
                  explained(
                      object,
                      Stream.concat(
                              Stream.of(status(object)),
                              new ProgramAssumptions(cluster).unreported(object))
                          .toList(),
                      Stream.concat(
                          causes(object, diagnosis), diagnosis.ofReplacements(List.of(object))));
              case "Service" ->
                  explained(
                      object,
                      statuses(new TrafficReasons(cluster.objects()).backends(object)),
                      new TrafficReasons(cluster.objects()).ofService(object));
              case "PodDisruptionBudget" ->
                  explained(
                      object,
                      statuses(new DrainReasons(cluster.objects()).pods(object)),
                      new DrainReasons(cluster.objects()).ofBudget(object));
              case "ServiceAccount" ->
                  explained(
                      object,
                      new AccountReasons(cluster.objects()).permissions(object),
                      new AccountReasons(cluster.objects()).ofAccount(object));
              case "HorizontalPodAutoscaler" ->
                  explained(
                      object,
                      List.of(AutoscalerReasons.status(object)),
                      AutoscalerReasons.ofAutoscaler(object));
              case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
                  explained(
                      object,
                      List.of(
                          "swarmsim calls no webhook: one that can be reached allows every"
                              + " request unchanged"),
                      new WebhookReasons(cluster.objects()).ofWebhooks(object));
              case "Node" -> node(object, diagnosis);
              default -> workload(object, diagnosis);
            })
        .or(() -> Optional.of(subject).filter(PLANE::contains).map(_ -> plane()))
        .orElseThrow(() ->
            new NoSuchSubjectException(
                "\"%s\" does not exist now%s a workload, a pod, a node, kubectl or elections"
                    .formatted(
                        subject,
                        subjects
                            .nearest(
                                subject,
                                Stream.concat(PLANE.stream(), Stream.of(Explainer.QUORUM)).toList())
                            .map(word -> "; did you mean \"" + word + "\"? Name")
                            .orElse("; name"))));
  }

  private Stream<Conclusion> causes(Tree pod, PodDiagnosis diagnosis) {
    if (cluster.isPlanePod(pod)) {
      return Stream.concat(
          new StaticPodReasons(cluster).conclusions(Pods.node(pod)),
          new PlaneOutlook(cluster).outage().stream());
    }
    return Stream.of(
            diagnosis.ofPod(pod).map(UnitCause::conclusion),
            new TrafficReasons(cluster.objects()).ofNames(pod),
            new DrainReasons(cluster.objects()).ofPod(pod))
        .flatMap(Optional::stream);
  }

  private static String status(Tree pod) {
    return "%s is %s%s%s"
        .formatted(
            pod.name(),
            PodSummary.of(pod).status(),
            Pods.node(pod).isEmpty() ? "" : " on " + Pods.node(pod),
            PodSummary.of(pod).status().equals("Running") && !Pods.isReady(pod)
                ? ", and not ready"
                : "");
  }

  private Explanation plane() {
    var plane = new PlaneOutlook(cluster);
    List<Conclusion> ofFiles =
        cluster.controlPlanes().stream()
            .flatMap(new StaticPodReasons(cluster)::conclusions)
            .toList();
    // Advice on leases and quorums would lead away from a mistake on the only control plane.
    boolean isExplained =
        cluster.hasStaticPods()
            && cluster.controlPlanes().size() == 1
            && cluster.facts().managers() == 1
            && (!ofFiles.isEmpty() || EmptyStart.of(cluster).isPresent());
    return new Explanation(
        "control plane",
        List.of(),
        Stream.of(
                plane.describe().stream(),
                new StaticPodReasons(cluster).describe(),
                new MemberReasons(cluster).describe(),
                new SpaceReasons(cluster).describe(),
                new DiskReasons(cluster).describe())
            .flatMap(Function.identity())
            .toList(),
        Stream.of(
                ofFiles.stream(),
                new MemberReasons(cluster).conclusions(),
                Stream.of(KubeNode.CONTROLLER_MANAGER, KubeNode.SCHEDULER)
                    .filter(_ -> !isExplained)
                    .flatMap(program -> plane.obstacle(program).stream()),
                new DiskReasons(cluster).ofDisks().stream(),
                new WebhookReasons(cluster.objects()).ofAllWebhooks())
            .flatMap(Function.identity())
            .distinct()
            .toList());
  }

  private Explanation node(Tree node, PodDiagnosis diagnosis) {
    var state = new ArrayList<String>();
    state.add(
        "%s is %s%s"
            .formatted(
                node.name(),
                Conditions.holds(node, "Ready") ? "Ready" : "NotReady",
                node.flag("spec.unschedulable") ? " and cordoned" : ""));
    Nodes.taints(node)
        .forEach(taint -> state.add("taint " + taint.text("key") + ":" + taint.text("effect")));
    new AttachReasons(cluster.objects()).ofNode(node).forEach(state::add);
    Collection<Tree> pods = cluster.objects().podsOn(node.name());
    state.addAll(statuses(pods));
    return explained(
        node,
        state,
        Stream.concat(
            Stream.concat(
                new StaticPodReasons(cluster).conclusions(node.name()),
                diagnosis
                    .ofNode(NodeOutlook.of(cluster, node), pods)
                    .map(UnitCause::conclusion)
                    .or(() -> MemoryReasons.ofNode(node))
                    .stream()),
            Stream.concat(
                diagnosis.ofReplacements(pods), new DrainReasons(cluster.objects()).ofNode(node))));
  }

  private static List<String> statuses(Collection<Tree> pods) {
    return Stream.concat(
            pods.stream().limit(MAX_PODS).map(KubeReasons::status),
            Stream.of("and " + (pods.size() - MAX_PODS) + " more pods")
                .filter(_ -> pods.size() > MAX_PODS))
        .toList();
  }

  private Explanation workload(Tree workload, PodDiagnosis diagnosis) {
    List<Tree> pods = new KubeSubjects(cluster).pods(workload);
    var causes = new LinkedHashMap<Conclusion, List<String>>();
    for (Tree pod : pods) {
      causes(pod, diagnosis)
          .forEach(cause -> causes.computeIfAbsent(cause, _ -> new ArrayList<>()).add(pod.name()));
    }
    Optional<Conclusion> obstacle = ofController(workload, diagnosis).map(UnitCause::conclusion);
    obstacle.ifPresent(causes::remove);
    return explained(
        workload,
        Stream.of(
                statuses(pods).stream(),
                new ProgramAssumptions(cluster).of(pods),
                new AutoscalerReasons(cluster.objects())
                    .autoscalers(workload)
                    .map(AutoscalerReasons::status))
            .flatMap(Function.identity())
            .toList(),
        Stream.of(
                obstacle.stream(),
                causes.entrySet().stream().map(cause -> cause.getKey().about(cause.getValue())),
                diagnosis.ofReplacements(pods),
                new AutoscalerReasons(cluster.objects())
                    .autoscalers(workload)
                    .flatMap(AutoscalerReasons::ofAutoscaler))
            .flatMap(Function.identity()));
  }

  private Optional<UnitCause> ofController(Tree workload, PodDiagnosis diagnosis) {
    return new PlaneOutlook(cluster)
        .cause(KubeNode.CONTROLLER_MANAGER, Kind.NOT_CREATED)
        .or(() -> podSecurity(workload))
        .or(() -> rollout(workload, diagnosis));
  }

  /** Only a replica set has a condition for its rejected pods, and only once it needs a new one. */
  private Optional<UnitCause> podSecurity(Tree workload) {
    return new PodSecurity(cluster.objects())
        .rejection(workload.namespace(), workload.tree("spec.template"))
        .filter(_ -> !workload.has("status.completionTime"))
        .map(cause ->
            new UnitCause(
                Kind.NOT_ADMITTED,
                "new pods cannot be created; those that run are not affected",
                "the template " + cause,
                "correct the template, or lower the label %s of the namespace %s"
                    .formatted(PodSecurity.ENFORCE, workload.namespace())));
  }

  private Optional<UnitCause> rollout(Tree workload, PodDiagnosis diagnosis) {
    Tree progress = Conditions.find(workload, "Progressing");
    long old = workload.number("status.replicas") - workload.number("status.updatedReplicas");
    if (Conditions.holds(workload, "ReplicaFailure")) {
      String rejection = Conditions.find(workload, "ReplicaFailure").text("message");
      return Optional.of(
          new UnitCause(
              rejection.contains(WEBHOOK_FAILED) ? Kind.WEBHOOK_DOWN : Kind.NOT_ADMITTED,
              "pods cannot be created",
              rejection,
              remedy(rejection)));
    } else if (workload.flag("spec.paused")) {
      return Optional.of(
          new UnitCause(
              Kind.ROLLOUT_PAUSED,
              "changes are not rolled out",
              "paused: true",
              "kubectl rollout resume"));
    } else if (isRecreating(workload)) {
      return Optional.of(
          new UnitCause(
              Kind.RECREATING,
              "the rollout removes all old pods before it creates new ones",
              "strategy: Recreate",
              "use RollingUpdate, if old and new pods may run together"));
    } else if (progress.isEmpty() || old <= 0) {
      return Optional.empty();
    }
    Tree limits = workload.tree("spec.strategy.rollingUpdate");
    return Optional.of(
        new UnitCause(
            Kind.ROLLING_OUT,
            "the rollout keeps %s until new ones are available; %s"
                .formatted(
                    Quantities.count(old, "old pod"),
                    progress.text("reason").equals("ProgressDeadlineExceeded")
                        ? "its deadline has passed, and Kubernetes never rolls back by itself"
                        : "without progress, it is reported as failed at about "
                            + diagnosis.clock(
                                PlaneOutlook.virtualNanos(progress.text("lastUpdateTime"))
                                    + Times.seconds(
                                        workload.number("spec.progressDeadlineSeconds")))),
            limits.isEmpty()
                ? "strategy: Recreate"
                : "maxSurge: %s, maxUnavailable: %s"
                    .formatted(limits.get("maxSurge"), limits.get("maxUnavailable")),
            "fix the new pods, or kubectl rollout undo deployment/" + workload.name()));
  }

  private boolean isRecreating(Tree workload) {
    if (!workload.text("spec.strategy.type").equals("Recreate")
        || workload.number("spec.replicas") == 0) {
      return false;
    }
    Collection<Tree> sets = cluster.objects().ownedBy(ApiKind.REPLICA_SET, workload.uid());
    long emptied = sets.stream().filter(set -> set.number("spec.replicas") == 0).count();
    // The condition still describes the previous rollout until the new set has replicas.
    String progress = Conditions.find(workload, "Progressing").text("reason");
    return emptied > 0 && (emptied == sets.size() || !progress.equals("NewReplicaSetAvailable"));
  }

  private static String remedy(String rejection) {
    if (rejection.contains(WEBHOOK_FAILED)) {
      return "bring back the webhook's pods, or delete its configuration; explain kubectl names it";
    }
    return rejection.matches("(?s).*(usage|ratio) per (Container|Pod) is .*")
        ? "change the pods' resources, or the namespace's LimitRange"
        : "remove that cause; the controller tries again by itself";
  }

  private Explanation explained(Tree object, List<String> state, Stream<Conclusion> conclusions) {
    List<HistoryEvent> events =
        cluster.objects().all(ApiKind.EVENT).stream()
            .filter(event ->
                event.text("involvedObject.kind").equals(object.text("kind"))
                    && event.text("involvedObject.name").equals(object.name())
                    && event.text("involvedObject.namespace").equals(object.namespace()))
            .sorted(Comparator.comparingLong(Tree::revision))
            .map(event ->
                new HistoryEvent(
                    PlaneOutlook.virtualNanos(
                        event.text("eventTime", event.text("firstTimestamp"))),
                    event.text("reason"),
                    event.text("message")))
            .sorted(Comparator.comparingLong(event -> event.timeNanos() / Times.SECOND))
            .toList();
    return new Explanation(
        object.text("kind").toLowerCase(Locale.ROOT) + " " + object.name(),
        events,
        state,
        conclusions.toList());
  }
}
