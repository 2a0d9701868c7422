package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.apiserver.ImportedObjects;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Kubernetes cluster as {@code swarmsim import} has read it. Immutable. */
public final class ClusterFile implements ImportedCluster, ImportedObjects {
  private final String savedText;
  private final StandIns standIns;
  private final GrowingGroups groups;
  private final ClusterCapture capture;
  private final Set<String> uids;
  private final ClusterMachines machines;
  private final long bytes;
  private final boolean dualStack;
  private final UnsavedOwners unsavedOwners;

  // Derived from the capture when they are first used, once for all runs; null before that.
  private String text;
  private AssumedOperator operator;
  private ObservedPrograms programs;
  private ForeignParts foreignParts;
  private List<Tree> assumed;
  private StartingStore store;

  private ClusterFile(ClusterFile base, ClusterCapture capture, StandIns standIns) {
    this.savedText = base.savedText;
    this.capture = capture;
    this.uids = uids(capture);
    this.bytes = base.bytes;
    this.dualStack = base.dualStack;
    this.unsavedOwners = new UnsavedOwners(capture, uids);
    this.programs = base.programs();
    this.foreignParts = base.foreignParts();
    this.assumed = base.assumed();
    this.standIns = standIns;
    this.groups = new GrowingGroups(capture, standIns.nodeGroups());
    this.machines = new ClusterMachines(capture, groups.spares());
  }

  ClusterFile(String text, ClusterCapture capture, StandIns standIns) {
    this.savedText = text;
    this.text = text;
    this.standIns = standIns;
    this.groups = new GrowingGroups(capture, standIns.nodeGroups());
    this.capture = capture;
    this.uids = uids(capture);
    this.dualStack =
        Stream.concat(
                capture.all(ApiKind.SERVICE).stream().map(one -> one.texts("spec.clusterIPs")),
                capture.all(ApiKind.NODE).stream().map(one -> one.texts("spec.podCIDRs")))
            .flatMap(List::stream)
            .anyMatch(address -> address.contains(":"));
    this.unsavedOwners = new UnsavedOwners(capture, uids);
    this.machines = new ClusterMachines(capture, groups.spares());
    this.bytes =
        capture.objects().values().stream().flatMap(List::stream).mapToLong(Tree::sizeBytes).sum();
  }

  /**
   * Parses the text of a cluster file.
   *
   * @throws ImportException if it is invalid
   */
  public static ClusterFile parse(String text) {
    String plain = text.replace("\r\n", "\n").strip() + "\n";
    return ClusterFileFormat.read(plain);
  }

  /**
   * Returns the file with this content.
   *
   * @throws ImportException if no copy could start from it
   */
  public static ClusterFile of(ClusterCapture capture) {
    var file =
        new ClusterFile(ClusterFileFormat.write(capture, StandIns.NONE), capture, StandIns.NONE);
    ClusterLayout.of(file)
        .problem()
        .ifPresent(problem -> {
          throw new ImportException(problem);
        });
    return file;
  }

  /** Returns the file that a scenario of Kubernetes starts from, if any. */
  public static Optional<ClusterFile> of(ScenarioSpec scenario) {
    return scenario.cluster().imported().map(ClusterFile.class::cast);
  }

  @Override
  public synchronized String text() {
    if (text == null) {
      text = ClusterFileFormat.write(capture, standIns);
    }
    return text;
  }

  /** Returns whether it has placeholders for private values. */
  public boolean hasHiddenValues() {
    return savedText.contains("\"hidden:");
  }

  /**
   * Returns the id of its key among the {@link HashKeys}, even if that is missing; may be empty.
   */
  public String keyId() {
    return HashKeyFields.idIn(savedText);
  }

  /** Returns this file with other stand-ins. */
  public ClusterFile with(StandIns other) {
    return other.equals(standIns) ? this : new ClusterFile(this, capture, other);
  }

  /** Like {@link #with}, with only the workloads that work on one node can affect. */
  public ClusterFile around(String node, StandIns other) {
    return new ClusterFile(
        this, node(node).map(one -> NodeSurroundings.of(capture, one)).orElse(capture), other);
  }

  private static Set<String> uids(ClusterCapture capture) {
    return capture.objects().values().stream()
        .flatMap(List::stream)
        .map(Tree::uid)
        .collect(Collectors.toSet());
  }

