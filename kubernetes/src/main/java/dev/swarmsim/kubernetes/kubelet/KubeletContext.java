package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.control.EventRecorder;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * What the parts of one kubelet share.
 *
 * @param objects the node, its pods, and all services
 * @param rootCertificates the config map that every pod mounts, by namespace; it is fetched once
 */
record KubeletContext(
    String node,
    String address,
    ApiClient client,
    Timers timers,
    RandomGenerator random,
    PodRuntime runtime,
    EventRecorder events,
    ObjectCache objects,
    Map<String, Tree> rootCertificates) {
  /** Returns the timers for the next attempt after a result. Waiting for a server is routine. */
  Timers timersAfter(ApiResult result) {
    return result.code() == 503 ? timers.routine() : timers;
  }

  /** Returns the same context with another connection to the API. */
  KubeletContext with(ApiClient other) {
    return new KubeletContext(
        node, address, other, timers, random, runtime, events, objects, rootCertificates);
  }

  /** Returns the node's object; empty if it is not registered. */
  Tree self() {
    return objects.find(ApiKind.NODE, "", node).orElse(Tree.EMPTY);
  }
}
