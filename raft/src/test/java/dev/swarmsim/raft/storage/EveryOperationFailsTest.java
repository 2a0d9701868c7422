package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.storage.FaultDisk.Cut;
import dev.swarmsim.raft.storage.FaultDisk.Fault;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Repeats the same work, and injects the fault one operation later each time, until the work ends
 * before it. {@code -Draft.storage.seeds=N} repeats this with N seeds.
 */
class EveryOperationFailsTest {
  private static final int SEEDS = Integer.getInteger("raft.storage.seeds", 1);

  /** Which format the log writes before and after the fault. */
  enum Formats {
    NEW_FILES(false, false),
    REUSED_FILES(true, false),
    UPGRADE(false, true),
    DOWNGRADE(true, true);

    private final boolean reusesFirst;
    private final boolean switches;

    Formats(boolean reusesFirst, boolean switches) {
      this.reusesFirst = reusesFirst;
      this.switches = switches;
    }
  }

  private record Trial(
      Fault fault,
      Cut cut,
      long segmentBytes,
      int commandBytes,
      Formats formats,
      UnaryOperator<Disk> bug) {}

  /** Small segments that roll all the time, and large ones whose records span many sectors. */
  @ParameterizedTest
  @CsvSource({
    "ERROR, NOTHING, 300, 20",
    "ERROR, SECTORS, 9000, 3000",
    "POWER_OFF, NOTHING, 300, 20",
    "POWER_OFF, EVERYTHING, 300, 20",
    "POWER_OFF, PREFIX, 300, 20",
    "POWER_OFF, PREFIX, 9000, 3000",
    "POWER_OFF, SECTORS, 9000, 3000",
    "POWER_OFF, SECTORS, 100000, 9000",
    "FULL, SECTORS, 9000, 3000",
    "FULL, NOTHING, 100000, 9000",
  })
  void logRecoversFromAFailureAtEveryOperation(
      Fault fault, Cut cut, long segmentBytes, int commandBytes) {
    for (Formats formats : Formats.values()) {
      for (int seed = 0; seed < SEEDS; seed++) {
        failEverywhere(
            new Trial(fault, cut, segmentBytes, commandBytes, formats, UnaryOperator.identity()),
            seed);
      }
    }
  }

  @Test
  void segmentThatIsNamedBeforeItIsSyncedIsFound() {
    Throwable found =
        findPlanted(disk ->
            new WatchedDisk(disk) {
              @Override
              boolean syncs(String path) {
                return !path.endsWith(".spare");
              }
            });

    assertTrue(
        found instanceof CorruptLogException || found.getMessage().startsWith("came back with"),
        found.toString());
  }

  @Test
  void segmentWhoseNameIsNotSyncedIsFound() {
    Throwable found =
        findPlanted(disk ->
            new WatchedDisk(disk) {
              private boolean named;

              @Override
              public void rename(String from, String to) {
                super.rename(from, to);
                named = to.endsWith(".wal");
              }

              @Override
              public void syncDirectory(String directory) {
                if (!named) {
                  super.syncDirectory(directory);
                }
                named = false;
              }
            });

    assertTrue(found.getMessage().startsWith("came back with"), found.toString());
  }

  private static Throwable findPlanted(UnaryOperator<Disk> bug) {
    var trial = new Trial(Fault.POWER_OFF, Cut.SECTORS, 9000, 3000, Formats.REUSED_FILES, bug);
    return assertThrows(AssertionError.class, () -> failEverywhere(trial, 0)).getCause();
  }

  private static void failEverywhere(Trial trial, int seed) {
    long n = 0;
    while (failsAndRecovers(n, trial, seed)) {
      n++;
    }
    assertTrue(n > 50, "the work is too small to prove anything: " + n);
  }

  /** Returns whether anything went wrong at all. */
  private static boolean failsAndRecovers(long n, Trial trial, int seed) {
    var disk = new FaultDisk();
    var ledger =
        new RecoverableStates(
            trial.bug().apply(disk), trial.segmentBytes(), trial.formats().reusesFirst);
    disk.failAfter(n, trial.fault());
    var random = new Random(seed);
    try {
      ledger.open();
      ledger.work(24, trial.commandBytes(), random);
      if (!disk.failed()) {
        return false;
      }
    } catch (DiskException expected) {
      if (ledger.log() != null) {
        assertThrows(IllegalStateException.class, ledger.log()::sync);
        assertThrows(IllegalStateException.class, ledger.log()::flush);
      }
    }
    if (trial.formats().switches) {
      ledger.switchFormat();
    }
    try {
      recovers(disk, ledger, trial, n, new Random(seed * 1_000_003L + n));
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("operation %d of %s, seed %d".formatted(n, trial, seed), e);
    }
    return true;
  }

  private static void recovers(
      FaultDisk disk, RecoverableStates ledger, Trial trial, long n, Random random) {
    Cut cut = trial.cut();
    int commandBytes = trial.commandBytes();
    if (random.nextInt(3) == 0) {
      // The process alone ends first, and its successor reads what is in the cache.
      disk.heal();
      ledger.open();
      // Its records must not mix with what the failed operation has left on the disk.
      ledger.work(2, commandBytes, random);
    }
    disk.cutPower(cut, random);
    boolean failsAgain = n % 8 == 0;
    for (int m = 0; failsAgain; m++) {
      // The recovery is disturbed as well, at each of its operations.
      disk.failAfter(m, m % 2 == 0 ? Fault.POWER_OFF : Fault.ERROR);
      try {
        ledger.open();
        failsAgain = disk.failed();
      } catch (DiskException expected) {
        failsAgain = true;
      }
      disk.cutPower(cut, random);
    }
    ledger.open();
    ledger.work(6, commandBytes, random);
    ledger.sync();
    disk.cutPower(cut, random);
    assertEquals(0, ledger.open().recovery().cutBytes());
  }
}