  public StandIns standIns() {
    return standIns;
  }

  /** Returns the node groups that are assumed to grow. */
  public GrowingGroups groups() {
    return groups;
  }

  /** Returns the stand-in for operators. */
  public synchronized AssumedOperator operator() {
    if (operator == null) {
      operator = new AssumedOperator(this);
    }
    return operator;
  }

  /** Returns whether the saved objects show that some of a kind exist and were not saved. */
  public boolean lacksSome(ApiKind kind) {
    return kind == ApiKind.POD
        || kind == ApiKind.NAMESPACE
        || unsavedOwners.includes(kind)
        || assumed().stream().anyMatch(one -> one.value("kind").equals(kind.kind()));
  }

  @Override
  public Optional<OrchestratorProfile> orchestrator() {
    return Optional.of(OrchestratorProfile.KUBERNETES);
  }

  @Override
  public List<NodePlan> machines(NodePlan.Part part) {
    return machines.of(part);
  }

  @Override
  public boolean isManaged() {
    return machines(NodePlan.Part.MANAGER).stream().anyMatch(plan -> node(plan.name()).isEmpty());
  }

  @Override
  public ClusterFile withoutValues(String key) {
    ClusterCapture hidden = PrivateValues.hide(capture(), new HiddenValues(key));
    if (!hidden.objects().equals(capture.objects())) {
      return of(hidden.withoutKey()).with(standIns);
    }
    boolean hasKey =
        Stream.of(capture.hidden(), capture.custom().key())
            .anyMatch(own -> HashKeyFields.isIn(text(), own));
    return hasKey ? of(capture.withoutKey()).with(standIns) : this;
  }

