package dev.swarmsim.raft.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.wire.WireEntry;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("deprecation") // The class is released, so it must keep working.
class EntryBytesTest {
  @Test
  void writtenEntryHasTheStatedSizeAndParses() throws IOException {
    var entry = new Entry(300, 7, new Entry.Command(ByteString.copyFromUtf8("set x")));
    byte[] bytes = new byte[EntryBytes.size(entry)];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);

    EntryBytes.write(entry, out);

    assertEquals(0, out.spaceLeft());
    assertEquals(entry, WireTypes.fromWire(WireEntry.parseFrom(bytes)));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 300, Long.MAX_VALUE})
  void numberIsWrittenAsByTheGeneratedClass(long index) throws IOException {
    byte[] bytes = new byte[EntryBytes.sizeOfNumber(WireEntry.INDEX_FIELD_NUMBER, index)];

    EntryBytes.writeNumber(
        WireEntry.INDEX_FIELD_NUMBER, index, CodedOutputStream.newInstance(bytes));

    assertArrayEquals(WireEntry.newBuilder().setIndex(index).build().toByteArray(), bytes);
  }
}
