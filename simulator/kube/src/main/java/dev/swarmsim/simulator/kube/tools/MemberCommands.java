package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** {@code etcdctl member} and {@code etcdctl move-leader}. */
final class MemberCommands {
  private MemberCommands() {}

  static CompletableFuture<?> list(ToolRun run) {
    run.line().requireNoOperand();
    var output = new ToolOutput(run);
    String consistency = run.line().text("consistency", "l");
    if (!consistency.matches("[ls]")) {
      throw new ToolException(
          "unknown consistency flag \"%s\"".formatted(consistency), ToolException.BAD_ARGUMENTS);
    }
    EtcdConnection etcd = EtcdConnection.of(run);
    return (consistency.equals("l") ? etcd.read() : etcd.voter())
        .thenAccept(member -> {
          List<EtcdPeer> peers = member.table().members();
          output.print(
              "ID, Status, Name, Peer Addrs, Client Addrs, Is Learner",
              peers.stream().map(MemberCommands::row).toList(),
              new JsonObject()
                  .put("header", ToolOutput.header(member, false).build())
                  .put("members", peers.stream().map(MemberCommands::json).toList())
                  .build());
        });
  }

  private static List<String> row(EtcdPeer peer) {
    return List.of(
        peer.hexId(),
        peer.isStarted() ? "started" : "unstarted",
        peer.name(),
        peer.peerUrl(),
        peer.clientUrl(),
        Boolean.toString(peer.learner()));
  }

  private static Map<String, Object> json(EtcdPeer peer) {
    return new JsonObject()
        .put("ID", ToolOutput.unsigned(peer.id()))
        .putIfAny("name", peer.name())
        .put("peerURLs", List.of(peer.peerUrl()))
        .putIfAny("clientURLs", peer.clientUrl().isEmpty() ? List.of() : List.of(peer.clientUrl()))
        .putIfAny("isLearner", peer.learner())
        .build();
  }

