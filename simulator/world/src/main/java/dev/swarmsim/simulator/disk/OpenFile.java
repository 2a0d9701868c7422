package dev.swarmsim.simulator.disk;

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
    begin("write");
    if (disk.faults().failsWrite()) {
      throw new DiskException("write", path, "input/output error");
    }
    long growth = Math.max(0, offset + length - file.length());
    long missing = disk.faults().limited() ? disk.faults().missing(disk.usedBytes(), growth) : 0;
    if (missing <= 0) {
      place(Math.toIntExact(offset), bytes, length);
      return;
    }
    // Like a real disk, write the part that fits.
    int fits = (int) Math.max(0, length - missing);
    if (fits > 0) {
      file.write(Math.toIntExact(offset), bytes, fits);
    }
    throw new DiskException(
        "write", path, "no space left (" + missing + " of " + length + " bytes too many)");
  }

  private void place(int offset, byte[] bytes, int length) {
    Optional<Integer> detour = disk.faults().misdirectedOffset(path, offset, length, file.length());
    if (detour.isPresent()) {
      disk.damage();
      // The file still grows to the expected length, filled with zeros.
      int growth = Math.max(0, offset + length - file.length());
      file.write(file.length(), new byte[growth], growth);
    }
    file.write(detour.orElse(offset), bytes, length);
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
