package dev.swarmsim.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Read-only {@link Disk} backed by a real directory. It takes no lock, so its view of a running
 * member may be inconsistent.
 */
public final class ReadingDisk implements Disk {
  private final Path root;

  /** Opens a directory; one that does not exist appears empty. */
  public ReadingDisk(Path root) {
    this.root = root;
  }

  @Override
  public List<String> list(String directory) {
    Path path = root.resolve(directory);
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> found = Files.list(path)) {
      // A file that was just removed stays listed, because its successor may not be listed yet.
      return found
          .filter(
              file -> Files.isRegularFile(file) || Files.notExists(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals(FileDisk.LOCK))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new DiskException("list", directory, e);
    }
  }

  @Override
  public byte[] read(String path) {
    try {
      return Files.readAllBytes(root.resolve(path));
    } catch (IOException e) {
      throw new DiskException("read", path, e);
    }
  }

  @Override
  public DiskReader openForReading(String path) {
    try {
      return new ChannelReader(path, length(path), FileChannel.open(root.resolve(path)));
    } catch (IOException e) {
      throw new DiskException("open", path, e);
    }
  }

  @Override
  public long length(String path) {
    try {
      return Files.size(root.resolve(path));
    } catch (IOException e) {
      throw new DiskException("length of", path, e);
    }
  }

  @Override
  public void createDirectory(String directory) {
    throw readOnly("create directory", directory);
  }

  @Override
  public DiskFile open(String path) {
    throw readOnly("open", path);
  }

  @Override
  public void rename(String from, String to) {
    throw readOnly("rename", from);
  }

  @Override
  public void delete(String path) {
    throw readOnly("delete", path);
  }

  @Override
  public void syncDirectory(String directory) {
    throw readOnly("sync directory", directory);
  }

  @Override
  public void close() {
    // Nothing is open.
  }

  private static DiskException readOnly(String operation, String path) {
    return new DiskException(operation, path, "it is open for reading only");
  }

  private record ChannelReader(String path, long length, FileChannel channel)
      implements DiskReader {
    @Override
    public void read(long offset, byte[] into, int count) {
      var buffer = ByteBuffer.wrap(into, 0, count);
      try {
        while (buffer.hasRemaining()) {
          if (channel.read(buffer, offset + buffer.position()) < 0) {
            throw new DiskException("read", path, "the file ends before byte " + (offset + count));
          }
        }
      } catch (IOException e) {
        throw new DiskException("read", path, e);
      }
    }

    @Override
    public void close() {
      try {
        channel.close();
      } catch (IOException e) {
        // Nothing was written, so nothing can be lost.
      }
    }
  }
}
