package dev.swarmsim.raft.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LocalGroup;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client over real sockets. Its retries under faults are tested in the Raft testkit. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class RaftClientTest {
  private final List<KeyValueMachine> stores = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();
  private final List<RaftService> services = new ArrayList<>();
  private LocalGroup group;

  @AfterEach
  void close() {
    services.forEach(RaftService::close);
    group.close();
  }

  @Test
  void clientFindsTheLeaderAmongItsAddresses() throws Exception {
    start(3, 10);
    try (var client = client("local")) {
      assertEquals("ok", client.submit(text("append a 1")).get().toStringUtf8());
      group.awaitLeader(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS).close();
      client.submit(text("append a 2")).get();

      assertEquals("value 12", client.query(text("get a")).get().toStringUtf8());
    }
  }

  @Test
  void commandMovesToANewSessionWhenItsOwnWasEvicted() throws Exception {
    start(1, 1);
    try (var first = client("local");
        var second = client("local")) {
      first.submit(text("append a 1")).get();
      second.submit(text("append a 2")).get();
      first.submit(text("append a 3")).get();

      assertEquals("value 123", first.query(text("get a")).get().toStringUtf8());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {RaftNode.MAX_COMMAND_BYTES, 3 << 20})
  void oversizedCommandIsInvalidAndLaterOnesSucceed(int bytes) throws Exception {
    start(1, 10);
    try (var client = client("local")) {
      assertInstanceOf(
          RaftClientException.Invalid.class,
          cause(client.submit(ByteString.copyFrom(new byte[bytes]))));
      assertEquals("ok", client.submit(text("put a 1")).get().toStringUtf8());
    }
  }

  @Test
  void clientOfAnotherClusterIsRejected() throws Exception {
    start(1, 10);
    try (var client = client("other")) {
      String error = cause(client.submit(text("put a 1"))).getMessage();

      assertTrue(error.endsWith("belongs to cluster \"local\", the client to \"other\""), error);
    }
  }

  @Test
  void queryThatThrowsIsReportedToItsClient() throws Exception {
    start(1, 10);
    try (var client = client("local")) {
      var error =
          assertInstanceOf(RaftClientException.Invalid.class, cause(client.query(text("get %z"))));

      assertTrue(error.getMessage().contains("invalid escape"), error.getMessage());
    }
  }

  @Test
  void closeEndsUnfinishedAndLaterCalls() throws Exception {
    start(1, 10);
    services.getFirst().close();
    RaftClient client = client("local");
    var unfinished = client.submit(text("put a 1"));

    client.close();

    assertInstanceOf(RaftClientException.Unavailable.class, cause(unfinished));
    assertInstanceOf(RaftClientException.Unavailable.class, cause(client.query(text("get a"))));
  }

  @Test
  void serviceNeedsSessions() {
    group = LocalGroup.start(1, Optional.empty(), KeyValueMachine::new);

    assertThrows(
        IllegalArgumentException.class,
        () -> RaftService.open(group.members().getFirst(), LoopbackPorts.freeAddress()));
  }

  private void start(int size, int maxSessions) {
    group =
        LocalGroup.start(
            size,
            Optional.empty(),
            () -> {
              stores.add(new KeyValueMachine());
              return new SessionMachine(stores.getLast(), maxSessions);
            });
    for (int i = 0; i < size; i++) {
      addresses.add(LoopbackPorts.freeAddress());
      services.add(
          RaftService.open(group.members().get(i), addresses.getLast(), stores.get(i)::query));
    }
  }

  /** Its attempts are long, so that a busy machine causes no retry. */
  private RaftClient client(String cluster) {
    return RaftClient.builder(cluster, addresses)
        .timeout(RealTime.TIMEOUT)
        .attemptTimeout(RealTime.TIMEOUT)
        .build();
  }

  private static Throwable cause(CompletableFuture<?> result) {
    return assertThrows(ExecutionException.class, result::get).getCause();
  }

  private static ByteString text(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
