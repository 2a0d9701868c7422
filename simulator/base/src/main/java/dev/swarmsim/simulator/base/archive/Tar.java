package dev.swarmsim.simulator.base.archive;

import dev.swarmsim.simulator.base.time.VirtualClock;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZUtils;

/** Reads and writes tar archives. All methods throw {@link ArchiveException} for bad input. */
public final class Tar {
  /** Maximum size of an archive, before and after decompression. */
  public static final long MAX_BYTES = 4L << 30;

  private static final int MAX_ENTRIES = 100_000;
  private static final int MAX_PATH = 4_096;
  private static final int BLOCK = 512;
  private static final int EXECUTABLE = 0755;
  private static final int READABLE = 0644;

  /** A content of this length needs no more memory than its placeholder. */
  private static final int TINY = 128;

  private Tar() {}

  static void checkSize(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new ArchiveException("the archive is larger than 4 GiB, swarmsim's limit");
    }
  }

  private static void checkCount(int entries) {
    if (entries > MAX_ENTRIES) {
      throw new ArchiveException(
          "there are more than 100,000 files, swarmsim's limit for an archive or layer; exclude"
              + " some, for example with .dockerignore");
    }
  }

  /** Unpacks an archive that is held as {@link FileContent}. */
  public static SortedMap<String, String> read(String archive, ArchiveBudget budget) {
    try {
      return read(FileContent.open(archive), budget, _ -> false);
    } catch (IOException malformed) {
      throw unreadable(malformed);
    }
  }

  /**
   * Unpacks an archive, which may be compressed with gzip or bzip2, and closes the stream.
   *
   * @param essential the paths that are kept even if the total budget is used up
   */
  public static SortedMap<String, String> read(
      InputStream archive, ArchiveBudget budget, Predicate<String> essential) {
    var files = new TreeMap<String, String>();
    var largest =
        new PriorityQueue<Map.Entry<String, String>>(
            Comparator.comparingInt(file -> -file.getValue().length()));
    long kept = 0;
    try (var tar = new TarArchiveInputStream(decompressed(archive), "UTF-8")) {
      int count = 0;
      while (advance(tar)) {
        TarArchiveEntry entry = tar.getCurrentEntry();
        checkCount(++count);
        checkSize(tar.getBytesRead() + entry.getRealSize());
        String path = path(entry);
        String content = content(entry, tar, files, budget);
        files.put(path, content);
        if (content.length() > TINY && !essential.test(path)) {
          largest.add(Map.entry(path, content));
          kept += content.length();
        }
        while (kept > budget.totalBytes()) {
          Map.Entry<String, String> file = largest.remove();
          String dropped = file.getValue();
          kept -= dropped.length();
          files.replace(
              file.getKey(),
              dropped,
              FileContent.omitted(FileContent.sizeBytes(dropped), FileContent.digest(dropped)));
        }
      }
      // The library takes an incomplete header for the end of the archive.
      if (tar.getBytesRead() % BLOCK != 0) {
        throw new IOException("unexpected EOF");
      }
    } catch (IOException | IllegalArgumentException malformed) {
      throw unreadable(malformed);
    }
    files.remove("/");
    return files;
  }

  /**
   * Uses the base class, whose signatures are also those of the older version that docker-java puts
   * on a test's class path.
   */
  private static boolean advance(ArchiveInputStream<TarArchiveEntry> tar) throws IOException {
    return tar.getNextEntry() != null;
  }

  private static String path(TarArchiveEntry entry) throws IOException {
    if (!entry.isCheckSumOK() || entry.getName().length() > MAX_PATH) {
      throw new IOException("invalid header");
    }
    String path = FileTrees.resolve("/", entry.getName());
    return entry.isDirectory() ? FileTrees.asDirectory(path) : path;
  }

  private static String content(
      TarArchiveEntry entry, InputStream data, Map<String, String> earlier, ArchiveBudget budget)
      throws IOException {
    if (entry.isSymbolicLink()) {
      return FileContent.link(entry.getLinkName());
    }
    if (entry.isLink()) {
      return earlier.getOrDefault(FileTrees.resolve("/", entry.getLinkName()), "");
    }
    return entry.isDirectory() ? "" : FileContent.read(data, budget.fileBytes());
  }

  private static byte[] peek(InputStream in) throws IOException {
    in.mark(BLOCK);
    byte[] start = in.readNBytes(BLOCK);
    in.reset();
    return start;
  }

  private static InputStream decompressed(InputStream raw) throws IOException {
    var in = new BufferedInputStream(raw, 1 << 16);
    byte[] start = peek(in);
    if (GzipCompressorInputStream.matches(start, start.length)) {
      return new BufferedInputStream(new GZIPInputStream(in, 1 << 16));
    }
    if (BZip2CompressorInputStream.matches(start, start.length)) {
      return new BufferedInputStream(new BZip2CompressorInputStream(in, true));
    }
    if (XZUtils.matches(start, start.length)) {
      throw new ArchiveException(
          "swarmsim cannot read xz; compress the archive with gzip or bzip2");
    }
    return in;
  }

  /** Returns the digest of an archive after decompression. */
  public static String uncompressedDigest(String archive) {
    try (InputStream in = decompressed(FileContent.open(archive))) {
      return FileContent.digest(FileContent.read(in, 0));
    } catch (IOException malformed) {
      throw unreadable(malformed);
    }
  }

  private static ArchiveException unreadable(Exception cause) {
    boolean truncated =
        String.valueOf(cause.getMessage()).matches("(?is).*(truncated|unexpected e).*");
    return new ArchiveException(
        "Error processing tar file(exit status 1): "
            + (truncated ? "unexpected EOF" : "archive/tar: invalid tar header"),
        cause);
  }

  /** Returns the permission bits that a file is given, since its own are not kept. */
  public static int mode(String content) {
    return content.startsWith("#!") ? EXECUTABLE : READABLE;
  }

  /** An entry of an archive, with its name as it is stored and its virtual time. */
  public record Member(String name, long sizeBytes, long modifiedNanos) {}

  /** Returns the entries of an archive in their order. */
  public static List<Member> list(String archive) {
    var members = new ArrayList<Member>();
    try (var tar = new TarArchiveInputStream(decompressed(FileContent.open(archive)), "UTF-8")) {
      while (advance(tar)) {
        TarArchiveEntry entry = tar.getCurrentEntry();
        checkCount(members.size() + 1);
        checkSize(tar.getBytesRead() + entry.getRealSize());
        long millis = entry.getLastModifiedTime().toMillis() - VirtualClock.EPOCH.toEpochMilli();
        members.add(new Member(entry.getName(), entry.getSize(), millis * 1_000_000));
      }
    } catch (IOException | IllegalArgumentException malformed) {
      throw unreadable(malformed);
    }
    return members;
  }

  /** Packs a tree and returns the archive as {@link FileContent}. */
  public static String write(SortedMap<String, String> files) {
    return write(files, _ -> 0);
  }

  /**
   * Like {@link #write(SortedMap)}, in the order of the map and with a virtual time for each path.
   */
  public static String write(Map<String, String> files, ToLongFunction<String> modifiedNanos) {
    checkCount(files.size());
    if (files.values().stream().mapToLong(String::length).sum()
        > 2L * ArchiveBudget.IMAGES.totalBytes()) {
      throw new ArchiveException(
          "the files hold more than 64 MiB of content, swarmsim's limit for an archive or layer");
    }
    var sink = new ContentSink(Integer.MAX_VALUE);
    try (var tar = new TarArchiveOutputStream(sink, "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (Map.Entry<String, String> file : files.entrySet()) {
        write(
            tar,
            file.getKey().substring(1),
            file.getValue(),
            modifiedNanos.applyAsLong(file.getKey()));
      }
      tar.finish();
      return sink.content();
    } catch (IOException damaged) {
      throw new ArchiveException("cannot write the archive: " + damaged.getMessage(), damaged);
    }
  }

  private static void write(
      ArchiveOutputStream<TarArchiveEntry> tar, String name, String content, long modifiedNanos)
      throws IOException {
    Optional<String> link = FileContent.linkTarget(content);
    var entry =
        link.isPresent()
            ? new TarArchiveEntry(name, TarConstants.LF_SYMLINK)
            : new TarArchiveEntry(name);
    link.ifPresent(entry::setLinkName);
    entry.setModTime(
        VirtualClock.EPOCH.toEpochMilli() + Math.floorDiv(modifiedNanos, 1_000_000_000) * 1000);
    entry.setMode(entry.isDirectory() ? EXECUTABLE : mode(content));
    entry.setSize(
        FileContent.isOmitted(content) ? content.length() : FileContent.sizeBytes(content));
    tar.putArchiveEntry(entry);
    if (entry.getSize() > 0) {
      try (InputStream in = FileContent.open(content)) {
        in.transferTo(tar);
      }
    }
    tar.closeArchiveEntry();
  }
}
