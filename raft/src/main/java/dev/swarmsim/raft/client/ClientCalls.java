package dev.swarmsim.raft.client;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.transport.ConnectionFailures;
import dev.swarmsim.raft.transport.LoopAlarm;
import dev.swarmsim.raft.transport.Wiring;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * The unfinished calls of a {@link RaftClient}: sends them to the member that it takes for the
 * leader, and after any failure sends them again, in order, to another. Confined to the event loop.
 */
final class ClientCalls implements ClientConnection.Listener {
  private static final long RETRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long NO_SESSION = 0;

  /** Limit of the requests that wait for a response. One may be larger. */
  private static final int MAX_SENT_BYTES = 4 << 20;

  /** Counted for each request besides its body. */
  private static final int REQUEST_BYTES = 256;

  private static final long MAX_CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** What a call asks for. */
  enum Kind {
    IN_SESSION,
    WITHOUT_SESSION,
    QUERY,
    OPEN_SESSION,
    CLOSE_SESSION
  }

  /**
   * The settings of a client.
   *
   * @param timeoutNanos limit for a call with all its retries
   * @param attemptNanos limit for connecting, and for the next response
   */
  record Setup(
      List<String> addresses,
      long timeoutNanos,
      long attemptNanos,
      Wiring wiring,
      ClientProtocol protocol) {}

  private static final class Call {
    private final long number;
    private final Kind kind;
    private final ByteString body;
    private final long deadlineNanos;
    private final CompletableFuture<ByteString> result;
    private long session = NO_SESSION;
    private long sequence;
    private boolean mayBeApplied;

    Call(
        long number,
        Kind kind,
        ByteString body,
        long deadlineNanos,
        CompletableFuture<ByteString> result) {
      this.number = number;
      this.kind = kind;
      this.body = body;
      this.deadlineNanos = deadlineNanos;
      this.result = result;
    }
  }

  private final Setup setup;
  private final LoopAlarm alarm;
  private final PriorityQueue<Call> unsent =
      new PriorityQueue<>(Comparator.comparingLong(call -> call.number));
  private final ArrayDeque<Call> sent = new ArrayDeque<>();

  /** Sequence numbers of the current session whose results are still needed. */
  private final SortedSet<Long> unanswered = new TreeSet<>();

  private long calls;
  private long sentBytes;
  private long session = NO_SESSION;
  private long lastSequence;
  private boolean opening;

  /** Null while there is none. */
  private ClientConnection connection;

  private String address;
  private int position;

  /** With a connection, when it counts as dead; without, when the next may begin. */
  private long dueNanos = Long.MIN_VALUE;

  private String lastError = "no member has responded";
  private boolean tlsFailed;
  private boolean closed;

  /** Completes when the session is ended or left open, and the connection is closed. */
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  ClientCalls(Setup setup) {
    this.setup = setup;
    this.alarm = new LoopAlarm(setup.wiring().loop(), this::advance);
    this.address = setup.addresses().getFirst();
  }

  void add(Kind kind, ByteString body, CompletableFuture<ByteString> result) {
    var call = new Call(++calls, kind, body, nowNanos() + setup.timeoutNanos(), result);
    if (closed) {
      giveUp(call, "the client is closed");
    } else {
      unsent.add(call);
      advance();
    }
  }

  /** Fails the unfinished calls, and tries for a second at most to end the session. */
  void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (!sent.isEmpty()) {
      disconnect();
      dueNanos = Long.MIN_VALUE;
    }
    while (!unsent.isEmpty()) {
      giveUp(unsent.remove(), "the client was closed");
    }
    if (session == NO_SESSION || setup.protocol().encodeClose(session).isEmpty()) {
      end();
      return;
    }
    var result = new CompletableFuture<ByteString>();
    var _ = result.whenComplete((_, _) -> end());
    long deadlineNanos = nowNanos() + Math.min(MAX_CLOSE_NANOS, setup.timeoutNanos());
    unsent.add(new Call(++calls, Kind.CLOSE_SESSION, ByteString.EMPTY, deadlineNanos, result));
    advance();
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  private void end() {
    alarm.cancel();
    disconnect();
    ended.complete(null);
  }

