package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.access.Reviews;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The Kubernetes API of one control-plane node: routes requests to its API server, and converts
 * errors to a Status.
 *
 * <p>Serve it through a {@code RecordingHandler}. The callbacks of its streams change the world,
 * and that handler runs them on the world's thread.
 */
public final class KubeApi implements HttpHandler {
  private static final Pattern RESOURCE = Pattern.compile("/(api|apis/[^/]+)/[^/]+/.+");
  private static final Pattern HEALTH = Pattern.compile("/(healthz|livez|readyz)(/ping|/etcd)?");
  private static final long HEALTH_TIMEOUT_NANOS = 2 * Times.SECOND;

  private final LiveWorld world;
  private final String node;
  private final WatchLines watchLines = new WatchLines();

  /** Creates the API of a world that runs Kubernetes. */
  public KubeApi(LiveWorld world, String node) {
    this.world = world;
    this.node = node;
  }

  /** Returns whether a node's API server runs. */
  public static boolean runs(WorldStage stage, String node) {
    return stage.cluster().acceptsCommands(node);
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest http) {
    return world
        .enterAsync(stage -> {
          var response = new CompletableFuture<HttpResponse>();
          Runnable hangUp = () -> response.complete(HttpResponse.hangUp());
          KubeSoftware cluster = KubeCluster.of(stage.cluster()).software();
          cluster
              .node(node)
              .apiServer()
              .filter(_ -> cluster.reachesApi(PacketFilters.OUTSIDE, node))
              .ifPresentOrElse(
                  process -> {
                    var _ = response.thenRun(process.onExit(hangUp));
                    process.serve(
                        server -> guarded(response, () -> route(process, server, http, response)));
                  },
                  hangUp);
          return response;
        })
        .exceptionally(
            failure -> internalError(Objects.requireNonNullElse(failure.getCause(), failure)));
  }

  /** Runs a part of a request, whose failure must not stop the world. */
  private static void guarded(CompletableFuture<HttpResponse> response, Runnable part) {
    try {
      part.run();
    } catch (ApiError rejected) {
      response.complete(ResponseFormat.json(rejected.result()));
    } catch (RuntimeException | StackOverflowError bug) {
      response.complete(internalError(bug));
    }
  }

  private static HttpResponse internalError(Throwable cause) {
    return ResponseFormat.json(
        new ApiError(500, "InternalError", "internal error in swarmsim: " + cause).result());
  }

  private void route(
      ApiServerProcess process,
      ApiServer server,
      HttpRequest http,
      CompletableFuture<HttpResponse> response) {
    Optional<String> expired = process.certificateError();
    if (expired.isPresent()) {
      // The simulated certificates have no keys, so a real handshake cannot fail on them.
      throw new ApiError(401, "Unauthorized", expired.get());
    }
    if (HEALTH.matcher(http.path()).matches()) {
      checkHealth(process, server, http.path(), response);
      return;
    }
    if (process.forbidsAdmin() && RESOURCE.matcher(http.path()).matches()) {
      // No role is known, so each check of a permission fails.
      routeAs(new ApiUser(ApiUser.ADMIN.user(), List.of()), process, server, http, response);
      return;
    }
    if (server.cache().revision() == 0 && http.path().matches("/(apis|openapi)\\b.*")) {
      // A client would take the missing definitions for deleted ones.
      throw new ApiError(503, "ServiceUnavailable", "the API server has not yet read etcd");
    }
    if (!KubeCredentials.namesUser(http)) {
      routeAs(ApiUser.ADMIN, process, server, http, response);
    } else {
      withRoles(
          server,
          response,
          () ->
              routeAs(
                  KubeCredentials.identity(
                      http, server.cache().objects(), process.timers().dateNanos()),
                  process,
                  server,
                  http,
                  response));
    }
  }

  private static void withRoles(
      ApiServer server, CompletableFuture<HttpResponse> response, Runnable part) {
    server.withRoles(
        failed -> response.complete(ResponseFormat.json(failed)), () -> guarded(response, part));
  }

