package dev.swarmsim.raftbench;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The replicated state: a digest of the commands' numbers, lengths and order. It has one writer.
 */
final class CommandDigest {
  private static final long FNV_PRIME = 1_099_511_628_211L;

  private final AtomicLong digest = new AtomicLong();
  private final AtomicLong applied = new AtomicLong();

  /** Applies a command, which begins with its number. */
  void apply(long number, int length) {
    digest.lazySet((digest.get() * FNV_PRIME + number) * FNV_PRIME + length);
    applied.lazySet(applied.get() + 1);
  }

  void apply(ByteBuffer command) {
    apply(command.getLong(command.position()), command.remaining());
  }

  /** Returns how many commands this member has applied itself, without those in snapshots. */
  long applied() {
    return applied.get();
  }

  long snapshot() {
    return digest.get();
  }

  void restore(long snapshot) {
    digest.set(snapshot);
  }
}