  /** Ends what has timed out, sends what can be sent, and sets the alarm. */
  private void advance() {
    if (ended.isDone()) {
      return;
    }
    long nowNanos = nowNanos();
    if (isWaiting() && (nowNanos >= dueNanos || nowNanos >= deadlineNanos(sent))) {
      note(address + ": no response");
      tryNext();
    }
    while (nowNanos >= deadlineNanos(unsent)) {
      giveUp(unsent.remove(), "request timed out; last error: " + lastError);
    }
    if (connection == null && !unsent.isEmpty() && nowNanos >= dueNanos) {
      connection = new ClientConnection(address, setup.wiring(), setup.protocol(), this);
      dueNanos = nowNanos + setup.attemptNanos();
      connection.connect();
    }
    sendUnsent();
    boolean due = isWaiting() || (connection == null && !unsent.isEmpty());
    alarm.setNoLaterThan(
        Math.min(
            due ? dueNanos : Long.MAX_VALUE, Math.min(deadlineNanos(sent), deadlineNanos(unsent))));
  }

  private void sendUnsent() {
    boolean more = true;
    while (more && connection != null && connection.isConnected() && !unsent.isEmpty()) {
      more = sendNext();
    }
  }

  private boolean isWaiting() {
    return connection != null && (!sent.isEmpty() || !connection.isConnected());
  }

  /** Sends the oldest unsent call, unless it has to wait for a session or for earlier results. */
  private boolean sendNext() {
    Call call = unsent.element();
    if (!sent.isEmpty() && sentBytes + bytes(call) > MAX_SENT_BYTES) {
      return false;
    }
    if (call.kind == Kind.IN_SESSION && call.session == NO_SESSION) {
      if (session == NO_SESSION) {
        if (!opening) {
          opening = true;
          send(
              new Call(
                  0,
                  Kind.OPEN_SESSION,
                  ByteString.EMPTY,
                  call.deadlineNanos,
                  new CompletableFuture<>()));
        }
        return false;
      }
      // Members forget the oldest result beyond this many.
      if (!unanswered.isEmpty()
          && lastSequence + 1 - unanswered.first() >= SessionMachine.MAX_CACHED_RESULTS) {
        return false;
      }
      call.session = session;
      call.sequence = ++lastSequence;
      unanswered.add(call.sequence);
    }
    send(unsent.remove());
    return true;
  }

  private void send(Call call) {
    if (sent.isEmpty()) {
      dueNanos = nowNanos() + setup.attemptNanos();
    }
    sent.add(call);
    sentBytes += bytes(call);
    connection.send(
        call.kind == Kind.CLOSE_SESSION
            ? setup.protocol().encodeClose(session).orElseThrow()
            : setup.protocol().encodeRequest(request(call)));
  }

  private static long bytes(Call call) {
    return (long) REQUEST_BYTES + call.body.size();
  }

  private ClientRequest request(Call call) {
    return switch (call.kind) {
      case CLOSE_SESSION -> throw new IllegalStateException("the protocol encodes a close itself");
      case QUERY -> new ClientRequest.Query(call.body);
      case OPEN_SESSION -> new ClientRequest.Command(new SessionCommand.Open());
      case WITHOUT_SESSION -> new ClientRequest.Command(new SessionCommand.Alone(call.body));
      case IN_SESSION ->
          new ClientRequest.Command(
              new SessionCommand.InSession(
                  call.session,
                  call.sequence,
                  call.session == session ? unanswered.first() : 1,
                  call.body));
    };
  }

  @Override
  public void connected(ClientConnection from) {
    advance();
  }

  @Override
  public void lost(ClientConnection from, Throwable cause) {
    String error = from.address() + ": " + ConnectionFailures.reason(cause);
    if (cause instanceof SSLException) {
      lastError = error;
      tlsFailed = true;
    }
    if (from.equals(connection)) {
      note(error);
      tryNext();
      advance();
    }
  }

