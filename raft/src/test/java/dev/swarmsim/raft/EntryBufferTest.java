package dev.swarmsim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryBufferTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void sizeOfARangeIsTheSumOfItsCommandsAfterAnyChange(long seed) {
    var random = new SplittableRandom(seed);
    var buffer = new EntryBuffer(1);
    for (int round = 0; round < 500; round++) {
      for (int left = random.nextInt(1, 200); left > 0; left--) {
        var command = new Entry.Command(ByteString.copyFrom(new byte[random.nextInt(50)]));
        buffer.append(new Entry(buffer.lastIndex() + 1, 1, command));
      }
      long from = random.nextLong(buffer.firstIndex(), buffer.lastIndex() + 1);
      long to = random.nextLong(from - 1, buffer.lastIndex() + 1);

      assertEquals(
          buffer.slice(from, to).stream().mapToLong(RaftLog::bytes).sum(),
          buffer.commandBytes(from, to));

      switch (random.nextInt(5)) {
        case 0 -> buffer.restartAt(from);
        case 1 -> buffer.truncateFrom(from);
        default -> buffer.dropThrough(from);
      }
    }
  }
}