  static CompletableFuture<?> add(ToolRun run) {
    String name =
        run.line()
            .operand(
                run.line().operands().isEmpty()
                    ? "member name not provided"
                    : "too many arguments");
    String url = peerUrl(run);
    boolean learner = run.line().isOn("learner");
    EtcdPeer added = EtcdConnection.newPeer(run, url, learner);
    return EtcdConnection.of(run)
        .change(MemberChange.Kind.ADD, added)
        .thenAccept(member -> {
          run.print(
              "Member %s added%s to cluster %s\n"
                  .formatted(added.hexId(), learner ? " as learner" : "", clusterId(member)));
          run.print("ETCD_NAME=\"%s\"".formatted(name));
          run.print(
              "ETCD_INITIAL_CLUSTER=\"%s\"".formatted(initialCluster(member.table(), added, name)));
          run.print("ETCD_INITIAL_ADVERTISE_PEER_URLS=\"%s\"".formatted(url));
          run.print("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
        });
  }

  /** Returns the value of {@code --initial-cluster} for a member that joins under a name. */
  static String initialCluster(MemberTable table, EtcdPeer joining, String name) {
    return table.members().stream()
        .map(peer -> (peer.id() == joining.id() ? name : peer.name()) + "=" + peer.peerUrl())
        .collect(Collectors.joining(","));
  }

  private static String peerUrl(ToolRun run) {
    if (run.line().text("peer-urls", "").isEmpty()) {
      throw new ToolException("member peer urls not provided", ToolException.BAD_ARGUMENTS);
    }
    String url = run.etcd().urls().canonical(run.line().text("peer-urls", ""));
    noteIfUnreachable(run, url);
    return url;
  }

  static void noteIfUnreachable(ToolRun run, String url) {
    if (run.etcd().urls().peerMachine(url).isEmpty()) {
      run.note("no machine has the peer URL %s; etcd listens with TLS on port 2380".formatted(url));
    }
  }

  static CompletableFuture<?> remove(ToolRun run) {
    return change(run, "removed from", (etcd, peer) -> etcd.change(MemberChange.Kind.REMOVE, peer));
  }

  static CompletableFuture<?> promote(ToolRun run) {
    return change(run, "promoted in", EtcdConnection::promote);
  }

  static CompletableFuture<?> update(ToolRun run) {
    String url = peerUrl(run);
    return change(
        run, "updated in", (etcd, peer) -> etcd.change(MemberChange.Kind.UPDATE, peer.at(url)));
  }

  private static CompletableFuture<?> change(
      ToolRun run,
      String done,
      BiFunction<EtcdConnection, EtcdPeer, CompletableFuture<EtcdMember>> request) {
    String word = run.line().operand("member ID is not provided");
    EtcdConnection etcd = EtcdConnection.of(run);
    return named(run, etcd, word)
        .thenCompose(peer ->
            request
                .apply(etcd, peer)
                .thenAccept(member ->
                    run.print(
                        "Member %16s %s cluster %s"
                            .formatted(peer.hexId(), done, clusterId(member)))));
  }

  /**
   * Returns the member that an id means, or the name of a machine, which scenarios can know in
   * advance.
   */
  private static CompletableFuture<EtcdPeer> named(ToolRun run, EtcdConnection etcd, String word) {
    String machine = run.cluster().machineName(word);
    boolean isMachine = run.cluster().infrastructure().names().contains(machine);
    if (!isMachine && !word.matches("[0-9a-fA-F]{1,16}")) {
      throw new ToolException(
          "bad member ID arg (strconv.ParseUint: parsing \"%s\": invalid syntax), expecting ID in Hex"
              .formatted(word),
          ToolException.BAD_ARGUMENTS);
    }
    return etcd.connect()
        .thenApply(member -> {
          if (!isMachine) {
            return withId(run, member.table(), new BigInteger(word, 16).longValue());
          }
          Optional<EtcdPeer> found = on(run, member.table(), machine);
          run.note(
              "the real etcdctl takes only an ID; %s"
                  .formatted(
                      found
                          .map(peer -> "that of %s is %s".formatted(machine, peer.hexId()))
                          .orElse(machine + " has none")));
          return found.orElse(EtcdPeer.unstarted(0, 0, "", false));
        });
  }

  private static EtcdPeer withId(ToolRun run, MemberTable table, long id) {
    EtcdPeer peer =
        table
            .member(id)
            .or(() -> run.etcd().added().meantBy(id).flatMap(added -> table.member(added.id())))
            .orElse(EtcdPeer.unstarted(0, id, "", false));
    if (peer.id() != id) {
      run.note(
          "%s is the ID of %s in a run that added it at another time; here it has %s"
              .formatted(Long.toHexString(id), peer.peerUrl(), peer.hexId()));
    }
    return peer;
  }

  /** Returns the member that has the peer URL of a machine, or else its name. */
  static Optional<EtcdPeer> on(ToolRun run, MemberTable table, String machine) {
    String url = run.etcd().urls().peerUrl(machine);
    return table.members().stream()
        .filter(peer -> peer.peerUrl().equals(url))
        .findFirst()
        .or(() -> table.members().stream().filter(peer -> peer.name().equals(machine)).findFirst());
  }

  private static String clusterId(EtcdMember member) {
    return Long.toHexString(member.group().clusterId());
  }

  static CompletableFuture<?> moveLeader(ToolRun run) {
    String word = run.line().operand("move-leader command needs 1 argument");
    EtcdConnection etcd = EtcdConnection.of(run);
    return leaderAmong(etcd, etcd.endpoints())
        .thenCompose(
            leader -> named(run, leader, word).thenCompose(peer -> transfer(run, leader, peer)));
  }

  private static CompletableFuture<EtcdConnection> leaderAmong(
      EtcdConnection etcd, List<String> left) {
    if (left.isEmpty()) {
      throw new ToolException(
          "no leader endpoint given at [%s]".formatted(String.join(" ", etcd.endpoints())),
          ToolException.BAD_ARGUMENTS);
    }
    EtcdConnection one = etcd.only(left.getFirst());
    return one.connect()
        .thenCompose(member ->
            member.raft().role() == Effect.Role.LEADER
                ? CompletableFuture.completedFuture(one)
                : leaderAmong(etcd, left.subList(1, left.size())));
  }

  private static CompletableFuture<Void> transfer(
      ToolRun run, EtcdConnection etcd, EtcdPeer target) {
    return etcd.request(
            (leader, result) -> {
              if (leader.raft().role() != Effect.Role.LEADER) {
                result.accept(Optional.of(EtcdError.NOT_LEADER));
              } else if (!leader.table().voters().contains(target)) {
                result.accept(Optional.of(EtcdError.BAD_TRANSFEREE));
              } else {
                leader
                    .operators()
                    .transferTo(target, etcd.timeoutNanos(), () -> result.accept(Optional.empty()));
              }
            })
        .thenAccept(former ->
            run.print(
                "Leadership transferred from %s to %s"
                    .formatted(Long.toHexString(former.id()), target.hexId())));
  }
}
