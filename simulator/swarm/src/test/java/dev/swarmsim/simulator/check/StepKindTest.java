package dev.swarmsim.simulator.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepKindTest {
  private final DurableState initial =
      DurableState.founding(
          Configuration.of(
              Stream.of("m1", "m2", "m3")
                  .map(name -> new Member(History.id(name), name + ":2377", ""))
                  .toList()));
  private final RaftNode raft =
      new RaftNode(History.id("m1"), RaftConfig.docker(), initial, new SplittableRandom(1), 0);
  private final List<StepKind> notified = new ArrayList<>();
  private final Checks checks = oneCheckForEachKind();
  private long nowNanos;

  private record Reader(StepKind kind, List<StepKind> notified) implements StepCheck {
    @Override
    public String name() {
      return kind.name();
    }

    @Override
    public List<StepKind> readsSteps() {
      return List.of(kind);
    }

    @Override
    public void stepped(MemberStep step) {
      notified.add(kind);
    }
  }

  @Test
  void firstStepIsOfEveryKind() {
    assertEquals(List.of(StepKind.values()), step(new Input.Woken()));
  }

  @Test
  void followersStepsReachOnlyTheirReaders() {
    step(new Input.Woken());
    var append =
        new Message.AppendRequest(2, raft.log().last(), List.of(History.entry(2, 2, "a")), 1);

    assertEquals(
        List.of(StepKind.ANY, StepKind.ROLE, StepKind.SYNCED_WRITE),
        receive(new Message.Heartbeat(2, 1, 1)));
    assertEquals(List.of(StepKind.ANY), receive(new Message.Heartbeat(2, 1, 2)));
    assertEquals(List.of(StepKind.ANY, StepKind.ENTRIES, StepKind.SYNCED_WRITE), receive(append));
    assertEquals(List.of(StepKind.ANY, StepKind.PERSISTED), step(new Input.Persisted(2)));
    assertEquals(List.of(StepKind.ANY, StepKind.COMMIT), receive(new Message.Heartbeat(2, 2, 3)));
    assertEquals(
        List.of(StepKind.ANY, StepKind.VOTE_REQUEST),
        receive(new Message.VoteRequest(2, LogPosition.ORIGIN, false)));
  }

  @Test
  void leadersStepsReachOnlyTheirReaders() {
    step(new Input.Woken());
    nowNanos = raft.deadlineNanos();
    step(new Input.Woken());
    step(new Input.Persisted(1));

    assertEquals(
        List.of(
            StepKind.ANY,
            StepKind.BY_LEADER,
            StepKind.ROLE,
            StepKind.ENTRIES,
            StepKind.SYNCED_WRITE),
        receive(new Message.VoteReply(raft.term(), true)));
    assertEquals(
        List.of(
            StepKind.ANY,
            StepKind.BY_LEADER,
            StepKind.ENTRIES,
            StepKind.PROPOSAL,
            StepKind.SYNCED_WRITE),
        step(new Input.Propose(1, ByteString.EMPTY)));
  }

  private Checks oneCheckForEachKind() {
    List<Checks.Kind> kinds =
        Stream.of(StepKind.values())
            .map(kind -> new Checks.Kind(kind.name(), "", (_, _) -> new Reader(kind, notified)))
            .toList();
    var made = new Checks(kinds.stream().map(Checks.Kind::name).toList(), kinds, _ -> {});
    made.started(new MemberStart(0, "m1", raft.id(), History.GROUP, initial));
    return made;
  }

  private List<StepKind> receive(Message message) {
    return step(new Input.Received(History.id("m2"), message));
  }

  private List<StepKind> step(Input input) {
    notified.clear();
    checks.stepped(
        new MemberStep(nowNanos, "m1", History.GROUP, raft, input, raft.step(nowNanos, input)));
    return List.copyOf(notified);
  }
}
