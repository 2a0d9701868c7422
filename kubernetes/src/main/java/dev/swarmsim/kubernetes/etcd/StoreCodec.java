package dev.swarmsim.kubernetes.etcd;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The binary form of transactions and snapshots, for Raft's log on a simulated disk. No real file
 * has it.
 *
 * <p>A transaction leaves out the parts that it shares with the values that it replaces. It applies
 * only to a store that has exactly those.
 */
public final class StoreCodec {
  private static final int NULL = 0;
  private static final int FALSE = 1;
  private static final int TRUE = 2;
  private static final int NUMBER = 3;
  private static final int TEXT = 4;
  private static final int LIST = 5;
  private static final int TREE = 6;
  private static final int DECIMAL = 7;
  private static final int JSON_NULL = 8;
  private static final int UNCHANGED = 9;

  /** The schema's field names. Each is written as a tag from {@link #FIRST_WORD} on. */
  private static final List<String> WORDS =
      SchemaTable.types().stream()
          .flatMap(type -> type.fields().stream())
          .map(SchemaField::name)
          .distinct()
          .toList();

  private static final Map<String, Integer> TAGS = new LinkedHashMap<>();
  private static final int FIRST_WORD = 10;

  static {
    WORDS.forEach(word -> TAGS.put(word, FIRST_WORD + TAGS.size()));
  }

  private byte[] bytes;
  private int at;

  private StoreCodec(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Encodes a transaction for a store that may be behind, or ahead of, the one that applies it. */
  public static byte[] encode(StoreTransaction transaction, RevisionStore store) {
    var codec = new StoreCodec(new byte[512]);
    codec.write(transaction.id(), null);
    codec.writeNumber(transaction.compactTo());
    codec.writeNumber(transaction.puts().size());
    for (StoreTransaction.Put put : transaction.puts()) {
      codec.write(put.key(), null);
      codec.writeNumber(put.expected());
      codec.write(put.value(), store.valueAt(put.key(), put.expected()));
    }
    if (transaction.purpose() != StoreTransaction.Purpose.REQUEST) {
      codec.write(transaction.purpose().name(), null);
    }
    return Arrays.copyOf(codec.bytes, codec.at);
  }

  public static byte[] encode(RevisionStore store) {
    return encodeValue(
        List.of(
            store.revision(),
            store.entries().stream()
                .map(entry -> List.of(entry.key(), entry.revision(), entry.value()))
                .toList(),
            store.space().obsolete(),
            store.isAlarmed()));
  }

  static byte[] encode(Tree tree) {
    return encodeValue(tree);
  }

  static Tree tree(byte[] bytes) {
    return (Tree) new StoreCodec(bytes).read(null);
  }

  /** Returns whether a tree begins with this byte. A transaction begins with a text. */
  static boolean isTree(byte first) {
    return first == TREE;
  }

  private static byte[] encodeValue(Object value) {
    var codec = new StoreCodec(new byte[1024]);
    codec.write(value, null);
    return Arrays.copyOf(codec.bytes, codec.at);
  }

  /**
   * Decodes a transaction for the store that applies it next. If it conflicts, its values lack
   * parts.
   */
  public static StoreTransaction transaction(byte[] bytes, RevisionStore store) {
    var codec = new StoreCodec(bytes);
    String id = (String) codec.read(null);
    long compactTo = codec.readNumber();
    var puts = new ArrayList<StoreTransaction.Put>();
    for (long left = codec.readNumber(); left > 0; left--) {
      String key = (String) codec.read(null);
      long expected = codec.readNumber();
      puts.add(
          new StoreTransaction.Put(key, expected, (Tree) codec.read(store.valueAt(key, expected))));
    }
    String purpose = codec.at < bytes.length ? (String) codec.read(null) : "REQUEST";
    return new StoreTransaction(id, puts, compactTo, StoreTransaction.Purpose.valueOf(purpose));
  }

  /** Decodes a snapshot. One from before the quota has neither sizes nor an alarm. */
  public static RevisionStore store(byte[] bytes) {
    List<?> parts = (List<?>) new StoreCodec(bytes).read(null);
    boolean hasSpace = parts.size() > 2;
    return new RevisionStore(
        (Long) parts.get(0),
        rows(parts.get(1)).toList(),
        hasSpace ? ((List<?>) parts.get(2)).stream().map(Long.class::cast).toList() : List.of(),
        hasSpace && (Boolean) parts.get(3));
  }

  private static Stream<StoreChange> rows(Object rows) {
    return ((List<?>) rows)
        .stream()
            .map(row -> (List<?>) row)
            .map(row -> new StoreChange((String) row.get(0), (Long) row.get(1), (Tree) row.get(2)));
  }

  private void write(Object value, Object old) {
    if (old != null && Tree.same(value, old)) {
      writeNumber(UNCHANGED);
      return;
    }
    switch (value) {
      case null -> writeNumber(NULL);
      case String text -> writeText(TEXT, text);
      case Tree tree -> {
        writeNumber(TREE);
        writeNumber(tree.size());
        tree.forEach((key, field) ->
            writeField(key, field, old instanceof Tree before ? before.get(key) : null));
      }
      case Long number -> {
        writeNumber(NUMBER);
        writeNumber(number);
      }
      case Boolean flag -> writeNumber(flag ? TRUE : FALSE);
      case List<?> list -> {
        writeNumber(LIST);
        writeNumber(list.size());
        list.forEach(item -> write(item, null));
      }
      case Tree.Null none -> writeNumber(JSON_NULL);
      default -> writeText(DECIMAL, value.toString());
    }
  }

  private void writeField(String key, Object value, Object old) {
    Integer tag = TAGS.get(key);
    if (tag == null) {
      writeText(TEXT, key);
    } else {
      writeNumber(tag);
    }
    write(value, old);
  }

  private void writeText(int tag, String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    writeNumber(tag);
    writeNumber(encoded.length);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, at, encoded.length);
    at += encoded.length;
  }

  private void writeNumber(long number) {
    reserve(10);
    long rest = number;
    while (rest >>> 7 != 0) {
      bytes[at++] = (byte) (rest | 128);
      rest >>>= 7;
    }
    bytes[at++] = (byte) rest;
  }

  private void reserve(int more) {
    if (at + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (at + more));
    }
  }

  private Object read(Object old) {
    int tag = (int) readNumber();
    return switch (tag) {
      case NULL -> null;
      case UNCHANGED -> old;
      case FALSE, TRUE -> tag == TRUE;
      case NUMBER -> readNumber();
      case TEXT -> readText();
      case DECIMAL -> new BigDecimal(readText());
      case JSON_NULL -> Tree.Null.NULL;
      case LIST -> Stream.generate(() -> read(null)).limit(readNumber()).toList();
      case TREE -> {
        var fields = new TreeMap<String, Object>();
        for (long left = readNumber(); left > 0; left--) {
          String key = (String) read(null);
          fields.compute(key, (_, _) -> read(old instanceof Tree before ? before.get(key) : null));
        }
        yield Tree.from(fields);
      }
      default -> WORDS.get(tag - FIRST_WORD);
    };
  }

  private String readText() {
    int length = (int) readNumber();
    at += length;
    return new String(bytes, at - length, length, StandardCharsets.UTF_8);
  }

  private long readNumber() {
    long number = 0;
    int shift = 0;
    do {
      number |= (long) (bytes[at] & 127) << shift;
      shift += 7;
    } while (bytes[at++] < 0);
    return number;
  }
}
