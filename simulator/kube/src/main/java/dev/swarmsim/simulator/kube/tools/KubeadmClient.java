package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What kubeadm asks of the cluster that a machine joins or leaves.
 *
 * @param servers the control planes behind its endpoint
 */
record KubeadmClient(ToolRun run, List<String> servers) {
  /** kubeadm's default for {@code timeouts.etcdAPICall}. */
  static final long ETCD_NANOS = 2 * Times.MINUTE;

  private static final long REQUEST_NANOS = 10 * Times.SECOND;

  /**
   * Sends a request to an API server that the machine reaches, by preference one that has a quorum.
   */
  CompletableFuture<ApiResult> send(ApiRequest request) {
    KubeSoftware cluster = run.cluster();
    Optional<ApiServerProcess> server =
        servers.stream()
            .filter(name -> name.equals(run.machine()) || cluster.reachesApi(run.machine(), name))
            .map(cluster::node)
            .sorted(Comparator.comparing(node -> !hasLeader(node)))
            .flatMap(node -> node.apiServer().stream())
            .sorted(Comparator.comparing(ApiServerProcess::forbidsAdmin))
            .findFirst();
    Optional<String> error =
        server.isEmpty()
            ? Optional.of("connect: connection refused")
            : server.get().certificateError().or(() -> forbidden(server.get(), request));
    if (error.isPresent()) {
      return CompletableFuture.failedFuture(new ToolException(error.get()));
    }
    var response = new CompletableFuture<ApiResult>();
    server.get().serve(api -> api.handle(request, response::complete));
    var _ = run.sleep(REQUEST_NANOS).thenRun(() -> response.complete(ApiServer.timeout()));
    // The response is given on the server's process, so kubeadm continues in an event of its own.
    return response
        .thenCompose(_ -> run.sleep(Times.MILLISECOND))
        .thenCompose(_ -> response)
        .thenApply(result -> {
          if (result.isServerError()) {
            throw new ToolException(result.message());
          }
          return result;
        });
  }

  private static Optional<String> forbidden(ApiServerProcess server, ApiRequest request) {
    return server.forbidsAdmin()
        ? Optional.of(
            Authorizer.withoutRoles(
                    ApiUser.ADMIN.user(), Access.of(request, request.kind().resource(), false))
                .result()
                .message())
        : Optional.empty();
  }

  /** Returns the object of a result, or throws its error. */
  static Tree body(ApiResult result) {
    if (!result.succeeded()) {
      throw new ToolException(result.message());
    }
    return result.body();
  }

  private boolean hasLeader(KubeNode node) {
    return node.etcd()
        .filter(member ->
            member.group() == run.etcd().shown()
                && !member.isLearner()
                && member.raft().leader().isPresent())
        .isPresent();
  }

  void announceConfiguration(String phase) {
    run.print(
        "[%s] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace \"kube-system\"..."
            .formatted(phase));
  }

  /** Stands for the read of the config map kubeadm-config, which needs a quorum. */
  CompletableFuture<ApiResult> readConfiguration() {
    return send(ApiRequest.get(ApiKind.NAMESPACE, "", "kube-system"));
  }

  /**
   * Returns a connection to the members of the cluster's etcd, which kubeadm finds by their pods.
   */
  EtcdConnection etcd() {
    return EtcdConnection.to(
        run,
        run.etcd().pods().stream()
            .filter(pod -> pod.group().equals(Optional.of(run.etcd().shown())))
            .map(EtcdPod::machine)
            // The member of this machine may be about to stop.
            .sorted(Comparator.comparing(run.machine()::equals))
            .toList());
  }

  /** Puts a text before the error of a future, as kubeadm wraps errors. */
  static <T> CompletableFuture<T> wrapped(String text, CompletableFuture<T> future) {
    return future.exceptionally(failure -> {
      throw new ToolException(text + ": " + ToolException.message(failure));
    });
  }
}
