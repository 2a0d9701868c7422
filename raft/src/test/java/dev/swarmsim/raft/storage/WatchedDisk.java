package dev.swarmsim.raft.storage;

import java.util.List;

/** A disk whose writes a subclass can watch, and whose syncs it can leave out. */
class WatchedDisk implements Disk {
  private final Disk disk;

  WatchedDisk(Disk disk) {
    this.disk = disk;
  }

  void beforeWrite(String path, int offset, byte[] bytes) {
    // Only subclasses watch.
  }

  boolean syncs(String path) {
    return true;
  }

  @Override
  public void createDirectory(String directory) {
    disk.createDirectory(directory);
  }

  @Override
  public List<String> list(String directory) {
    return disk.list(directory);
  }

  @Override
  public byte[] read(String path) {
    return disk.read(path);
  }

  @Override
  public long length(String path) {
    return disk.length(path);
  }

  @Override
  public DiskFile open(String path) {
    DiskFile file = disk.open(path);
    return new DiskFile() {
      @Override
      public void write(long offset, byte[] bytes) {
        beforeWrite(path, (int) offset, bytes);
        file.write(offset, bytes);
      }

      @Override
      public void truncate(long lengthBytes) {
        file.truncate(lengthBytes);
      }

      @Override
      public void sync() {
        if (syncs(path)) {
          file.sync();
        }
      }

      @Override
      public void close() {
        file.close();
      }
    };
  }

  @Override
  public void rename(String from, String to) {
    disk.rename(from, to);
  }

  @Override
  public void delete(String path) {
    disk.delete(path);
  }

  @Override
  public void syncDirectory(String directory) {
    disk.syncDirectory(directory);
  }

  @Override
  public void close() {
    disk.close();
  }
}
