package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.CronSchedule;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives the objects with which a copy starts from those that were read. */
final class StartingObjects {
  /** They are only in the file: nothing can run them, and their presence must change nothing. */
  static final List<ApiKind> FOREIGN =
      List.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS, ApiKind.ADMISSION_POLICY);

  private static final long FIRST_RANGE = Addresses.parse("10.244.0.0");
  private static final int RANGE_SIZE = 256;

  private final ClusterFile file;
  private final ClusterCapture capture;
  private final ObjectCache pods = new ObjectCache();
  private final long startNanos;

  /** The pod range of each node, by its name. */
  private final Map<String, String> ranges = new TreeMap<>();

  /** The date at which the copy starts is in nanoseconds since 1970. */
  StartingObjects(ClusterFile file, long startNanos) {
    this.file = file;
    this.capture = file.capture();
    this.startNanos = startNanos / Times.SECOND * Times.SECOND;
    pods.mirror(ApiKind.POD, capture.all(ApiKind.POD));
    assignRanges();
  }

  List<Tree> all(List<Tree> assumed) {
    var disks = new ImportedDisks(capture);
    return Stream.of(
            capture.objects().keySet().stream()
                .filter(kind -> !FOREIGN.contains(kind) && !ImportedDisks.KINDS.contains(kind))
                .flatMap(kind -> capture.all(kind).stream()),
            ImportedDisks.KINDS.stream().flatMap(kind -> disks.all(kind).stream()),
            assumed.stream())
        .flatMap(Function.identity())
        .filter(object -> !file.unsavedOwners().contains(object.uid()))
        .filter(object ->
            !object.value("kind").equals(ApiKind.BUDGET.kind())
                || !file.standIns().liftedBudgets().contains(object.key()))
        .map(object -> adapt(ApiKind.of(object).orElseThrow(), object))
        .toList();
  }

  private Tree adapt(ApiKind kind, Tree read) {
    // The garbage collector would delete an object whose owner is only unknown.
    List<Tree> owners =
        read.trees(Owners.PATH).stream()
            .filter(owner ->
                ApiKind.of(owner)
                    .map(known ->
                        !FOREIGN.contains(known)
                            && (capture.knows(known, read.namespace())
                                || file.hasUid(owner.text("uid"))
                                || file.unsavedOwners().contains(owner.text("uid"))))
                    .orElse(true))
            .toList();
    Tree object = SchemaWalk.rewrite(kind, read.with(Owners.PATH, owners), this::moved);
    for (String finalizer : file.standIns().finalizers()) {
      object = object.isDeleting() ? object : Owners.withoutFinalizer(object, finalizer);
    }
    return TreeDecoder.normal(
        kind.type(),
        switch (kind) {
          case NODE -> withRange(object);
          case BUDGET -> file.operator().countable(object, pods);
          case SERVICE -> withOneAddress(object);
          case CRON_JOB -> withoutMissedRun(object);
          default -> object;
        });
  }

  /** Dates move to the simulated clock, so that objects keep their age. */
  private Object moved(SchemaType owner, Tree holder, SchemaField field, Object value) {
    // A template is compared with those of other objects and revisions.
    return field.element().equals("Time")
            && value instanceof String date
            && !(owner.name().equals("ObjectMeta") && !holder.has("uid"))
        ? Times.format(Times.parse(date) + startNanos - capture.capturedNanos())
        : value;
  }

  /**
   * A simulated node gives out the first 256 addresses of its IPv4 range. It keeps its range unless
   * it has none, or other nodes have addresses there, as with Calico.
   */
  private void assignRanges() {
    var users = new TreeMap<Long, Set<String>>();
    BiConsumer<String, String> use =
        (address, node) -> {
          if (Addresses.isValid(address)) {
            users
                .computeIfAbsent(Addresses.parse(address) / RANGE_SIZE, _ -> new TreeSet<>())
                .add(node);
          }
        };
    capture.all(ApiKind.POD).stream()
        .filter(pod -> !Pods.isFinished(pod))
        .forEach(pod -> use.accept(pod.text("status.podIP"), Pods.node(pod)));
    capture.all(ApiKind.SERVICE).forEach(service -> use.accept(service.text("spec.clusterIP"), ""));
    for (Tree node : capture.all(ApiKind.NODE)) {
      use.accept(Nodes.address(node), "");
      use.accept(firstAddress(node), node.name());
    }
    long next = FIRST_RANGE / RANGE_SIZE;
    for (Tree node : capture.all(ApiKind.NODE)) {
      String first = firstAddress(node);
      if (!first.isEmpty() && users.get(Addresses.parse(first) / RANGE_SIZE).size() == 1) {
        ranges.put(node.name(), node.text("spec.podCIDR"));
        continue;
      }
      while (users.containsKey(next)) {
        next++;
      }
      ranges.put(node.name(), Addresses.format(next++ * RANGE_SIZE) + "/24");
    }
  }

  /** Returns the start of a node's range; empty if the simulation cannot use it. */
  private static String firstAddress(Tree node) {
    String range = node.text("spec.podCIDR");
    return Addresses.isRange(range) && Addresses.prefixLength(range) <= 24
        ? range.substring(0, range.indexOf('/'))
        : "";
  }

  private Tree withRange(Tree node) {
    String range = ranges.get(node.name());
    return node.with("spec.podCIDR", range).with("spec.podCIDRs", List.of(range));
  }

  /** It keeps its families, which its manifest names too. */
  private static Tree withOneAddress(Tree service) {
    if (!service.texts("spec.ipFamilies").contains("IPv6")) {
      return service;
    }
    String address =
        service.texts("spec.clusterIPs").stream()
            .filter(Addresses::isValid)
            .findFirst()
            .orElse("None");
    return service.with("spec.clusterIP", address).with("spec.clusterIPs", List.of(address));
  }

  /**
   * The simulated clock shows another time of day, by which the last run may seem to be missing.
   */
  private Tree withoutMissedRun(Tree cron) {
    if (!hasSchedule(cron)) {
      return cron.with("spec.suspend", true);
    }
    String last = cron.text("status.lastScheduleTime", cron.text("metadata.creationTimestamp"));
    return cron.flag("spec.suspend") || nextRun(cron, Times.parse(last)) > startNanos
        ? cron
        : cron.with("status.lastScheduleTime", Times.format(startNanos));
  }

  private static long nextRun(Tree cron, long afterNanos) {
    return CronSchedule.parse(cron.text("spec.schedule"))
        .next(afterNanos, ZoneId.of(cron.text("spec.timeZone", "UTC")));
  }

  /** Returns whether the simulation can read the schedule of a cron job. */
  static boolean hasSchedule(Tree cron) {
    try {
      var _ = nextRun(cron, 0);
      return true;
    } catch (IllegalArgumentException | DateTimeException unsupported) {
      return false;
    }
  }
}
