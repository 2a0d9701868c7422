package dev.swarmsim.raft.kv;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.client.RaftClient;
import dev.swarmsim.raft.client.RaftClientException;
import dev.swarmsim.raft.transport.TlsFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.SocketFactory;

/**
 * Blocking client of the key-value store: a {@link RaftClient} with the store's commands. A retried
 * write is applied once. Failures are {@link RaftClientException}s.
 */
public final class KeyValueClient implements AutoCloseable {
  private final RaftClient client;

  /**
   * Creates a client, which connects on first use.
   *
   * @param nodes client addresses of one or more members, as {@code host:port}
   * @param timeout time limit per call
   */
  public KeyValueClient(List<String> nodes, Duration timeout) {
    this(nodes, timeout, Optional.empty());
  }

  /** Creates a client that may use TLS. */
  public KeyValueClient(List<String> nodes, Duration timeout, Optional<TlsFiles> tls) {
    // Lines do not name a cluster.
    var builder = RaftClient.builder("", nodes).timeout(timeout).protocol(new LineProtocol());
    client = tls.map(builder::tls).orElse(builder).build();
  }

  /** Wraps a client that uses {@link LineProtocol}. */
  KeyValueClient(RaftClient client) {
    this.client = client;
  }

  /** Returns the value of a key. The read sees every write that completed before this call. */
  public Optional<String> get(String key) {
    return LineCodec.split(await(client.query(line("get", key)))).stream().skip(1).findFirst();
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
    return write(new KeyValueCommand.Delete(key));
  }

  /**
   * Sets a key if it has the expected value, and returns whether it was set.
   *
   * @param expected empty if the key must not exist
   */
  public boolean compareAndSet(String key, Optional<String> expected, String value) {
    return write(new KeyValueCommand.CompareAndSet(key, expected, value));
  }

  /**
   * Adds a member that is waiting to join the group.
   *
   * @param member {@code ID=HOST:PORT/HOST:PORT}: the peer address, then the client address
   */
  public void addMember(String member) {
    await(client.submitWithoutSession(line("add", member)));
  }

  /** Removes a member permanently; its id must not be reused. */
  public void removeMember(String id) {
    await(client.submitWithoutSession(line("remove", id)));
  }

  /** Returns the status line of one node, or empty if it does not respond to the first attempt. */
  public static Optional<String> status(String node, Duration timeout, SocketFactory sockets) {
    int timeoutMillis = Math.toIntExact(timeout.toMillis());
    try (var line = LineConnection.open(node, timeoutMillis, sockets)) {
      return Optional.of(line.request("status", timeoutMillis));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    client.close();
  }

  private boolean write(KeyValueCommand command) {
    return await(client.submit(ByteString.copyFromUtf8(command.line()))).equals("ok");
  }

  private static ByteString line(String verb, String argument) {
    return ByteString.copyFromUtf8(LineCodec.join(List.of(verb, argument)));
  }

  private static String await(CompletableFuture<ByteString> result) {
    try {
      return result.join().toStringUtf8();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RaftClientException failure ? failure : e;
    }
  }
}
