package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.etcd.AddedMembers;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.etcd.EtcdUrls;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tool's connection to the first of some endpoints that responds. As with gRPC, a member that is
 * down, has never reached a quorum or has no valid certificate gives no error but the timeout.
 *
 * @param endpoints as they were typed
 * @param handshakeError present if no member accepts its certificates
 */
record EtcdConnection(
    ToolRun run, List<String> endpoints, long timeoutNanos, Optional<String> handshakeError) {
  static final String DEADLINE = "context deadline exceeded";

  private static final long DEFAULT_TIMEOUT_NANOS = 5 * Times.SECOND;
  private static final long MAX_TIMEOUT_NANOS = 10 * Times.MINUTE;
  private static final long POLL_NANOS = 100 * Times.MILLISECOND;
  private static final long LATENCY_NANOS = Times.MILLISECOND;
  private static final Pattern ENDPOINT =
      Pattern.compile("(?:https://)?\\[?([\\w.-]*)]?:" + EtcdUrls.CLIENT_PORT + "/?");

  /** A leader promotes a learner that has this share of its log, in percent. */
  private static final int READY_PERCENT = 90;

  /** Returns the connection that the flags of etcdctl ask for. */
  static EtcdConnection of(ToolRun run) {
    String timeout = run.line().text("command-timeout", GoDuration.format(DEFAULT_TIMEOUT_NANOS));
    long nanos =
        GoDuration.parse(timeout)
            .filter(parsed -> parsed > 0 && parsed <= MAX_TIMEOUT_NANOS)
            .orElseThrow(() ->
                new ToolException(
                    "invalid argument \"%s\" for \"--command-timeout\" flag: use a time of up to 10m, such as 30s"
                        .formatted(timeout)));
    String given = run.line().text("endpoints", "127.0.0.1:" + EtcdUrls.CLIENT_PORT);
    var connection =
        new EtcdConnection(
            run,
            List.of(given.split(",", -1)),
            nanos,
            new ClientCertificates(run).handshakeError());
    connection.endpoints().stream()
        .filter(endpoint -> connection.machine(endpoint).isEmpty())
        .forEach(endpoint ->
            run.note(
                "no machine has the endpoint \"%s\"; etcd listens with TLS on port 2379"
                    .formatted(endpoint)));
    return connection;
  }

  /** Returns a connection with the default timeout to the members on some machines. */
  static EtcdConnection to(ToolRun run, List<String> machines) {
    return new EtcdConnection(
        run,
        machines.stream().map(run.etcd().urls()::clientUrl).toList(),
        DEFAULT_TIMEOUT_NANOS,
        Optional.empty());
  }

  EtcdConnection only(String endpoint) {
    return new EtcdConnection(run, List.of(endpoint), timeoutNanos, handshakeError);
  }

  private Optional<String> machine(String endpoint) {
    Matcher parts = ENDPOINT.matcher(endpoint);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return parts.group(1).matches("|localhost|127\\.0\\.0\\.1")
        ? Optional.of(run.machine())
        : run.etcd().urls().machine(parts.group(1));
  }

  private Optional<EtcdMember> member(String machine) {
    SimNetwork network = run.cluster().infrastructure().network();
    boolean reachable =
        machine.equals(run.machine())
            || (!network.blocked(run.machine(), machine)
                && !network.blocked(machine, run.machine())
                && run.cluster().isOpen(run.machine(), machine, EtcdUrls.CLIENT_PORT));
    return run.etcd()
        .find(machine)
        .filter(pod -> reachable && handshakeError.isEmpty() && pod.certificates().areValid())
        .flatMap(EtcdPod::live)
        .filter(EtcdMember::isReady);
  }

  /** Returns the member of the first endpoint that responds, which may be a learner. */
  CompletableFuture<EtcdMember> connect() {
    return call((member, response) -> response.complete(member));
  }

  /** Like {@link #connect}, for requests that a learner rejects. */
  CompletableFuture<EtcdMember> voter() {
    return request((_, result) -> result.accept(Optional.empty()));
  }

  /** Returns a member once it has all that was committed before the call. */
  CompletableFuture<EtcdMember> read() {
    return request((member, result) -> member.operators().read(timeoutNanos, result));
  }

  /** Returns a member once it has applied a change. */
  CompletableFuture<EtcdMember> change(MemberChange.Kind kind, EtcdPeer peer) {
    return request((member, result) -> member.operators().change(kind, peer, timeoutNanos, result));
  }

  /** Returns a member that can be added now. */
  static EtcdPeer newPeer(ToolRun run, String peerUrl, boolean learner) {
    long id = AddedMembers.id(peerUrl, run.nowNanos());
    return EtcdPeer.unstarted(run.etcd().nextNumber(), id, peerUrl, learner);
  }

  /**
   * Promotes a learner. Only the leader knows how far that is, so a follower passes the request on.
   */
  CompletableFuture<EtcdMember> promote(EtcdPeer peer) {
    return request(
        (member, result) -> promote(member, peer, run.nowNanos() + timeoutNanos, result));
  }

  private void promote(
      EtcdMember asked, EtcdPeer peer, long endNanos, Consumer<Optional<EtcdError>> result) {
    Optional<EtcdMember> leader =
        run.etcd()
            .leaderOf(asked.group())
            .filter(one -> asked.raft().leader().equals(Optional.of(one.raft().id())))
            .filter(one -> one == asked || run.cluster().connected(asked.machine(), one.machine()));
    if (leader.isEmpty()) {
      if (run.nowNanos() < endNanos) {
        var _ = run.sleep(POLL_NANOS).thenRun(() -> promote(asked, peer, endNanos, result));
      }
      return;
    }
    RaftNode raft = leader.get().raft();
    Optional<EtcdPeer> known = leader.get().table().member(peer.id());
    long match =
        raft.followers().stream()
            .filter(
                follower -> known.filter(one -> one.number() == follower.id().value()).isPresent())
            .mapToLong(FollowerStatus::match)
            .findFirst()
            .orElse(peer.id() == leader.get().id() ? raft.log().lastIndex() : 0);
    if (known.isEmpty()) {
      result.accept(Optional.of(EtcdError.NOT_FOUND));
    } else if (100 * match < READY_PERCENT * raft.log().lastIndex()) {
      result.accept(Optional.of(EtcdError.LEARNER_BEHIND));
    } else {
      leader
          .get()
          .operators()
          .serve(() ->
              leader
                  .get()
                  .operators()
                  .change(MemberChange.Kind.PROMOTE, peer, endNanos - run.nowNanos(), result));
    }
  }

  /** Sends a request that a learner rejects, and returns the member that has served it. */
  CompletableFuture<EtcdMember> request(
      BiConsumer<EtcdMember, Consumer<Optional<EtcdError>>> request) {
    return call((member, response) -> {
      Consumer<Optional<EtcdError>> result =
          error ->
              error.ifPresentOrElse(
                  one ->
                      response.completeExceptionally(
                          new ToolException(
                              one.message(),
                              1,
                              one == EtcdError.TIMED_OUT
                                  ? ToolException.Kind.FAILURE
                                  : ToolException.Kind.REJECTION)),
                  () -> response.complete(member));
      if (member.isLearner()) {
        result.accept(Optional.of(EtcdError.NOT_FOR_LEARNERS));
      } else {
        request.accept(member, result);
      }
    });
  }

  private CompletableFuture<EtcdMember> call(
      BiConsumer<EtcdMember, CompletableFuture<EtcdMember>> exchange) {
    var response = new CompletableFuture<EtcdMember>();
    run.cluster().events().publish(PlaneListener::visited);
    var _ =
        run.sleep(timeoutNanos)
            .thenRun(() -> {
              handshakeError.ifPresent(this::reportHandshake);
              response.completeExceptionally(new ToolException(DEADLINE));
            });
    dial(exchange, response, LATENCY_NANOS);
    // The response may be given inside a step of Raft, so the tool continues in an event of its
    // own.
    return response
        .handle((member, _) -> member)
        .thenCompose(_ -> run.sleep(LATENCY_NANOS))
        .thenCompose(_ -> response);
  }

  private void reportHandshake(String error) {
    run.warn(
        Json.compact(
            new JsonObject()
                .put("level", "warn")
                .put("logger", "etcd-client")
                .put("msg", "retrying of unary invoker failed")
                .put(
                    "error",
                    "rpc error: code = DeadlineExceeded desc = latest balancer error: connection"
                        + " error: desc = \""
                        + error
                        + "\"")
                .build()));
    run.advise(ClientCertificates.ADVICE);
  }

  private void dial(
      BiConsumer<EtcdMember, CompletableFuture<EtcdMember>> exchange,
      CompletableFuture<EtcdMember> response,
      long afterNanos) {
    var _ =
        run.sleep(afterNanos)
            .thenRun(() -> {
              if (!response.isDone()) {
                // A client tries another endpoint after a learner's error.
                endpoints.stream()
                    .flatMap(endpoint -> machine(endpoint).flatMap(this::member).stream())
                    .min(Comparator.comparing(EtcdMember::isLearner))
                    .ifPresentOrElse(
                        member -> member.operators().serve(() -> exchange.accept(member, response)),
                        () -> dial(exchange, response, POLL_NANOS));
              }
            })
            .exceptionally(bug -> {
              response.completeExceptionally(bug);
              return null;
            });
  }
}
