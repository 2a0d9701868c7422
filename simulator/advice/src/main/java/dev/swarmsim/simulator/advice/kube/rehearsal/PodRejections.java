package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The controllers whose last pod the API server has rejected. Only some kinds say so in their
 * status.
 */
final class PodRejections {
  /** A controller's back-off begins with this, and doubles with each failure. */
  private static final long FIRST_RETRY_NANOS = 5 * Times.MILLISECOND;

  private static final int MAX_DOUBLINGS = 17;

  /** The kinds that decide whether a pod is admitted. */
  private static final Set<ApiKind> ADMITTING =
      EnumSet.of(
          ApiKind.QUOTA,
          ApiKind.LIMIT_RANGE,
          ApiKind.SERVICE_ACCOUNT,
          ApiKind.NAMESPACE,
          ApiKind.PRIORITY_CLASS,
          ApiKind.RUNTIME_CLASS);

  private record Rejection(String namespace, String message, int failures, long retryNanos) {}

  /** By the uid of the controller. */
  private final Map<String, Rejection> rejections = new HashMap<>();

  /** The controllers whose next attempt may end differently. */
  private final Set<String> outdated = new HashSet<>();

  void created(ApiRequest request, ApiResult result, long nowNanos) {
    String owner = Owners.controller(request.tree()).text("uid");
    Rejection last = rejections.remove(owner);
    outdated.remove(owner);
    if (!result.succeeded() && result.code() != 409 && !owner.isEmpty()) {
      int failures = last == null ? 1 : Math.min(last.failures() + 1, MAX_DOUBLINGS);
      // The message for an invalid pod may quote a private value.
      String message =
          result.code() == 422 || result.code() == 400
              ? "they are invalid in "
                  + Prose.list(
                      result.body().trees("details.causes").stream()
                          .map(cause -> cause.text("field"))
                          .toList())
              : result.message().replaceFirst("^pods \"[^\"]*\" is forbidden: ", "");
      rejections.put(
          owner,
          new Rejection(
              request.namespace(), message, failures, nowNanos + (FIRST_RETRY_NANOS << failures)));
    }
  }

  void committed(CommittedChange change) {
    if (rejections.isEmpty()) {
      return;
    }
    Tree object = change.object();
    if (ADMITTING.contains(change.kind())) {
      rejections.forEach((owner, last) -> {
        if (object.namespace().isEmpty() || object.namespace().equals(last.namespace())) {
          outdated.add(owner);
        }
      });
    } else if (KubeWorkload.KINDS.contains(change.kind())
        && !change.before().tree("spec").equals(change.after().tree("spec"))) {
      rejections.remove(object.uid());
      outdated.remove(object.uid());
    }
  }

  /** Returns whether a controller has yet to try again, after a change that may let it succeed. */
  boolean awaitsRetry(long nowNanos) {
    return outdated.stream().anyMatch(owner -> nowNanos <= rejections.get(owner).retryNanos());
  }

  /** Returns the server's messages, by the uid of the controller. */
  Map<String, String> messages() {
    var messages = new HashMap<String, String>();
    rejections.forEach((owner, last) -> messages.put(owner, last.message()));
    return messages;
  }
}
