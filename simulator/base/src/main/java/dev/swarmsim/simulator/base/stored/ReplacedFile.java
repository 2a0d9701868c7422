package dev.swarmsim.simulator.base.stored;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that replaces its predecessor only in {@link #commit}, so that a failed write or command
 * leaves the old content. The new content goes to a hidden file beside it, which is renamed.
 *
 * <p>A symbolic link stays, and its target is replaced. Devices, pipes and descriptors such as
 * {@code /dev/stdout} are written directly.
 */
public final class ReplacedFile extends OutputStream {
  private static final String PARTIAL = ".swarmsim-partial-";
  private static final int MAX_LINKS = 40;
  private static final Pattern DESCRIPTOR = Pattern.compile("(?:/dev|/proc/.+)/fd/([0-9]+)");

  private final Path target;
  private final boolean ownerOnly;
  private Optional<Path> partial = Optional.empty();

  /** Opened by the first write, so that a process that is killed before leaves nothing behind. */
  private Optional<OutputStream> out = Optional.empty();

  private ReplacedFile(Path target, boolean ownerOnly) {
    this.target = target;
    this.ownerOnly = ownerOnly;
  }

  /** Replaces a file with a text in UTF-8; see {@link #open}. */
  public static void write(Path path, boolean ownerOnly, String text) throws IOException {
    try (ReplacedFile file = open(path, ownerOnly)) {
      file.write(text.getBytes(StandardCharsets.UTF_8));
      file.commit();
    }
  }

  /**
   * Checks that a file can be written, without changing it.
   *
   * @param ownerOnly whether only the owner may read it; otherwise its permissions are kept
   */
  public static ReplacedFile open(Path path, boolean ownerOnly) throws IOException {
    var file = new ReplacedFile(followLinks(path), ownerOnly);
    boolean direct =
        DESCRIPTOR.matcher(file.target.toString()).matches()
            || (Files.exists(file.target) && !Files.isRegularFile(file.target));
    if (direct) {
      file.out = Optional.of(openDirectly(file.target));
    } else if (Files.exists(file.target) && !Files.isWritable(file.target)) {
      throw new AccessDeniedException(path.toString());
    } else {
      Files.delete(file.createPartial());
    }
    return file;
  }

  /** Returns whether a file is the new content that a killed process left behind. */
  public static boolean isPartial(Path file) {
    return file.getFileName().toString().startsWith(PARTIAL);
  }

  private static Path followLinks(Path path) throws IOException {
    Path file = path.toAbsolutePath();
    for (int links = 0; links < MAX_LINKS; links++) {
      if (file.getParent() != null) {
        file = file.getParent().toRealPath().resolve(file.getFileName());
      }
      if (!Files.isSymbolicLink(file) || DESCRIPTOR.matcher(file.toString()).matches()) {
        return file;
      }
      file = file.resolveSibling(Files.readSymbolicLink(file));
    }
    throw new FileSystemException(path.toString(), null, "too many levels of symbolic links");
  }

  private static OutputStream openDirectly(Path file) throws IOException {
    Matcher descriptor = DESCRIPTOR.matcher(file.toString());
    boolean own =
        file.startsWith("/dev") || file.startsWith("/proc/" + ProcessHandle.current().pid());
    if (!own || !descriptor.matches() || !descriptor.group(1).matches("[12]")) {
      return Files.newOutputStream(file, StandardOpenOption.APPEND);
    }
    // Opening it again would give a second position, and other output would overwrite this one.
    return new FileOutputStream(
        descriptor.group(1).equals("1") ? FileDescriptor.out : FileDescriptor.err) {
      @Override
      public void close() {
        // The process still needs its stream.
      }
    };
  }

  private Path createPartial() throws IOException {
    Path directory = target.getParent();
    if (ownerOnly || !target.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return Files.createTempFile(directory, PARTIAL, "");
    }
    boolean exists = Files.exists(target);
    Set<PosixFilePermission> mode =
        exists
            ? Files.getPosixFilePermissions(target)
            : PosixFilePermissions.fromString("rw-rw-rw-");
    Path file =
        Files.createTempFile(directory, PARTIAL, "", PosixFilePermissions.asFileAttribute(mode));
    // The umask applies only to a new file. Some network file systems reject any change of mode.
    return exists && !Files.getPosixFilePermissions(file).equals(mode)
        ? Files.setPosixFilePermissions(file, mode)
        : file;
  }

  /** Returns the hidden file, for a writer that opens it itself. */
  public Path partial() throws IOException {
    if (partial.isEmpty()) {
      partial = Optional.of(createPartial());
    }
    return partial.get();
  }

  private OutputStream out() throws IOException {
    if (out.isEmpty()) {
      out = Optional.of(Files.newOutputStream(partial(), StandardOpenOption.APPEND));
    }
    return out.get();
  }

  @Override
  public void write(int one) throws IOException {
    out().write(one);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out().write(bytes, offset, length);
  }

  /** Replaces the file with what was written. */
  public void commit() throws IOException {
    out().close();
    if (partial.isPresent()) {
      try (FileChannel channel = FileChannel.open(partial.get(), StandardOpenOption.WRITE)) {
        channel.force(false);
      }
      Files.move(partial.get(), target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Discards what was not committed. */
  @Override
  public void close() throws IOException {
    try {
      if (out.isPresent()) {
        out.get().close();
      }
    } finally {
      if (partial.isPresent()) {
        Files.deleteIfExists(partial.get());
      }
    }
  }
}
