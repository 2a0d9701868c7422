package dev.swarmsim.scheduler.allocator;

import java.util.OptionalLong;

/**
 * Bitmap of the addresses in one subnet. Allocation is sequential, so a released address is reused
 * only after the cursor wraps around (libnetwork, {@code ipam} with serial allocation).
 */
final class AddressPool {
  private final Subnet subnet;
  private final long first;
  private final long last;
  private final long[] taken;
  private long cursor;
  private long free;

  /**
   * Creates a pool in which only the network and broadcast addresses are reserved.
   *
   * @param range the part of the subnet used for dynamic allocation
   */
  AddressPool(Subnet subnet, Subnet range) {
    this.subnet = subnet;
    this.first = range.base() - subnet.base();
    this.last = first + range.size() - 1;
    this.taken = new long[(int) ((subnet.size() + Long.SIZE - 1) / Long.SIZE)];
    this.cursor = first;
    this.free = range.size();
    if (subnet.size() > 2) {
      set(0);
      set(subnet.size() - 1);
    }
  }

  Subnet subnet() {
    return subnet;
  }

  /** Returns the number of free addresses. */
  long free() {
    return free;
  }

  /** Allocates the next free address, in CIDR notation; an empty string if none is left. */
  String allocate() {
    if (free == 0) {
      return "";
    }
    long offset = nextFree(cursor).orElseGet(() -> nextFree(first).orElseThrow());
    set(offset);
    cursor = offset + 1;
    return subnet.address(offset);
  }

  private OptionalLong nextFree(long from) {
    long offset = from;
    while (offset <= last) {
      long word = ~taken[(int) (offset / Long.SIZE)] & -1L << offset % Long.SIZE;
      if (word != 0) {
        long found = offset / Long.SIZE * Long.SIZE + Long.numberOfTrailingZeros(word);
        return found <= last ? OptionalLong.of(found) : OptionalLong.empty();
      }
      offset = (offset / Long.SIZE + 1) * Long.SIZE;
    }
    return OptionalLong.empty();
  }

  /** Allocates a specific address without moving the cursor; false if it is in use. */
  boolean allocate(long address) {
    long offset = address - subnet.base();
    if (isSet(offset)) {
      return false;
    }
    set(offset);
    return true;
  }

  void release(long address) {
    long offset = address - subnet.base();
    if (isSet(offset)) {
      taken[(int) (offset / Long.SIZE)] &= ~(1L << offset % Long.SIZE);
      free += inRange(offset) ? 1 : 0;
    }
  }

  private boolean isSet(long offset) {
    return (taken[(int) (offset / Long.SIZE)] & 1L << offset % Long.SIZE) != 0;
  }

  private void set(long offset) {
    taken[(int) (offset / Long.SIZE)] |= 1L << offset % Long.SIZE;
    free -= inRange(offset) ? 1 : 0;
  }

  private boolean inRange(long offset) {
    return offset >= first && offset <= last;
  }
}
