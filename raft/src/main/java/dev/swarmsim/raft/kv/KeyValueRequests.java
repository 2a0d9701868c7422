package dev.swarmsim.raft.kv;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.client.ClientRequest;
import dev.swarmsim.raft.client.ClientResponse;
import dev.swarmsim.raft.client.RequestExecutor;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.session.SessionCommand;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Executes the store's requests. Those about the group, and not the data, bypass the state machine.
 */
final class KeyValueRequests {
  private static final ByteString STATUS = ByteString.copyFromUtf8("status");

  private final RaftServer server;
  private final RequestExecutor executor;

  KeyValueRequests(RaftServer server, KeyValueMachine store) {
    this.server = server;
    this.executor = new RequestExecutor(server, store::query);
  }

  CompletableFuture<ClientResponse> execute(ClientRequest request, BooleanSupplier hasRoom) {
    if (request.equals(new ClientRequest.Query(STATUS))) {
      return CompletableFuture.completedFuture(line(words(server.status())));
    }
    if (request instanceof ClientRequest.Command(SessionCommand.Alone(var command))) {
      List<String> words = LineCodec.split(command.toStringUtf8());
      if (words.getFirst().equals("add")) {
        return change(new MembershipChange.AddVoter(KeyValueMembers.member(words.get(1))));
      }
      if (words.getFirst().equals("remove")) {
        return change(new MembershipChange.Remove(new MemberId(LineProtocol.number(words.get(1)))));
      }
    }
    return executor.executeIfRoom(request, hasRoom);
  }

  private CompletableFuture<ClientResponse> change(MembershipChange change) {
    return RequestExecutor.respond(server.change(change).thenApply(_ -> line("ok")));
  }

  private static ClientResponse line(String text) {
    return ClientResponse.of(ByteString.copyFromUtf8(text));
  }

  private static String words(RaftStatus status) {
    return "status %s %s term %d leader %s commit %d applied %d"
        .formatted(
            status.id(),
            status.role().toString().toLowerCase(Locale.ROOT),
            status.term(),
            status.leader().map(Object::toString).orElse("-"),
            status.commitIndex(),
            status.appliedIndex());
  }
}
