package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;

/** Confirms at the API server what a cache says, before a controller destroys something. */
final class LiveReads {
  /** When to look again if the server contradicts the cache, which may never show the object. */
  static final long RETRY_NANOS = 5 * Times.SECOND;

  private LiveReads() {}

  /** Returns whether the response to a GET proves that the object with a uid no longer exists. */
  static boolean isGone(ApiResult result, String uid) {
    return result.code() == 404 || (result.succeeded() && !result.body().uid().equals(uid));
  }

  /** Runs an action if each of some reads finds nothing. */
  static void ifNone(List<ApiRequest> reads, SyncPlan plan, Runnable action) {
    if (reads.isEmpty()) {
      action.run();
    }
    var open = new ArrayList<>(reads);
    for (ApiRequest read : reads) {
      plan.send(read)
          .next(result -> {
            boolean none =
                result.code() == 404
                    || (result.succeeded()
                        && read.verb() == ApiRequest.Verb.LIST
                        && result.body().trees("items").isEmpty());
            if (!none) {
              plan.againAfter(RETRY_NANOS);
            } else if (open.remove(read) && open.isEmpty()) {
              action.run();
            }
          });
    }
  }

  /** Returns a request for the first of a type's objects in a namespace, or in all. */
  static ApiRequest anyOf(CustomType type, String namespace) {
    return anyOf(ApiKind.CUSTOM, namespace)
        .with("kind", type.resource().kind())
        .with("apiVersion", type.resource().apiVersion());
  }

  static ApiRequest anyOf(ApiKind kind, String namespace) {
    return ApiRequest.list(kind, namespace).with("limit", "1");
  }
}
