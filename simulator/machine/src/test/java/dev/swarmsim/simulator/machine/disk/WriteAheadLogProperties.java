package dev.swarmsim.simulator.machine.disk;

import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class WriteAheadLogProperties {
  /**
   * Whatever is written, and whenever the power fails (also while recovering), what was synced is
   * there, and nothing is that was not written.
   */
  @Property(tries = 500, seed = "20260101")
  void crashNeitherLosesSyncedDataNorInventsAny(@ForAll long seed) {
    RandomGenerator random = new RandomStreams(seed).stream("test");
    var disk = new SimDisk(Latency.DEFAULT, random);
    var member = new LoggedMember(disk, 1 + random.nextInt(400));

    for (int incarnation = 0; incarnation < 8; incarnation++) {
      disk.powerOffAfter(random.nextInt(60));
      try {
        member.open();
        live(member, random);
      } catch (DiskException e) {
        // The power failed; the next recovery finds what is left.
      }
      if (random.nextInt(4) > 0) {
        disk.crash(random.nextBoolean() ? CrashMode.TEAR : CrashMode.LOSE_UNSYNCED, random);
      } else {
        // The process alone died: the cache is still there.
        disk.powerOffAfter(Long.MAX_VALUE);
      }
    }
    member.open();
  }

  private static void live(LoggedMember member, RandomGenerator random) {
    int writes = random.nextInt(40);
    for (int i = 0; i < writes; i++) {
      member.write(LogModel.write(member.latest(), random));
      if (random.nextInt(3) == 0) {
        member.sync();
      }
    }
  }
}
