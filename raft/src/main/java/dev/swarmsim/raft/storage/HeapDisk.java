package dev.swarmsim.raft.storage;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@link Disk} in the heap, for the snapshots of a member without files. A file holds 2 GiB. */
public final class HeapDisk implements Disk {
  private final SortedMap<String, HeapFile> files = new TreeMap<>();

  @Override
  public void createDirectory(String directory) {
    // A directory is only a prefix of paths.
  }

  @Override
  public List<String> list(String directory) {
    String prefix = directory + "/";
    return files.keySet().stream()
        .filter(path -> path.startsWith(prefix))
        .map(path -> path.substring(prefix.length()))
        .toList();
  }

  @Override
  public byte[] read(String path) {
    HeapFile file = existing("read", path);
    return Arrays.copyOf(file.content, file.length);
  }

  @Override
  public long length(String path) {
    return existing("length of", path).length;
  }

  @Override
  public DiskFile open(String path) {
    return files.computeIfAbsent(path, _ -> new HeapFile());
  }

  @Override
  public void rename(String from, String to) {
    HeapFile file = existing("rename", from);
    files.remove(from);
    files.put(to, file);
  }

  @Override
  public void delete(String path) {
    files.remove(path, existing("delete", path));
  }

  @Override
  public void syncDirectory(String directory) {
    // Nothing here is durable.
  }

  @Override
  public void close() {
    files.clear();
  }

  private HeapFile existing(String operation, String path) {
    HeapFile file = files.get(path);
    if (file == null) {
      throw new DiskException(operation, path, "there is no such file");
    }
    return file;
  }

  private static final class HeapFile implements DiskFile {
    private byte[] content = new byte[0];
    private int length;

    @Override
    public void write(long offset, byte[] bytes) {
      int end = Math.toIntExact(offset + bytes.length);
      if (end > content.length) {
        content = Arrays.copyOf(content, Math.max(end, content.length + content.length / 2));
      }
      System.arraycopy(bytes, 0, content, (int) offset, bytes.length);
      length = Math.max(length, end);
    }

    @Override
    public void truncate(long lengthBytes) {
      Arrays.fill(content, (int) lengthBytes, length, (byte) 0);
      length = (int) lengthBytes;
    }

    @Override
    public void sync() {
      // Nothing here is durable.
    }

    @Override
    public void close() {
      // Nothing is open.
    }
  }
}
