package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The commands of etcdctl about the state of single members: {@code endpoint}, {@code defrag} and
 * {@code alarm}.
 */
final class EndpointCommands {
  private static final String STATUS_COLUMNS =
      "endpoint, ID, version, storage version, db size, in use, percentage not in use, quota, is"
          + " leader, is learner, raft term, raft index, raft applied index, errors, downgrade"
          + " target version, downgrade enabled";

  /** How a request to one endpoint has ended; without a member it has an error. */
  private record Response(
      String endpoint, Optional<EtcdMember> member, String error, String took) {}

  private EndpointCommands() {}

  /** Returns the given endpoints; with {@code --cluster} those of all members. */
  private static CompletableFuture<List<String>> endpoints(EtcdConnection etcd) {
    etcd.run().line().requireNoOperand();
    return etcd.run().line().isOn("cluster")
        ? etcd.read().handle(EndpointCommands::clientUrls)
        : CompletableFuture.completedFuture(etcd.endpoints());
  }

  /** Sends a request to all endpoints concurrently. */
  private static CompletableFuture<List<Response>> askAll(
      ToolRun run, Function<EtcdConnection, CompletableFuture<EtcdMember>> request) {
    EtcdConnection etcd = EtcdConnection.of(run);
    return endpoints(etcd)
        .thenCompose(all -> {
          List<CompletableFuture<Response>> responses =
              all.stream()
                  .map(endpoint -> ask(run, endpoint, request.apply(etcd.only(endpoint))))
                  .toList();
          return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
              .thenApply(_ -> responses.stream().map(CompletableFuture::join).toList());
        });
  }

  private static List<String> clientUrls(EtcdMember member, Throwable failure) {
    if (failure != null) {
      throw new ToolException(
          "failed to fetch endpoints from etcd cluster member list: "
              + ToolException.message(failure));
    }
    return member.table().members().stream()
        .map(EtcdPeer::clientUrl)
        .filter(url -> !url.isEmpty())
        .toList();
  }

  private static CompletableFuture<Response> ask(
      ToolRun run, String endpoint, CompletableFuture<EtcdMember> request) {
    long beganNanos = run.nowNanos();
    return request.handle((member, failure) ->
        new Response(
            endpoint,
            Optional.ofNullable(member),
            failure == null ? "" : ToolException.message(failure),
            GoDuration.format(run.nowNanos() - beganNanos)));
  }

  private static void failIfAny(List<Response> responses, String message) {
    if (responses.stream().anyMatch(response -> !response.error().isEmpty())) {
      throw new ToolException(message);
    }
  }

  static CompletableFuture<?> status(ToolRun run) {
    var output = new ToolOutput(run);
    return askAll(run, EtcdConnection::connect)
        .thenAccept(responses -> {
          var rows = new ArrayList<List<String>>();
          var json = new ArrayList<Object>();
          for (Response response : responses) {
            if (response.member().isEmpty()) {
              run.warn(
                  "Failed to get the status of endpoint %s (%s)"
                      .formatted(response.endpoint(), response.error()));
            } else {
              EtcdMember member = response.member().get();
              DatabaseFile file = run.etcd().pod(member.machine()).file();
              rows.add(statusRow(response.endpoint(), member, file));
              json.add(
                  new JsonObject()
                      .put("Endpoint", response.endpoint())
                      .put("Status", statusJson(member, file))
                      .build());
            }
          }
          output.print(STATUS_COLUMNS, rows, json);
          failIfAny(responses, "");
        });
  }

  private static List<String> statusRow(String endpoint, EtcdMember member, DatabaseFile file) {
    long used = Math.min(member.store().usedBytes(), file.sizeBytes());
    return List.of(
        endpoint,
        Long.toHexString(member.id()),
        ToolOutput.VERSION,
        ToolOutput.STORAGE_VERSION,
        ToolOutput.bytes(file.sizeBytes()),
        ToolOutput.bytes(used),
        100 - 100 * used / Math.max(1, file.sizeBytes()) + "%",
        ToolOutput.bytes(file.quotaBytes()),
        Boolean.toString(member.raft().role() == Effect.Role.LEADER),
        Boolean.toString(member.isLearner()),
        Long.toString(member.raft().term()),
        Long.toString(member.raft().commitIndex()),
        Long.toString(member.appliedIndex()),
        String.join(", ", errors(member)),
        "",
        "false");
  }