  /** Returns the permission that a request for a resource needs. */
  private static Access access(HttpRequest http, ResourcePath path) {
    // A WebSocket begins with GET, but kubectl falls back to POST, and later versions always ask
    // for create.
    ApiRequest.Verb verb =
        path.subresource().matches("exec|attach|portforward")
            ? ApiRequest.Verb.CREATE
            : path.verb(http.method());
    Tree options =
        Tree.of(
            "fieldSelector",
            http.parameter("fieldSelector")
                .filter(text -> text.matches("metadata\\.name==?[^,]*"))
                .orElse(null));
    return Access.of(
        new ApiRequest(
            verb,
            ApiKind.CONFIG_MAP,
            path.namespace(),
            path.name(),
            path.subresource(),
            Tree.EMPTY,
            options),
        path.resource(),
        http.flag("watch") && http.method().equals("GET"));
  }

  private void routeAs(
      ApiUser user,
      ApiServerProcess process,
      ApiServer server,
      HttpRequest http,
      CompletableFuture<HttpResponse> response) {
    ObjectCache objects = server.cache().objects();
    var authorizer = new Authorizer(objects);
    if (!user.isAdmin() && !RESOURCE.matcher(http.path()).matches()) {
      authorizer.require(user, Access.toPath(http.method().toLowerCase(Locale.ROOT), http.path()));
    }
    var discovery = new Discovery(objects);
    if (http.method().equals("GET")
        && discovery.respond(http).map(response::complete).isPresent()) {
      return;
    }
    ResourcePath path = ResourcePath.of(http.path(), discovery);
    if (!user.isAdmin()) {
      authorizer.require(user, access(http, path));
    }
    if (ResourceName.REVIEWS.contains(path.resource())) {
      Runnable review =
          () ->
              response.complete(
                  UnstoredKinds.review(
                      http,
                      path,
                      user,
                      new Reviews(server.cache().objects(), process.timers().dateNanos())));
      if (path.resource().kind().startsWith("Self")) {
        review.run();
      } else {
        withRoles(server, response, review);
      }
    } else if (ResourceName.METRICS.contains(path.resource())) {
      response.complete(new LoadMetrics(objects, process.timers().dateNanos()).respond(http, path));
    } else if (path.kind().isEmpty()) {
      response.complete(UnstoredKinds.respond(http, path));
    } else if (path.subresource().matches("log|exec|attach|portforward")) {
      server.handle(
          ApiRequest.get(ApiKind.POD, path.namespace(), path.name()),
          result ->
              guarded(
                  response,
                  () -> {
                    if (result.succeeded() && path.subresource().equals("portforward")) {
                      response.complete(PortForward.open(process, http, result.body()));
                    } else if (result.succeeded()) {
                      PodStreams.open(process, http, result.body(), path.subresource(), response);
                    } else {
                      response.complete(ResponseFormat.json(result));
                    }
                  }));
    } else {
      ApiRequest request = user.sending(RequestBodies.read(http, path, path.kind().get()));
      Consumer<ApiResult> respond =
          result ->
              guarded(
                  response,
                  () ->
                      response.complete(
                          new ResponseFormat(http, path)
                              .response(result, process.timers().dateNanos())));
      if (request.isRead() && http.flag("watch")) {
        server.whenRecent(
            request,
            respond,
            () ->
                guarded(
                    response,
                    () ->
                        response.complete(
                            WatchStream.open(process, watchLines, http, path, request))));
      } else {
        http.parameter("timeout")
            .map(KubeApi::timeoutNanos)
            .filter(nanos -> nanos > 0)
            .ifPresent(nanos -> {
              Runnable cancel =
                  process.timers().after(nanos, () -> respond.accept(ApiServer.timeout()));
              var _ = response.thenRun(cancel);
            });
        server.handle(request, respond);
      }
    }
  }

  private static long timeoutNanos(String text) {
    try {
      return Math.min(Durations.parse(text), Times.MINUTE);
    } catch (TextException malformed) {
      throw ApiError.badRequest(
          "invalid timeout specified in the request URL - " + malformed.getMessage());
    }
  }

  private static void checkHealth(
      ApiServerProcess process,
      ApiServer server,
      String path,
      CompletableFuture<HttpResponse> response) {
    HttpResponse healthy = HttpResponse.text(200, "ok");
    HttpResponse failed =
        HttpResponse.text(
            500,
            path.endsWith("/etcd")
                ? "internal server error: error getting data from etcd: context deadline exceeded\n"
                : "[+]ping ok\n[-]etcd failed: reason withheld\n"
                    + path.substring(1)
                    + " check failed\n");
    if (path.endsWith("/ping")) {
      response.complete(healthy);
    } else {
      server.checkStore(works -> response.complete(works ? healthy : failed));
      process.timers().after(HEALTH_TIMEOUT_NANOS, () -> response.complete(failed));
    }
  }
}