  @Override
  public List<String> serviceNames() {
    return capture.objects().values().stream()
        .flatMap(List::stream)
        .filter(object -> object.has("spec.template") || object.has("spec.containers"))
        .flatMap(object -> Stream.of(object.name(), object.namespace() + "/" + object.name()))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public Tree withPlaceholders(ApiKind kind, Tree written, Tree stored) {
    if (kind == ApiKind.SECRET && isAssumed(stored)) {
      // The type of a stand-in is a guess, and cannot be changed.
      return written.put("type", stored.get("type"));
    }
    return capture.hidden().canCompare() && capture.objects().containsKey(kind)
        ? PrivateValues.recognize(capture.hidden(), kind, written, stored)
        : written;
  }

  /** Returns whether an object of the copy stands in for one that was not read. */
  public boolean isAssumed(Tree object) {
    return assumed().stream().anyMatch(one -> one.uid().equals(object.uid()));
  }

  @Override
  public boolean isDualStack() {
    return dualStack;
  }

  /** Returns what was read, which also says which kinds are unknown. */
  public ClusterCapture capture() {
    return capture;
  }

  /** Returns the owners that the copy lacks. */
  public UnsavedOwners unsavedOwners() {
    return unsavedOwners;
  }

  /** Returns the node on a machine; empty for a control plane that the copy has added. */
  public Optional<Tree> node(String machine) {
    return machines.node(machine);
  }

  /** Returns whether a machine runs at the start. */
  public boolean isUp(String machine) {
    return machines.isUp(machine);
  }

  /** Returns the store of a copy that starts at a date, in nanoseconds since 1970. */
  public synchronized StartingStore storeAt(long dateNanos) {
    if (store == null || store.dateNanos() != dateNanos) {
      store = new StartingStore(new StartingObjects(this, dateNanos).all(assumed()), dateNanos);
    }
    return store;
  }

  private synchronized List<Tree> assumed() {
    if (assumed == null) {
      assumed = AssumedObjects.of(capture, programs());
    }
    return assumed;
  }

  /** Returns what the containers do. */
  public synchronized ObservedPrograms programs() {
    if (programs == null) {
      programs = new ObservedPrograms(capture);
    }
    return programs;
  }

  /** Returns what acts only in the real cluster. */
  public synchronized ForeignParts foreignParts() {
    if (foreignParts == null) {
      foreignParts = ForeignParts.of(capture);
    }
    return foreignParts;
  }

  /** Returns the version and the numbers of nodes, pods and workloads, as part of a sentence. */
  public String summary() {
    return Stream.of(
            ApiKind.NODE, ApiKind.POD, ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET)
        .filter(kind -> !capture.unread().containsKey(kind))
        .map(kind -> Prose.count(capture.all(kind).size(), kind.resource().singular()))
        .collect(Collectors.joining(", ", ("Kubernetes " + capture.version()).strip() + ": ", ""));
  }

  /** Returns what was left out, is unknown or is assumed, one sentence each. */
  public List<String> notes() {
    var notes = new ArrayList<>(capture.notes());
    var unread = new TreeMap<String, List<String>>();
    capture
        .unread()
        .forEach((kind, reason) ->
            unread
                .computeIfAbsent(
                    capture.knows(kind)
                        ? "assumed: " + capture.version() + " is too old for"
                        : "unknown, since " + reason,
                    _ -> new ArrayList<>())
                .add(kind.plural()));
    capture
        .partial()
        .forEach((kind, saved) ->
            unread
                .computeIfAbsent(
                    kind.isNamespaced() && !saved.isEmpty()
                        ? "unknown outside the namespaces " + Prose.list(saved)
                        : "unknown, except for those that were saved",
                    _ -> new ArrayList<>())
                .add(kind.plural()));
    unread.forEach((reason, kinds) -> notes.add(reason + ": " + String.join(", ", kinds)));
    if (!capture.version().matches("|v1\\.34\\..*")) {
      notes.add("assumed: " + capture.version() + " behaves as the simulated Kubernetes 1.34");
    }
    machines.addNotes(notes);

    for (ApiKind kind :
        assumed().stream().map(one -> ApiKind.of(one).orElseThrow()).distinct().toList()) {
      NoteText.add(
          notes,
          "assumed: the " + kind.plural() + " %s exist",
          assumed().stream()
              .filter(one -> one.text("kind").equals(kind.kind()))
              .map(ClusterFile::label)
              .toList());
    }
    note(
        notes,
        "left out of the copy, since their replica sets are unknown: the deployments %s",
        ApiKind.DEPLOYMENT,
        one -> unsavedOwners.contains(one.uid()));
    note(
        notes,
        "assumed: the autoscalers %s keep their replicas until you state a load",
        ApiKind.AUTOSCALER,
        _ -> true);
    note(
        notes,
        "assumed: the storage classes %s provision any volume at once",
        ApiKind.STORAGE_CLASS,
        type -> !type.text("provisioner").equals("kubernetes.io/no-provisioner"));
    note(
        notes,
        "not simulated: the static pods %s only mirror programs, and stay deleted",
        ApiKind.POD,
        pod -> pod.annotations().get("kubernetes.io/config.mirror") != null);
    note(
        notes,
        "not simulated: the IPv6 addresses of the services %s",
        ApiKind.SERVICE,
        service -> service.texts("spec.ipFamilies").contains("IPv6"));
    note(
        notes,
        "not simulated: the schedules of %s, which are suspended",
        ApiKind.CRON_JOB,
        cron -> !StartingObjects.hasSchedule(cron));

    note(
        notes,
        "assumed: the pods %s keep failing, for a reason that the copy lacks",
        ApiKind.POD,
        programs()::keepsFailing);
    note(
        notes,
        "assumed: the nodes of the pods %s were deleted, so these are too",
        ApiKind.POD,
        pod -> !Pods.node(pod).isEmpty() && node(Pods.node(pod)).isEmpty());
    note(
        notes,
        "not simulated: the endpoints of the services %s, which have no selector",
        ApiKind.SERVICE,
        service ->
            !service.has("spec.selector")
                && !service.has("spec.externalName")
                && !service.key().equals("default/kubernetes"));
    new ImportedDisks(capture).addNotes(notes);
    foreignParts().addNotes(notes);
    capture.custom().addNotes(notes);
    return notes;
  }

  private void note(List<String> notes, String note, ApiKind kind, Predicate<Tree> selected) {
    NoteText.add(
        notes, note, capture.all(kind).stream().filter(selected).map(ClusterFile::label).toList());
  }

  private static String label(Tree object) {
    return object.namespace().isEmpty() ? object.name() : object.key();
  }

  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof ClusterFile file && text().equals(file.text()));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(bytes);
  }

  @Override
  public String toString() {
    return summary();
  }

  @Override
  public boolean hasUid(String uid) {
    return uids.contains(uid);
  }
}
