package dev.swarmsim.simulator.machine.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RaftTraceTest {
  /** The words are data in stored traces. If this fails, change the program back, not the test. */
  @Test
  void inputsOfRaftHaveFixedWords() {
    var member = new MemberId(1);
    Stream<Input> inputs =
        Stream.of(
            new Input.Woken(),
            new Input.Received(member, null),
            new Input.Persisted(1),
            new Input.Propose(1, ByteString.EMPTY),
            new Input.Read(1),
            new Input.Change(1, null),
            new Input.TransferLeadership(1, member),
            new Input.ForgetLeader(),
            new Input.SnapshotTaken(1, ByteString.EMPTY),
            new Input.Unreachable(member));

    assertEquals(
        List.of(
            "Woken",
            "Received",
            "Persisted",
            "Propose",
            "Read",
            "Change",
            "TransferLeadership",
            "ForgetLeader",
            "SnapshotTaken",
            "Unreachable"),
        inputs.map(RaftTrace::of).toList());
  }
}
