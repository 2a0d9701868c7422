package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.StateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Bugs in a user's state machine are found, named and shrunk, and the printed seed finds them
 * again.
 */
class PlantedMachineBugTest {
  @Test
  void machineThatReadsTheClockIsFound() {
    class Stamped extends Sum {
      @Override
      public ByteString apply(long index, ByteString command) {
        return super.apply(index, command).concat(text(" at " + System.currentTimeMillis()));
      }
    }

    assertFound("deterministic", "to 1 call and 0 faults", SimulatedGroup.of(5, Stamped::new));
  }

  @Test
  void snapshotThatOmitsAFieldIsFound() {
    class Forgetful extends Sum {
      @Override
      public ByteString snapshot() {
        return text(sum + " 0");
      }
    }

    assertFound(
        "snapshot-restores", "to 2 calls and 0 faults", SimulatedGroup.of(5, Forgetful::new));
  }

  @Test
  void retryWithoutASessionIsFound() {
    assertFound("applied-once", "and 1 fault:", SimulatedGroup.of(5, Sum::new).withoutSessions());
  }

  @Test
  void restoreThatKeepsTheOldStateIsFound() {
    class Merging extends Sum {
      @Override
      public void restore(ByteString snapshot) {
        long before = count;
        super.restore(snapshot);
        count += before;
      }
    }

    assertFound(
        "snapshot-restores", "keep a part of the old state", SimulatedGroup.of(3, Merging::new));
  }

  @Test
  void captureThatSharesTheStateIsFound() {
    class Sharing extends Journal {
      Sharing() {
        super(new ArrayList<>());
      }

      @Override
      public SnapshotWriter captureSnapshot() {
        return out -> super.captureSnapshot().writeTo(out);
      }
    }

    assertFound(
        "snapshot-restores", "share a mutable structure", SimulatedGroup.of(3, Sharing::new));
  }

  @Test
  void storedIndexThatIsTooLowIsFound() {
    class Lagging extends Journal {
      Lagging(List<String> storage) {
        super(storage);
      }

      @Override
      public long appliedIndex() {
        return Math.max(0, super.appliedIndex() - 1);
      }
    }

    assertFound(
        "replicas-agree",
        "to 1 call and 0 faults",
        SimulatedGroup.ofStored(3, ArrayList<String>::new, Lagging::new));
  }

  @Test
  void storedIndexThatIsTooHighLosesAnAcknowledgedCommand() {
    class Hasty extends Journal {
      Hasty(List<String> storage) {
        super(storage);
      }

      @Override
      public long appliedIndex() {
        long index = super.appliedIndex();
        lines.clear();
        return index;
      }
    }

    assertFound(
        "acknowledged-survives",
        "after a power cut",
        SimulatedGroup.ofStored(3, ArrayList<String>::new, Hasty::new)
            .commands(List.of(Sum.text(1))));
  }

  @Test
  void staleQueryBreaksLinearizability() {
    class Cached extends Sum {
      long previous;

      @Override
      public ByteString apply(long index, ByteString command) {
        previous = sum;
        return super.apply(index, command);
      }
    }

    assertFound(
        "linearizable",
        "to 2 calls and 0 faults",
        SimulatedGroup.of(3, Cached::new)
            .model(new SumModel())
            .queries(_ -> SumModel.READ, (machine, _) -> Sum.text(machine.previous)));
  }

  @Test
  void exceptionOfACommandIsFoundWithItsCause() {
    var group =
        SimulatedGroup.of(3, Sum::new)
            .commands(random -> Sum.text(random.nextInt(20) == 0 ? "one" : "1"));

    GroupFailure failure = assertFound("no-exception", "submits \"one\"", group);

    assertInstanceOf(NumberFormatException.class, failure.getCause());
  }

  @Test
  void objectsSharedBetweenMachinesAreNamed() {
    var pool = new HashMap<String, long[]>();
    class Pooled implements StateMachine {
      long[] count = new long[1];

      @Override
      public ByteString apply(long index, ByteString command) {
        return Sum.text(++count[0]);
      }

      @Override
      public ByteString snapshot() {
        return Sum.text(count[0]);
      }

      @Override
      public void restore(ByteString snapshot) {
        count =
            pool.computeIfAbsent(
                snapshot.toStringUtf8(), text -> new long[] {Long.parseLong(text)});
      }
    }

    assertFound("snapshot-restores", "Do they share objects", SimulatedGroup.of(3, Pooled::new));
  }

  @Test
  void resultInAReusedBufferIsNamedAndQuotedAsReturned() {
    class Reusing extends Sum {
      final byte[] buffer = new byte[1];

      @Override
      public ByteString apply(long index, ByteString command) {
        buffer[0] = (byte) ('a' + count++ % 26);
        return UnsafeByteOperations.unsafeWrap(buffer);
      }
    }

    assertFound(
        "deterministic",
        "returned \"a\", and a later command changed those bytes",
        SimulatedGroup.of(3, Reusing::new));
  }

  @Test
  void queryThatChangesTheStateIsNamed() {
    assertFound(
        "replicas-agree",
        "the query \"peek\" changed the state",
        SimulatedGroup.of(3, Sum::new)
            .queries(_ -> Sum.text("peek"), (machine, _) -> Sum.text(machine.count++)));
  }

  @Test
  void queryThatChangesAFieldOutsideTheSnapshotIsSuspected() {
    class Peeked extends Sum {
      long peeks;

      @Override
      public ByteString apply(long index, ByteString command) {
        return super.apply(index, command).concat(text(" " + peeks));
      }
    }

    assertFound(
        "replicas-agree",
        "Does a query change a field",
        SimulatedGroup.of(3, Peeked::new)
            .queries(_ -> Sum.text("peek"), (machine, _) -> Sum.text(machine.peeks++)));
  }

  private static GroupFailure assertFound(String check, String text, SimulatedGroup<?> group) {
    GroupFailure failure = assertThrows(GroupFailure.class, group::check);

    assertEquals(check, failure.check(), failure.getMessage());
    assertTrue(failure.getMessage().contains(text), failure.getMessage());
    assertTrue(failure.getMessage().endsWith(".seed(%dL).".formatted(failure.seed())));
    assertEquals(
        check, assertThrows(GroupFailure.class, group.seed(failure.seed())::check).check());

    return failure;
  }
}
