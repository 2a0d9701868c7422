package dev.swarmsim.simulator.machine.disk;

import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.DiskFile;
import java.util.Optional;

/** Handle of an open {@link SimDisk} file, which applies the disk's faults to writes and syncs. */
final class OpenFile implements DiskFile {
  private final SimDisk disk;
  private final String path;
  private final SimFile file;
  private final int opened;
  private boolean closed;

  OpenFile(SimDisk disk, String path, SimFile file) {
    this.disk = disk;
    this.path = path;
    this.file = file;
    this.opened = disk.power().bootCount();
  }

  @Override
  public void write(long offset, byte[] bytes) {
    write(offset, bytes, bytes.length);
  }

  @Override
  public void write(long offset, byte[] bytes, int length) {
    write(offset, bytes, length, 0);
  }

  @Override
  public void write(long offset, byte[] bytes, int length, int zeros) {
    begin("write");
    if (disk.faults().failsWrite()) {
      throw new DiskException("write", path, "input/output error");
    }
    int total = length + zeros;
    long growth = Math.max(0, offset + total - file.length());
    long missing = disk.faults().limited() ? disk.faults().missing(disk.usedBytes(), growth) : 0;
    if (missing <= 0) {
      file.write(place(Math.toIntExact(offset), total), bytes, length, zeros);
      return;
    }
    // Like a real disk, write the part that fits.
    int fits = (int) Math.max(0, total - missing);
    if (fits > 0) {
      file.write(
          Math.toIntExact(offset), bytes, Math.min(fits, length), Math.max(0, fits - length));
    }
    throw new DiskException(
        "write", path, "no space left (" + missing + " of " + total + " bytes too many)");
  }

  /** Returns the offset at which a write lands, which differs if it is misdirected. */
  private int place(int offset, int length) {
    Optional<Integer> detour = disk.faults().misdirectedOffset(path, offset, length, file.length());
    if (detour.isEmpty()) {
      return offset;
    }
    disk.damage();
    // The file still grows to the expected length, filled with zeros.
    file.write(file.length(), new byte[0], 0, Math.max(0, offset + length - file.length()));
    return detour.get();
  }

  @Override
  public void truncate(long lengthBytes) {
    begin("truncate");
    if (lengthBytes < 0 || lengthBytes > file.length()) {
      throw new DiskException(
          "truncate", path, "cannot cut " + file.length() + " bytes to " + lengthBytes);
    }
    file.truncate((int) lengthBytes);
  }

  @Override
  public void sync() {
    begin("sync");
    if (disk.faults().failsSync()) {
      file.failSync();
      throw new DiskException("sync", path, "input/output error");
    }
    file.sync();
    disk.synced();
  }

  @Override
  public void close() {
    closed = true;
  }

  private void begin(String operation) {
    if (closed || opened != disk.power().bootCount()) {
      throw new DiskException(
          operation, path, closed ? "it was closed" : "the machine crashed since it was opened");
    }
    disk.power().beginOperation(operation, path);
  }
}
