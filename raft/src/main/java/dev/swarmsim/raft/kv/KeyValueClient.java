package dev.swarmsim.raft.kv;

import dev.swarmsim.raft.transport.TlsFailures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/**
 * Client of the key-value store that finds the leader and retries on failover. A retried write is
 * applied once, because it keeps its sequence number in the client session.
 *
 * <p>Blocking and not thread-safe. On timeout, methods throw {@link UnavailableException} if the
 * request had no effect, or {@link OutcomeUnknownException} if a write may have been applied. An
 * invalid request, such as an oversized value, causes an {@link IllegalArgumentException}.
 */
public final class KeyValueClient implements AutoCloseable {
  private static final int MAX_ATTEMPT_MILLIS = 1000;
  private static final int PAUSE_MILLIS = 20;

  private final List<String> nodes;
  private final long timeoutNanos;
  private final SocketFactory sockets;
  private Optional<LineConnection> line = Optional.empty();
  private String node;
  private int next;
  private long session;
  private long sequence;

  /**
   * Creates a client, which connects on first use.
   *
   * @param nodes client addresses of one or more members, as {@code host:port}
   * @param timeout time limit per call, at least 1 ms
   */
  public KeyValueClient(List<String> nodes, Duration timeout) {
    this(nodes, timeout, SocketFactory.getDefault());
  }

  /**
   * Creates a client with a custom socket factory.
   *
   * @param sockets makes unconnected sockets, e.g. those of {@link
   *     dev.swarmsim.raft.transport.TlsFiles#sockets}
   */
  public KeyValueClient(List<String> nodes, Duration timeout, SocketFactory sockets) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("specify at least one node as host:port");
    }
    this.nodes = List.copyOf(new ArrayList<>(nodes));
    this.timeoutNanos = timeout.toNanos();
    this.sockets = sockets;
    this.node = nodes.getFirst();
  }

  /** Returns the value of a key. The read sees every write that completed before this call. */
  public Optional<String> get(String key) {
    String response = new RetriedRequest(false).send(LineCodec.join(List.of("get", key)));
    return response.equals("none")
        ? Optional.empty()
        : Optional.of(LineCodec.split(response).get(1));
  }

  /** Sets the value of a key. */
  public void put(String key, String value) {
    write(new KeyValueCommand.Put(key, value));
  }

  /** Appends to the value of a key. */
  public void append(String key, String value) {
    write(new KeyValueCommand.Append(key, value));
  }

  /** Deletes a key and returns whether it existed. */
  public boolean delete(String key) {
    return write(new KeyValueCommand.Delete(key)).equals("ok");
  }

  /**
   * Sets a key if it has the expected value, and returns whether it was set.
   *
   * @param expected empty if the key must not exist
   */
  public boolean compareAndSet(String key, Optional<String> expected, String value) {
    return write(new KeyValueCommand.CompareAndSet(key, expected, value)).equals("ok");
  }

  /**
   * Adds a member that is waiting to join the group.
   *
   * @param member {@code ID=HOST:PORT/HOST:PORT}: the peer address, then the client address
   */
  public void addMember(String member) {
    new RetriedRequest(true).send(LineCodec.join(List.of("add", member)));
  }

  /** Removes a member permanently; its id must not be reused. */
  public void removeMember(String id) {
    new RetriedRequest(true).send(LineCodec.join(List.of("remove", id)));
  }

  /** Returns the status line of one node, or empty if it does not respond. */
  public static Optional<String> status(String node, Duration timeout, SocketFactory sockets) {
    int timeoutMillis = Math.toIntExact(timeout.toMillis());
    try (var line = LineConnection.open(node, timeoutMillis, sockets)) {
      return Optional.of(line.request("status", timeoutMillis));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private String write(KeyValueCommand command) {
    if (session == 0) {
      openSession();
    }
    var request = new RetriedRequest(true);
    String response = request.send(numbered(command));
    if (response.equals("expired") || response.equals("settled")) {
      session = 0;
      if (!request.mayBeDone) {
        return write(command);
      }
      throw new OutcomeUnknownException(
          "the session has expired; the write may or may not have been applied");
    }
    return response;
  }

  private void openSession() {
    session = Long.parseLong(LineCodec.split(new RetriedRequest(false).send("open")).get(1));
    sequence = 0;
  }

  /** Assigns the next sequence number and releases the cached results of all earlier writes. */
  private String numbered(KeyValueCommand command) {
    sequence++;
    return "in %d %d %d %s".formatted(session, sequence, sequence, command.line());
  }

  @Override
  public void close() {
    disconnect();
  }

  private void disconnect() {
    line.ifPresent(LineConnection::close);
    line = Optional.empty();
  }

  private void switchTo(String other) {
    if (!other.equals(node)) {
      disconnect();
      node = other;
    }
  }

  private void switchToNext() {
    disconnect();
    next = (next + 1) % nodes.size();
    node = nodes.get(next);
  }

  /** One request, retried until it gets a response or times out. */
  private final class RetriedRequest {
    private final boolean writes;
    private final long end = System.nanoTime() + timeoutNanos;
    private boolean mayBeDone;
    private boolean tlsFailed;
    private String lastError = "no request was sent";

    RetriedRequest(boolean writes) {
      this.writes = writes;
    }

    String send(String request) {
      while (true) {
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (leftMillis <= 0) {
          throw failed();
        }
        Optional<String> response =
            attempt(request, (int) Math.min(leftMillis, MAX_ATTEMPT_MILLIS));
        if (response.isPresent()) {
          return response.get();
        }
      }
    }

    private Optional<String> attempt(String request, int timeoutMillis) {
      String response;
      boolean sent = false;
      try {
        if (line.isEmpty()) {
          line = Optional.of(LineConnection.open(node, timeoutMillis, sockets));
        }
        sent = true;
        response = line.get().request(request, timeoutMillis);
      } catch (IOException e) {
        mayBeDone |= sent;
        note(e);
        switchToNext();
        pause();
        return Optional.empty();
      }
      return interpret(response);
    }

    /** Records an error, preferring TLS errors: a rejected certificate often looks like a reset. */
    private void note(IOException lost) {
      if (lost instanceof SSLException failure) {
        tlsFailed = true;
        lastError = node + ": " + TlsFailures.reason(failure);
      } else if (!tlsFailed) {
        lastError = node + ": " + lost.getMessage();
      }
    }

    private Optional<String> interpret(String response) {
      String[] parts = response.split(" ", 2);
      return switch (parts[0]) {
        case "moved" -> {
          lastError = node + ": " + response;
          switchTo(parts[1]);
          pause();
          yield Optional.empty();
        }
        case "unavailable", "unknown" -> {
          mayBeDone |= parts[0].equals("unknown");
          lastError = node + ": " + response;
          switchToNext();
          pause();
          yield Optional.empty();
        }
        case "error" -> throw new IllegalArgumentException(node + ": " + response);
        default -> Optional.of(response);
      };
    }

    private RuntimeException failed() {
      String why = "request timed out; last error: " + lastError;
      return writes && mayBeDone ? new OutcomeUnknownException(why) : new UnavailableException(why);
    }

    private void pause() {
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw failed();
      }
    }
  }
}
