package dev.swarmsim.raft.client;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.host.RaftException;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.transport.HostPort;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Executes the requests of clients on a member. Errors become responses. */
public final class RequestExecutor {
  private static final ClientResponse NO_ROOM =
      new ClientResponse.Unavailable("earlier responses are not read yet");

  private final RaftServer server;
  private final UnaryOperator<ByteString> queries;

  /**
   * Creates an executor.
   *
   * @throws IllegalArgumentException if the member's state machine has no sessions
   */
  public RequestExecutor(RaftServer server, UnaryOperator<ByteString> queries) {
    if (!(server.machine() instanceof SessionMachine)) {
      throw new IllegalArgumentException(
          "clients need sessions; start every member with new SessionMachine(machine)");
    }
    this.server = server;
    this.queries = Objects.requireNonNull(queries, "queries");
  }

  /** Returns the response to a request. */
  public CompletableFuture<ClientResponse> execute(ClientRequest request) {
    return executeIfRoom(request, () -> true);
  }

  /** Like {@link #execute}, but asks just before a query runs whether its response has room. */
  public CompletableFuture<ClientResponse> executeIfRoom(
      ClientRequest request, BooleanSupplier hasRoom) {
    return switch (request) {
      case ClientRequest.Command(var command) ->
          respond(
              server
                  .propose(command.encode())
                  .thenApply(result -> new ClientResponse.Answered(SessionAnswer.decode(result))));
      case ClientRequest.Query(var query) ->
          respond(server.read(() -> hasRoom.getAsBoolean() ? answer(query) : NO_ROOM));
    };
  }

  /** Turns the failure of a request to a {@link RaftServer} into a response. */
  public static CompletableFuture<ClientResponse> respond(
      CompletableFuture<ClientResponse> result) {
    return result.exceptionally(
        failure -> response(failure instanceof CompletionException ? failure.getCause() : failure));
  }

  private ClientResponse answer(ByteString query) {
    try {
      return ClientResponse.of(Objects.requireNonNull(queries.apply(query), "it returned null"));
    } catch (RuntimeException e) {
      return new ClientResponse.Invalid("the query failed: " + e);
    }
  }

  private static ClientResponse response(Throwable failure) {
    return switch (failure) {
      case RaftException.NotLeader other ->
          other
              .leader()
              .flatMap(RequestExecutor::clientAddress)
              .<ClientResponse>map(ClientResponse.Moved::new)
              .orElse(new ClientResponse.Unavailable(other.getMessage()));
      case RaftException.Refused refused when isPermanent(refused.reason()) ->
          new ClientResponse.Invalid(refused.getMessage());
      case RaftException.Refused refused -> new ClientResponse.Unavailable(refused.getMessage());
      case RaftException.Stopped stopped -> new ClientResponse.Unavailable(stopped.getMessage());
      case RaftException.OutcomeUnknown unknown -> new ClientResponse.Unknown(unknown.getMessage());
      default -> new ClientResponse.Unknown(failure.toString());
    };
  }

  private static boolean isPermanent(Effect.Refusal reason) {
    return reason == Effect.Refusal.TOO_LARGE || reason == Effect.Refusal.INVALID_CHANGE;
  }

  private static Optional<String> clientAddress(Member member) {
    try {
      return Optional.of(HostPort.parse(member.name()).toString());
    } catch (IllegalArgumentException otherKindOfName) {
      return Optional.empty();
    }
  }
}
