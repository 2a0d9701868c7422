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
  private static final int LONGEST_ATTEMPT_MILLIS = 1000;
  private static final int PAUSE_MILLIS = 20;

  private final List<String> nodes;
  private final long timeoutNanos;
  private final SocketFactory sockets;
  private Optional<Line> line = Optional.empty();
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
      throw new IllegalArgumentException("name one node at least, as host:port");
    }
    this.nodes = List.copyOf(new ArrayList<>(nodes));
    this.timeoutNanos = timeout.toNanos();
    this.sockets = sockets;
    this.node = nodes.getFirst();
  }

  /** Returns the value of a key. The read sees every write that completed before this call. */
  public Optional<String> get(String key) {
    String answer = new Asking(false).until(Words.join(List.of("get", key)));
    return answer.equals("none") ? Optional.empty() : Optional.of(Words.split(answer).get(1));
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
    new Asking(true).until(Words.join(List.of("add", member)));
  }

  /** Removes a member permanently; its id must not be reused. */
  public void removeMember(String id) {
    new Asking(true).until(Words.join(List.of("remove", id)));
  }

  /** Returns the status line of one node, or empty if it does not respond. */
  public static Optional<String> status(String node, Duration timeout, SocketFactory sockets) {
    int timeoutMillis = Math.toIntExact(timeout.toMillis());
    try (var line = Line.open(node, timeoutMillis, sockets)) {
      return Optional.of(line.ask("status", timeoutMillis));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private String write(KeyValueCommand command) {
    if (session == 0) {
      openSession();
    }
    var asking = new Asking(true);
    String answer = asking.until(numbered(command));
    if (answer.equals("expired") || answer.equals("settled")) {
      session = 0;
      if (!asking.mayBeDone) {
        return write(command);
      }
      throw new OutcomeUnknownException("the session has ended; the write may be done or not");
    }
    return answer;
  }

  private void openSession() {
    session = Long.parseLong(Words.split(new Asking(false).until("open")).get(1));
    sequence = 0;
  }

  /** Assigns the next sequence number and releases the cached results of all earlier writes. */
  private String numbered(KeyValueCommand command) {
    sequence++;
    return "in %d %d %d %s".formatted(session, sequence, sequence, command.line());
  }

  @Override
  public void close() {
    hangUp();
  }

  private void hangUp() {
    line.ifPresent(Line::close);
    line = Optional.empty();
  }

  private void turnTo(String other) {
    if (!other.equals(node)) {
      hangUp();
      node = other;
    }
  }

  private void turnToNext() {
    hangUp();
    next = (next + 1) % nodes.size();
    node = nodes.get(next);
  }

  /** One request, retried until it gets a response or times out. */
  private final class Asking {
    private final boolean writes;
    private final long end = System.nanoTime() + timeoutNanos;
    private boolean mayBeDone;
    private boolean refused;
    private String latest = "nobody was asked";

    Asking(boolean writes) {
      this.writes = writes;
    }

    String until(String question) {
      while (true) {
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (leftMillis <= 0) {
          throw failed();
        }
        Optional<String> answer =
            once(question, (int) Math.min(leftMillis, LONGEST_ATTEMPT_MILLIS));
        if (answer.isPresent()) {
          return answer.get();
        }
      }
    }

    private Optional<String> once(String question, int timeoutMillis) {
      String answer;
      boolean sent = false;
      try {
        if (line.isEmpty()) {
          line = Optional.of(Line.open(node, timeoutMillis, sockets));
        }
        sent = true;
        answer = line.get().ask(question, timeoutMillis);
      } catch (IOException e) {
        mayBeDone |= sent;
        note(e);
        turnToNext();
        pause();
        return Optional.empty();
      }
      return understood(answer);
    }

    /** Records an error, preferring TLS errors: a rejected certificate often looks like a reset. */
    private void note(IOException lost) {
      if (lost instanceof SSLException failure) {
        refused = true;
        latest = node + ": " + TlsFailures.reason(failure);
      } else if (!refused) {
        latest = node + ": " + lost.getMessage();
      }
    }

    private Optional<String> understood(String answer) {
      String[] parts = answer.split(" ", 2);
      return switch (parts[0]) {
        case "moved" -> {
          latest = node + ": " + answer;
          turnTo(parts[1]);
          pause();
          yield Optional.empty();
        }
        case "unavailable", "unknown" -> {
          mayBeDone |= parts[0].equals("unknown");
          latest = node + ": " + answer;
          turnToNext();
          pause();
          yield Optional.empty();
        }
        case "error" -> throw new IllegalArgumentException(node + ": " + answer);
        default -> Optional.of(answer);
      };
    }

    private RuntimeException failed() {
      String why = "no answer in time; the latest: " + latest;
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
