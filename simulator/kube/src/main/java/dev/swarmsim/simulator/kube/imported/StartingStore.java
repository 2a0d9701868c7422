package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.apiserver.StoredKeys;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What etcd holds when a copy starts: the {@link StartingObjects}, and those that controllers
 * derive from them. Immutable, so that all runs of a question share one.
 */
public final class StartingStore {
  /** Each copy would otherwise write their objects through its API, and send them to each node. */
  public static final Set<String> DERIVING =
      Set.of("endpoint-controller", "endpoint-slice-controller", "root-ca-cert-publisher");

  private final long dateNanos;
  private final List<StoreTransaction.Put> puts;

  /** By the name of their node; never iterated. */
  private final Map<String, List<Tree>> pods;

  StartingStore(List<Tree> starting, long dateNanos) {
    this.dateNanos = dateNanos;
    var objects = new ObjectCache();
    starting.forEach(object -> objects.put(ApiKind.of(object).orElseThrow(), object.key(), object));
    RandomGenerator random = new RandomStreams(0).stream("derived-objects");
    ControllerTable.create(false).stream()
        .filter(controller -> DERIVING.contains(controller.name()))
        .forEach(controller -> derive(controller, objects, random));
    // Saved files of different times may give one address to two services.
    var keys = new HashSet<String>();
    this.puts =
        Stream.of(ApiKind.values())
            .flatMap(kind -> objects.unsorted(kind).stream())
            .flatMap(object -> StoredKeys.creation(object).stream())
            .filter(put -> keys.add(put.key()))
            .toList();
    this.pods = objects.unsorted(ApiKind.POD).stream().collect(Collectors.groupingBy(Pods::node));
  }

  /** Stores what one sync of each service and namespace writes. The copy's own syncs check it. */
  private void derive(Controller controller, ObjectCache objects, RandomGenerator random) {
    var keys = new LinkedHashSet<String>();
    for (ApiKind kind : List.of(ApiKind.NAMESPACE, ApiKind.SERVICE)) {
      objects
          .unsorted(kind)
          .forEach(one ->
              controller.changed(new CacheChange(kind, Tree.EMPTY, one, objects), keys::add));
    }
    for (String key : keys) {
      var plan = new SyncPlan(objects, dateNanos, 0, random);
      controller.sync(key, plan);
      for (SyncPlan.Step step : plan.steps()) {
        ApiKind kind = step.request().kind();
        Tree object =
            step.request().verb() == ApiRequest.Verb.CREATE
                ? created(kind, step.request().tree(), objects, random)
                : step.request().tree();
        objects.put(kind, object.key(), ClusterCollector.withDefaults(kind, object));
      }
    }
  }

  private Tree created(ApiKind kind, Tree given, ObjectCache objects, RandomGenerator random) {
    String name = given.name();
    while (name.isEmpty()
        || (given.name().isEmpty() && objects.find(kind, given.namespace(), name).isPresent())) {
      name = Names.generate(given.text("metadata.generateName"), random);
    }
    return given
        .with("metadata.name", name)
        .with("metadata.uid", Names.uid(random))
        .with("metadata.creationTimestamp", Times.format(dateNanos))
        .with("metadata.generation", RuleTable.of(kind).hasGenerations() ? 1L : null);
  }

  /** Returns the date at which the copy starts, in nanoseconds since 1970. */
  public long dateNanos() {
    return dateNanos;
  }

  /** Returns the writes that create all keys. */
  public List<StoreTransaction.Put> puts() {
    return puts;
  }

  /** Returns whether a pod still has the status with which it started. */
  public boolean hasStatusOf(Tree pod) {
    return podsOn(Pods.node(pod)).stream()
        .anyMatch(one -> Tree.same(one.get("status"), pod.get("status")));
  }

  /** Returns the pods of a node. */
  public List<Tree> podsOn(String node) {
    return Collections.unmodifiableList(pods.getOrDefault(node, List.of()));
  }
}