  private static Map<String, Object> statusJson(EtcdMember member, DatabaseFile file) {
    var status =
        new JsonObject()
            .put("header", ToolOutput.header(member, true).build())
            .put("version", ToolOutput.VERSION)
            .put("dbSize", file.sizeBytes());
    member.table().members().stream()
        .filter(peer -> member.raft().leader().equals(Optional.of(new MemberId(peer.number()))))
        .forEach(leader -> status.put("leader", ToolOutput.unsigned(leader.id())));
    return status
        .put("raftIndex", member.raft().commitIndex())
        .put("raftTerm", member.raft().term())
        .put("raftAppliedIndex", member.appliedIndex())
        .putIfAny("errors", errors(member))
        .put("dbSizeInUse", Math.min(member.store().usedBytes(), file.sizeBytes()))
        .putIfAny("isLearner", member.isLearner())
        .put("storageVersion", ToolOutput.STORAGE_VERSION)
        .put("dbSizeQuota", file.quotaBytes())
        .build();
  }

  private static List<String> errors(EtcdMember member) {
    return Stream.concat(
            member.raft().leader().isEmpty() ? Stream.of("etcdserver: no leader") : Stream.empty(),
            alarm(member).stream())
        .toList();
  }

  /** The store does not record who has raised the alarm, so each member names itself. */
  private static Optional<String> alarm(EtcdMember member) {
    return member.store().isAlarmed()
        ? Optional.of(
            "memberID:%s alarm:NOSPACE ".formatted(ToolOutput.unsigned(member.id()).json()))
        : Optional.empty();
  }

  static CompletableFuture<?> health(ToolRun run) {
    var output = new ToolOutput(run);
    return askAll(run, etcd -> etcd.read().thenApply(EndpointCommands::requireNoAlarm))
        .thenAccept(responses -> {
          if (output.isSimple()) {
            responses.forEach(response -> printHealth(run, response));
          } else {
            output.print(
                "endpoint, health, took, error",
                responses.stream()
                    .map(one ->
                        List.of(
                            one.endpoint(),
                            Boolean.toString(one.error().isEmpty()),
                            one.took(),
                            one.error()))
                    .toList(),
                responses.stream().map(EndpointCommands::healthJson).toList());
          }
          failIfAny(responses, "unhealthy cluster");
        });
  }

  private static EtcdMember requireNoAlarm(EtcdMember member) {
    if (member.store().isAlarmed()) {
      throw new ToolException("Active Alarm(s): NOSPACE ");
    }
    return member;
  }

  private static void printHealth(ToolRun run, Response response) {
    if (response.error().isEmpty()) {
      run.print(
          "%s is healthy: successfully committed proposal: took = %s"
              .formatted(response.endpoint(), response.took()));
    } else {
      run.warn(
          "%s is unhealthy: failed to commit proposal: %s"
              .formatted(response.endpoint(), response.error()));
    }
  }

  private static Map<String, Object> healthJson(Response response) {
    return new JsonObject()
        .put("endpoint", response.endpoint())
        .put("health", response.error().isEmpty())
        .put("took", response.took())
        .putIfAny("error", response.error())
        .build();
  }

  /** Defragments one member after the other, as etcdctl does. */
  static CompletableFuture<?> defragment(ToolRun run) {
    EtcdConnection etcd = EtcdConnection.of(run);
    return endpoints(etcd)
        .thenCompose(all -> {
          var responses = new ArrayList<Response>();
          CompletableFuture<Void> last = ToolRun.done();
          for (String endpoint : all) {
            last = last.thenCompose(_ -> defragment(etcd, endpoint)).thenAccept(responses::add);
          }
          return last.thenRun(() -> failIfAny(responses, ""));
        });
  }

  private static CompletableFuture<Response> defragment(EtcdConnection etcd, String endpoint) {
    ToolRun run = etcd.run();
    CompletableFuture<EtcdMember> request =
        etcd.only(endpoint)
            .request((member, result) ->
                member.operators().defragment(() -> result.accept(Optional.empty())));
    return ask(run, endpoint, request)
        .thenApply(response -> {
          String what = " etcd member[%s]. took %s".formatted(endpoint, response.took());
          if (response.member().isEmpty()) {
            run.warn("Failed to defragment%s. (%s)".formatted(what, response.error()));
          } else {
            run.print("Finished defragmenting" + what);
          }
          return response;
        });
  }

  static CompletableFuture<?> alarms(ToolRun run) {
    run.line().requireNoOperand();
    return EtcdConnection.of(run).read().thenAccept(member -> alarm(member).ifPresent(run::print));
  }

  static CompletableFuture<?> disarm(ToolRun run) {
    run.line().requireNoOperand();
    EtcdConnection etcd = EtcdConnection.of(run);
    return etcd.read()
        .thenApply(EndpointCommands::alarm)
        .thenCompose(alarm ->
            alarm.isEmpty()
                ? ToolRun.done()
                : etcd.request(
                        (member, result) -> member.operators().disarm(etcd.timeoutNanos(), result))
                    .thenRun(() -> run.print(alarm.get())));
  }
}
