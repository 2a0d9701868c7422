package dev.swarmsim.raft.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.StateMachine;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The end of sessions, and the limit of cached results. */
class SessionUpkeepTest {
  private static final int RESULT_BYTES = 1000;
  private static final long LIMIT = 10_000;

  private final SessionMachine machine = new SessionMachine(new Counting());
  private long index;
  private int applied;

  @Test
  void closedSessionKeepsNothingAndRejectsALateRetry() {
    long session = open();
    submit(session, 1);

    machine.apply(++index, new SessionUpkeep(LIMIT, session).encode());

    assertEquals(0, machine.openSessions());
    assertEquals(0, machine.cachedResultBytes());
    assertEquals(new SessionAnswer.Expired(session), submit(session, 1));
    assertEquals(1, applied);
  }

  @Test
  void limitBeginsAtItsEntryAndSurvivesASnapshot() {
    long session = open();
    LongStream.rangeClosed(1, 30).forEach(sequence -> submit(session, sequence));
    assertInstanceOf(SessionAnswer.Done.class, submit(session, 1));

    machine.apply(++index, machine.hosted().upkeep(LIMIT).orElseThrow());
    ByteString snapshot = machine.snapshot();
    machine.restore(new SessionMachine(new Counting()).snapshot());
    machine.restore(snapshot);
    LongStream.rangeClosed(31, 60).forEach(sequence -> submit(session, sequence));

    assertTrue(machine.cachedResultBytes() <= LIMIT);
    assertEquals(new SessionAnswer.Settled(1), submit(session, 1));
    assertInstanceOf(SessionAnswer.Done.class, submit(session, 60));
    assertEquals(60, applied);
  }

  @Test
  void droppedResultDoesNotRejectAnEarlierCommandThatIsLate() {
    machine.apply(++index, new SessionUpkeep(LIMIT, 0).encode());
    long session = open();
    LongStream.rangeClosed(2, 30).forEach(sequence -> submit(session, sequence));

    assertInstanceOf(SessionAnswer.Done.class, submit(session, 1));
  }

  @Test
  void commandsOfAbandonedSessionsAreForgottenAndNotAppliedAgain() {
    long limit = 1 << 20;
    machine.apply(++index, new SessionUpkeep(limit, 0).encode());
    long first = index + 1;
    for (int client = 0; client < 200; client++) {
      long session = open();
      LongStream.rangeClosed(1, 100).forEach(sequence -> submit(session, sequence));
    }

    assertTrue(machine.cachedResultBytes() <= limit);
    assertEquals(new SessionAnswer.Settled(100), submit(first, 100));
    assertEquals(20_000, applied);
  }

  @Test
  void clientCannotSendUpkeep() {
    assertThrows(
        IllegalArgumentException.class,
        () -> SessionCommand.decode(new SessionUpkeep(1, 0).encode()));
  }

  private long open() {
    machine.apply(++index, new SessionCommand.Open().encode());
    return index;
  }

  private SessionAnswer submit(long session, long sequence) {
    var command = new SessionCommand.InSession(session, sequence, 1, ByteString.EMPTY);
    return SessionAnswer.decode(machine.apply(++index, command.encode()));
  }

  private final class Counting implements StateMachine {
    @Override
    public ByteString apply(long at, ByteString command) {
      applied++;
      return ByteString.copyFrom(new byte[RESULT_BYTES]);
    }

    @Override
    public ByteString snapshot() {
      return ByteString.EMPTY;
    }

    @Override
    public void restore(ByteString snapshot) {
      // The test counts across restores.
    }
  }
}