  @Override
  public void responded(ClientConnection from, ClientResponse response) {
    if (!from.equals(connection) || sent.isEmpty()) {
      return;
    }
    Call call = sent.removeFirst();
    sentBytes -= bytes(call);
    opening &= call.kind != Kind.OPEN_SESSION;
    tlsFailed = false;
    dueNanos = nowNanos() + setup.attemptNanos();
    switch (response) {
      case ClientResponse.Answered(var answer) -> answered(call, answer);
      case ClientResponse.Invalid(var reason) -> invalid(call, reason);
      case ClientResponse.Unavailable(var reason) -> retry(call, reason);
      case ClientResponse.Unknown(var reason) -> {
        call.mayBeApplied = true;
        retry(call, reason);
      }
      case ClientResponse.Moved(var leader) -> redirect(call, leader);
    }
    advance();
  }

  private void answered(Call call, SessionAnswer answer) {
    switch (answer) {
      case SessionAnswer.Opened(var opened) -> {
        session = opened;
        lastSequence = 0;
      }
      case SessionAnswer.Done(var result) -> {
        release(call);
        call.result.complete(result);
      }
      case SessionAnswer.Malformed(var reason) -> invalid(call, reason);
      case SessionAnswer.Settled settled -> {
        call.mayBeApplied = true;
        giveUp(call, "the result is no longer known");
      }
      case SessionAnswer.Expired expired -> expired(call);
    }
  }

  /** Repeats a command in a new session, unless the old one may have applied it. */
  private void expired(Call call) {
    if (call.session == session) {
      session = NO_SESSION;
      unanswered.clear();
    }
    if (call.mayBeApplied) {
      giveUp(call, "the session has expired");
    } else {
      call.session = NO_SESSION;
      unsent.add(call);
    }
  }

  private void invalid(Call call, String reason) {
    // A session is opened for the oldest call, which would otherwise ask again until its timeout.
    Call failed = call.kind == Kind.OPEN_SESSION ? unsent.poll() : call;
    if (failed == null) {
      return;
    }
    if (failed.mayBeApplied && failed.kind != Kind.QUERY) {
      giveUp(failed, address + ": " + reason);
    } else {
      release(failed);
      failed.result.completeExceptionally(new RaftClientException.Invalid(address + ": " + reason));
    }
  }

  private void redirect(Call call, String leader) {
    retry(call, "the leader is at " + leader);
    try {
      var _ = setup.wiring().address().apply(leader);
      address = leader;
    } catch (IllegalArgumentException invalid) {
      note(invalid.getMessage());
    }
  }

  private void retry(Call call, String reason) {
    note(address + ": " + reason);
    requeue(call);
    tryNext();
  }

  private void tryNext() {
    disconnect();
    position = (position + 1) % setup.addresses().size();
    address = setup.addresses().get(position);
    dueNanos = nowNanos() + RETRY_PAUSE_NANOS;
  }

  private void disconnect() {
    for (Call call : sent) {
      call.mayBeApplied = true;
      requeue(call);
    }
    sent.clear();
    sentBytes = 0;
    opening = false;
    ClientConnection old = connection;
    connection = null;
    if (old != null) {
      old.close();
    }
  }

  private void requeue(Call call) {
    if (call.kind != Kind.OPEN_SESSION) {
      unsent.add(call);
    }
  }

  private void giveUp(Call call, String reason) {
    release(call);
    call.result.completeExceptionally(
        call.mayBeApplied && call.kind != Kind.QUERY
            ? new RaftClientException.OutcomeUnknown(reason)
            : new RaftClientException.Unavailable(reason));
  }

  private void release(Call call) {
    if (call.session == session) {
      unanswered.remove(call.sequence);
    }
  }

  /** Records an error, but prefers one of TLS: a rejected certificate often looks like a reset. */
  private void note(String error) {
    if (!tlsFailed) {
      lastError = error;
    }
  }

  private static long deadlineNanos(Queue<Call> calls) {
    return calls.isEmpty() ? Long.MAX_VALUE : calls.element().deadlineNanos;
  }

  private long nowNanos() {
    return setup.wiring().loop().ticker().nanoTime();
  }
}
