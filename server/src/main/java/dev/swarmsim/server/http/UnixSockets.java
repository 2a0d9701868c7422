package dev.swarmsim.server.http;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** File operations for Unix sockets. */
final class UnixSockets {
  private UnixSockets() {}

  /** Deletes a stale socket file; fails if the socket is in use or the file is not a socket. */
  static void removeStale(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    if (!Files.readAttributes(path, "isOther").get("isOther").equals(true)) {
      throw new IOException("cannot listen on " + path + ": the file exists and is not a socket");
    }
    try (var probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      if (probe.connect(UnixDomainSocketAddress.of(path))) {
        throw new InUse(path);
      }
    } catch (InUse inUse) {
      throw inUse;
    } catch (IOException stale) {
      Files.delete(path);
    }
  }

  private static final class InUse extends IOException {
    private static final long serialVersionUID = 1L;

    private InUse(Path path) {
      super("cannot listen on " + path + ": already in use by another process");
    }
  }

  static void restrictToOwner(Path path) throws IOException {
    if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    }
  }

  /** Deletes the socket file if it exists. */
  static void remove(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException stays) {
      // The next server on this path replaces the stale file.
    }
  }
}
