package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import org.junit.jupiter.api.Test;

class RaftServerOptionsTest {
  private static final Member SELF = new Member(new MemberId(1), "127.0.0.1:7101", "");

  @Test
  void builderRejectsAFrameSmallerThanAMessage() {
    var builder =
        RaftServerOptions.joiner(SELF, "tickets", new Storage.Memory()).maxFrameBytes(1024);

    assertThrows(IllegalArgumentException.class, builder::build);
  }
}
