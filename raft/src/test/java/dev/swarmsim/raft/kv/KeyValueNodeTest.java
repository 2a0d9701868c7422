package dev.swarmsim.raft.kv;

import static dev.swarmsim.raft.RealTime.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.client.RaftClient;
import dev.swarmsim.raft.client.RaftClientException;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes in this process, over real sockets. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class KeyValueNodeTest {

  private final SortedMap<String, KeyValueNode> nodes = new TreeMap<>();
  private KeyValueClient client;

  @BeforeEach
  void start() {
    start(RealTime::fixedLeader);
  }

  private void start(Function<MemberId, RaftConfig> config) {
    List<String> texts = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      texts.add(id + "=" + LoopbackPorts.freeAddress() + "/" + LoopbackPorts.freeAddress());
    }
    Configuration members = KeyValueMembers.parse(texts);
    for (Member member : members.voters()) {
      var options =
          RaftServerOptions.founder(member.id(), "kv", members, new Storage.Memory())
              .raft(config.apply(member.id()))
              .links(RealTime.LINKS);
      nodes.put(member.name(), KeyValueNode.start(options.build(), member.name()));
    }
    // Long attempts, because a membership change that is sent twice has an unknown outcome.
    client =
        new KeyValueClient(
            RaftClient.builder("", List.copyOf(nodes.keySet()))
                .protocol(new LineProtocol())
                .timeout(RealTime.TIMEOUT)
                .attemptTimeout(RealTime.TIMEOUT)
                .build());
  }

  @AfterEach
  void stop() {
    client.close();
    nodes.values().forEach(KeyValueNode::close);
    nodes.clear();
  }

  @Test
  void clientReadsWhatItWrote() {
    client.put("colour", "dark red");
    client.append("colour", "!");

    assertEquals(Optional.of("dark red!"), client.get("colour"));
    assertFalse(client.compareAndSet("colour", Optional.of("blue"), "green"));
    assertTrue(client.compareAndSet("colour", Optional.of("dark red!"), "green"));
    assertTrue(client.delete("colour"));
    assertFalse(client.delete("colour"));
    assertEquals(Optional.empty(), client.get("colour"));
  }

  @Test
  void clientFindsTheNextLeader() {
    stop();
    start(_ -> RaftConfig.local());
    client.put("a", "1");

    nodes.remove(leader()).close();
    client.append("a", "2");

    assertEquals(Optional.of("12"), client.get("a"));
  }

  @Test
  void repeatedLineIsAppliedOnce() throws IOException {
    client.put("a", "");
    try (var line = LineConnection.open(leader(), TIMEOUT_MILLIS)) {
      String session = line.request("open", TIMEOUT_MILLIS).replace("session ", "");
      String append = "in %s 1 1 append a x".formatted(session);

      assertEquals("ok", line.request(append, TIMEOUT_MILLIS));
      assertEquals("ok", line.request(append, TIMEOUT_MILLIS));
      assertEquals("value x", line.request("get a", TIMEOUT_MILLIS));
    }
  }

  @Test
  void followerServesReadsAndRedirectsWrites() throws IOException {
    client.put("a", "1");
    String leader = leader();
    String follower =
        nodes.keySet().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
    // The write needed only one follower. This client retries until ours knows the leader too.
    try (var reader = new KeyValueClient(List.of(follower), RealTime.TIMEOUT)) {
      assertEquals(Optional.of("1"), reader.get("a"));
    }
    try (var line = LineConnection.open(follower, TIMEOUT_MILLIS)) {
      assertEquals("value 1", line.request("get a", TIMEOUT_MILLIS));
      assertEquals("moved " + leader, line.request("put a 2", TIMEOUT_MILLIS));
    }
  }

  @Test
  void invalidRequestGetsAnErrorMessage() throws IOException {
    try (var line = LineConnection.open(nodes.firstKey(), TIMEOUT_MILLIS)) {
      assertTrue(
          line.request("fetch a", TIMEOUT_MILLIS).startsWith("error \"fetch\" with 1 arguments"));
      assertTrue(line.request("in 1 2", TIMEOUT_MILLIS).startsWith("error usage: in SESSION"));
      assertEquals(
          "error \"x\" is not a number", line.request("in x 1 1 delete a", TIMEOUT_MILLIS));
      assertTrue(line.request("in 1 1 2 delete a", TIMEOUT_MILLIS).startsWith("error 1 <= lowest"));
      assertTrue(line.request("status", TIMEOUT_MILLIS).startsWith("status "));
    }
  }

  @Test
  void overlongLineGetsAnErrorMessage() throws IOException {
    try (var line = LineConnection.open(nodes.firstKey(), TIMEOUT_MILLIS)) {
      String result = line.request("put a " + "x".repeat(2 << 20), TIMEOUT_MILLIS);

      assertEquals("error a line is longer than 1048576 bytes", result);
    }
  }

  @Test
  void lostMemberIsReplacedUnderAnotherId() {
    client.put("a", "1");
    String lost = nodes.keySet().stream().filter(node -> !node.equals(leader())).findAny().get();
    MemberId lostId = nodes.get(lost).status().id();
    nodes.remove(lost).close();
    String text = "4=%s/%s".formatted(LoopbackPorts.freeAddress(), LoopbackPorts.freeAddress());
    Member newcomer = KeyValueMembers.member(text);
    var settings =
        RaftServerOptions.joiner(newcomer, "kv", new Storage.Memory())
            .raft(RealTime.fixedLeader(newcomer.id()))
            .build();
    nodes.put(newcomer.name(), KeyValueNode.start(settings, newcomer.name()));

    client.removeMember(lostId.toString());
    client.addMember(text);

    try (var other = new KeyValueClient(List.of(newcomer.name()), RealTime.TIMEOUT)) {
      assertEquals(Optional.of("1"), other.get("a"));
    }
    var again =
        assertThrows(
            RaftClientException.Invalid.class, () -> client.removeMember(lostId.toString()));
    assertTrue(again.getMessage().contains("unknown or ineligible member"), again.getMessage());
  }

  @Test
  void readFailsWithoutAQuorum() {
    client.put("a", "1");
    String leader = leader();
    for (String node : List.copyOf(nodes.keySet())) {
      if (!node.equals(leader)) {
        nodes.remove(node).close();
      }
    }
    try (var hasty = new KeyValueClient(List.of(leader), Duration.ofMillis(300))) {
      assertThrows(RaftClientException.Unavailable.class, () -> hasty.get("a"));
    }
  }

  @Test
  void clientAddressInUseIsReported() {
    String taken = nodes.firstKey();
    var members = KeyValueMembers.parse(List.of("9=127.0.0.1:1/" + taken));
    var self = new Member(members.voters().getFirst().id(), LoopbackPorts.freeAddress(), taken);
    var settings = RaftServerOptions.joiner(self, "kv", new Storage.Memory()).build();

    var error =
        assertThrows(IllegalArgumentException.class, () -> KeyValueNode.start(settings, taken));

    assertTrue(error.getMessage().startsWith("cannot listen for clients on " + taken));
  }

  private String leader() {
    while (true) {
      for (String node : nodes.keySet()) {
        if (nodes.get(node).status().leads()) {
          return node;
        }
      }
      // Returns when the election has ended.
      var _ = client.get("a");
    }
  }
}
