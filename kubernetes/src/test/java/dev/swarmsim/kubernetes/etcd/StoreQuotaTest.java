package dev.swarmsim.kubernetes.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.etcd.StoreTransaction.Purpose;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The space of a store, the file of a member, and the alarm NOSPACE. */
class StoreQuotaTest {
  private static final Tree LARGE = Tree.of("data", List.of("x".repeat(10_000)));

  private final DatabaseFile file = new DatabaseFile(() -> {});
  private RevisionStore store = new RevisionStore();
  private long index;

  private StoreTransaction put(Tree value) {
    long expected = store.entries().stream().mapToLong(StoreChange::revision).sum();
    return new StoreTransaction("", List.of(new StoreTransaction.Put("a", expected, value)), 0);
  }

  /** Applies a transaction as a member does that has only its bytes. */
  private boolean apply(StoreTransaction transaction) {
    boolean applied =
        store.apply(StoreCodec.transaction(StoreCodec.encode(transaction, store), store));
    file.write(++index, store);
    return applied;
  }

  private boolean apply(Purpose purpose, long compactTo) {
    return apply(new StoreTransaction("", List.of(), compactTo, purpose));
  }

  private long versions() {
    return store.usedBytes() / 10_000;
  }

  @Test
  void everyVersionTakesSpaceUntilItIsCompacted() {
    IntStream.range(0, 3).forEach(_ -> apply(put(LARGE)));
    apply(put(null));
    assertEquals(3, versions());
    apply(Purpose.REQUEST, 3);
    assertEquals(2, versions());
    apply(Purpose.COMPACT, store.revision());
    assertEquals(0, store.usedBytes());
  }

  @Test
  void fileReusesFreedSpaceAndShrinksOnlyByDefragmentation() {
    IntStream.range(0, 3).forEach(_ -> apply(put(LARGE)));
    apply(Purpose.COMPACT, store.revision());
    apply(put(LARGE));
    assertEquals(8 * 4096, file.sizeBytes());
    file.defragment(store);
    assertEquals(5 * 4096, file.sizeBytes());
  }

  @Test
  void entriesThatARestartRepeatsDoNotGrowTheFile() {
    apply(put(LARGE));
    file.defragment(new RevisionStore());
    file.write(index, store);
    assertEquals(0, file.sizeBytes());
  }

  @Test
  void quotaStopsAWriteButNoDeletion() {
    apply(put(LARGE));
    file.setQuotaBytes(20_000);
    assertTrue(file.hasRoomFor(put(Tree.EMPTY)));
    assertFalse(file.hasRoomFor(put(LARGE)));
    file.setQuotaBytes(1);
    assertTrue(file.hasRoomFor(put(null)));
  }

  @Test
  void alarmAllowsOnlyDeletionsAndAnOperatorsCompaction() {
    apply(put(LARGE));
    apply(Purpose.RAISE_ALARM, 0);
    assertFalse(apply(put(Tree.EMPTY)));
    assertTrue(apply(put(null)));
    assertFalse(apply(Purpose.REQUEST, store.revision()));
    assertTrue(apply(Purpose.COMPACT, store.revision()));
    assertFalse(apply(put(Tree.EMPTY)));
    apply(Purpose.DISARM, 0);
    assertTrue(apply(put(Tree.EMPTY)));
  }

  @Test
  void snapshotKeepsTheAlarmAndTheSpaceOfTheHistory() {
    IntStream.range(0, 3).forEach(_ -> apply(put(LARGE)));
    apply(Purpose.RAISE_ALARM, 0);
    long usedBytes = store.usedBytes();
    store = StoreCodec.store(StoreCodec.encode(store));
    assertTrue(store.isAlarmed());
    assertEquals(usedBytes, store.usedBytes());
    apply(Purpose.COMPACT, 3);
    assertEquals(2, versions());
  }

  @Test
  void snapshotAndEntryOfRelease078c7a8StillOpen() {
    var entry = new StoreChange("configmaps/default/a", 2, Tree.of("colour", "red"));
    RevisionStore restored =
        StoreCodec.store(
            HexFormat.of()
                .parseHex(
                    "05020302050105030414636f6e6669676d6170732f64656661756c742f61030206010406636f6c6f75720403726564"));
    store.apply(
        StoreCodec.transaction(
            HexFormat.of()
                .parseHex(
                    "0405637031203700010414636f6e6669676d6170732f64656661756c742f610006010406636f6c6f75720403726564"),
            store));
    assertEquals(List.of(entry), restored.entries());
    assertEquals(List.of(entry), store.entries());
    assertEquals(store.usedBytes(), restored.usedBytes());
    assertFalse(restored.isAlarmed());
  }
}
