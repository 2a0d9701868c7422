package dev.swarmsim.simulator.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Returns the status that the leader m1 stores for the node n1. */
class AgentsInSessionTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final History history = new History("agents-in-session");

  private void talk(long timeNanos, SwarmMessage.Builder message) {
    history.talks(new AgentTalk(timeNanos, "m1", History.GROUP, 1, "n1", message.build()));
  }

  private void asks(long timeNanos) {
    talk(
        timeNanos,
        SwarmMessage.newBuilder()
            .setSessionRequest(SwarmMessage.SessionRequest.newBuilder().setNodeId("n1")));
  }

  private void opens(long timeNanos, String session) {
    talk(
        timeNanos,
        SwarmMessage.newBuilder()
            .setSessionReply(SwarmMessage.SessionReply.newBuilder().setSessionId(session)));
  }

  private void replies(long timeNanos, String session) {
    talk(
        timeNanos,
        SwarmMessage.newBuilder()
            .setHeartbeatReply(
                SwarmMessage.HeartbeatReply.newBuilder()
                    .setSessionId(session)
                    .setPeriod(5 * SECOND)));
  }

  private void takenForDead(long timeNanos) {
    takenForDead(timeNanos, 1);
  }

  private void takenForDead(long timeNanos, long term) {
    Node.Builder node = Node.newBuilder().setId("n1");
    Node ready = in(node, NodeStatus.State.READY);
    Node down = in(node, NodeStatus.State.DOWN);
    var event = new StoreEvent<>(ObjectKind.NODE, Optional.of(ready), Optional.of(down));
    history.commits(new StoreCommit(timeNanos, "m1", 7, term, List.of(event), new Store()));
  }

  private static Node in(Node.Builder node, NodeStatus.State state) {
    return node.setStatus(NodeStatus.newBuilder().setState(state)).build();
  }

  @Test
  void nodeThatWasSilentForThreeHeartbeatsIsDead() {
    asks(0);
    opens(SECOND, "one");
    replies(5 * SECOND, "one");

    takenForDead(20 * SECOND);

    assertEquals(List.of(), history.violations());
  }

  @Test
  void nodeWithALaterHeartbeatIsNotDead() {
    asks(0);
    opens(SECOND, "one");
    replies(5 * SECOND, "one");

    takenForDead(10 * SECOND);

    assertEquals(
        List.of(
            "m1 marked node n1 down 5000 ms after its last message; the timeout is at least"
                + " 12150 ms (entry 7)"),
        history.violations());
  }

  @Test
  void lateSessionReplyCountsFromTheRequest() {
    asks(0);
    opens(12 * SECOND, "one");

    takenForDead(15 * SECOND);

    assertEquals(List.of(), history.violations());
  }

  @Test
  void onlyTheLatestSessionIsValid() {
    asks(0);
    opens(SECOND, "one");
    asks(6 * SECOND);
    opens(7 * SECOND, "two");

    replies(8 * SECOND, "one");

    assertEquals(
        List.of(
            "m1 accepted a heartbeat from node n1 in session one; the latest session of that node"
                + " is two"),
        history.violations());
  }

  @Test
  void rejectingAStaleSessionIsCorrect() {
    asks(0);
    opens(SECOND, "one");

    talk(
        2 * SECOND,
        SwarmMessage.newBuilder()
            .setHeartbeatReply(
                SwarmMessage.HeartbeatReply.newBuilder()
                    .setSessionId("none")
                    .setError(ControlError.newBuilder().setMessage("session invalid"))));

    assertEquals(List.of(), history.violations());
  }

  @Test
  void sessionOfAnotherLeaderTermIsInvalid() {
    asks(0);
    opens(SECOND, "one");

    history.talks(
        new AgentTalk(
            2 * SECOND,
            "m1",
            History.GROUP,
            2,
            "n1",
            SwarmMessage.newBuilder()
                .setHeartbeatReply(SwarmMessage.HeartbeatReply.newBuilder().setSessionId("one"))
                .build()));

    assertEquals(
        List.of(
            "m1 accepted a heartbeat from node n1 in session one; it never opened a session for"
                + " that node"),
        history.violations());
  }

  @Test
  void heartbeatsToAFormerLeaderDoNotBindTheNext() {
    asks(0);
    opens(SECOND, "one");
    replies(29 * SECOND, "one");

    takenForDead(30 * SECOND, 2);

    assertEquals(List.of(), history.violations());
  }

  @Test
  void agentThatRegisteredTwiceUsesItsSecondSession() {
    asks(SECOND);
    asks(2 * SECOND);
    opens(3 * SECOND, "first");
    opens(3 * SECOND, "second");
    replies(4 * SECOND, "second");

    assertEquals(List.of(), history.violations());
  }
}
