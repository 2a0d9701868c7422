package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the endpoint slices of one manager. A slice has up to 100 endpoints with the same ports,
 * and an endpoint stays in its slice.
 *
 * <p>A new endpoint goes into the first slice with room, where Kubernetes prefers one that it has
 * to update anyway.
 */
final class SliceWriter {
  static final String SERVICE_NAME = "kubernetes.io/service-name";

  private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
  private static final int MAX_ENDPOINTS = 100;
  private static final long MAX_WAIT_NANOS = Times.MINUTE;

  /** A slice that was created, and that the cache did not have yet. */
  private record Awaited(String key, long untilNanos) {}

  private final String manager;

  /** By the service's key. Names are generated, so a sync without that slice would add a twin. */
  private final Map<String, Awaited> awaited = new TreeMap<>();

  SliceWriter(String manager) {
    this.manager = manager;
  }

  /** Enqueues the service of a slice that has changed. */
  void changed(CacheChange change, Consumer<String> enqueue) {
    for (Tree slice :
        change.kind() == ApiKind.ENDPOINT_SLICE ? change.versions() : List.<Tree>of()) {
      if (slice.labels().value(MANAGED_BY).equals(manager)) {
        String service = slice.namespace() + "/" + slice.labels().value(SERVICE_NAME);
        awaited.computeIfPresent(service, (_, one) -> one.key().equals(slice.key()) ? null : one);
        enqueue.accept(service);
      }
    }
  }

  /**
   * Lets the slices of a service list some endpoints. An owner that is being deleted gets no new
   * slice.
   *
   * @param owner the service or its Endpoints, with the labels for its slices
   * @param byPorts a group without endpoints gets one empty slice
   */
  void write(Tree owner, Map<List<Tree>, List<Tree>> byPorts, SyncPlan plan) {
    Awaited pending = awaited.get(owner.key());
    if (pending != null && pending.untilNanos() > plan.monotonicNanos()) {
      plan.againAfter(pending.untilNanos() - plan.monotonicNanos());
      return;
    }
    awaited.remove(owner.key());
    Tree identity = Tree.of(SERVICE_NAME, owner.name(), MANAGED_BY, manager);
    Tree labels = owner.labels().putAll(identity);
    var spare = new ArrayList<Tree>();
    for (Tree slice :
        plan.objects()
            .selected(ApiKind.ENDPOINT_SLICE, owner.namespace(), Selector.ofLabels(identity))) {
      if (!slice.isDeleting() && Owners.controller(slice).text("uid").equals(owner.uid())) {
        spare.add(slice);
      } else if (!slice.isDeleting()) {
        plan.send(ApiRequest.delete(ApiKind.ENDPOINT_SLICE, slice));
      }
    }
    var homeless = new ArrayList<Tree>();
    byPorts.forEach((ports, endpoints) -> {
      Tree content = Tree.of("addressType", "IPv4", "ports", ports).with("metadata.labels", labels);
      homeless.addAll(distribute(content, endpoints, spare, plan));
    });
    for (Tree content : homeless) {
      if (!spare.isEmpty()) {
        update(spare.removeFirst(), content, plan);
      } else if (!owner.isDeleting()) {
        create(owner, content, plan);
      }
    }
    spare.forEach(slice -> plan.send(ApiRequest.delete(ApiKind.ENDPOINT_SLICE, slice)));
  }

  /**
   * Fills the slices with the content's ports, and takes them from the spare ones. Returns the
   * contents of further slices.
   */
  private static List<Tree> distribute(
      Tree content, List<Tree> endpoints, List<Tree> spare, SyncPlan plan) {
    var unplaced = new LinkedHashMap<String, Tree>();
    endpoints.forEach(endpoint -> unplaced.put(identity(endpoint), endpoint));
    List<Tree> slices =
        spare.stream()
            .filter(slice -> slice.trees("ports").equals(content.trees("ports")))
            .toList();
    List<List<Tree>> kept =
        slices.stream()
            .map(slice ->
                slice.trees("endpoints").stream()
                    .map(one -> unplaced.remove(identity(one)))
                    .filter(Objects::nonNull)
                    .toList())
            .toList();
    for (int i = 0; i < slices.size(); i++) {
      List<Tree> filled = filled(kept.get(i), unplaced);
      if (!filled.isEmpty()) {
        spare.remove(slices.get(i));
        update(slices.get(i), content.put("endpoints", filled), plan);
      }
    }
    var further = new ArrayList<Tree>();
    while (!unplaced.isEmpty() || (endpoints.isEmpty() && further.isEmpty())) {
      further.add(content.put("endpoints", filled(List.of(), unplaced)));
    }
    return further;
  }

  private static String identity(Tree endpoint) {
    return endpoint.has("targetRef.uid")
        ? endpoint.text("targetRef.uid")
        : endpoint.texts("addresses").toString();
  }

  private static List<Tree> filled(List<Tree> kept, SequencedMap<String, Tree> unplaced) {
    var endpoints = new ArrayList<>(kept);
    while (endpoints.size() < MAX_ENDPOINTS && !unplaced.isEmpty()) {
      endpoints.add(unplaced.pollFirstEntry().getValue());
    }
    return endpoints;
  }

  private static Tree with(Tree slice, Tree content) {
    return slice.putAll(content.without("metadata")).with("metadata.labels", content.labels());
  }

  private static void update(Tree old, Tree content, SyncPlan plan) {
    ServiceBackends.write(ApiKind.ENDPOINT_SLICE, old, with(old, content), plan);
  }

  private void create(Tree owner, Tree content, SyncPlan plan) {
    Tree slice =
        ApiKind.ENDPOINT_SLICE
            .named(owner.namespace(), "")
            .with("metadata.generateName", owner.name() + "-");
    plan.send(
            ApiRequest.create(
                ApiKind.ENDPOINT_SLICE,
                ServiceBackends.stamped(with(Owners.controlledBy(slice, owner), content), plan)))
        .next(result -> {
          String key = result.body().key();
          if (result.succeeded() && plan.objects().find(ApiKind.ENDPOINT_SLICE, key).isEmpty()) {
            awaited.put(owner.key(), new Awaited(key, plan.monotonicNanos() + MAX_WAIT_NANOS));
            plan.againAfter(MAX_WAIT_NANOS);
          }
        });
  }
}
