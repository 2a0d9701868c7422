package dev.swarmsim.cli.operate.remote;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** An open connection to an Engine. Closing it ends a blocked read. */
interface EngineStream extends Closeable {
  InputStream in();

  OutputStream out();

  /** Returns why the connection broke, if more is known than the I/O error. */
  default Optional<String> failure() {
    return Optional.empty();
  }

  /** The streams of a socket. */
  record OfSocket(InputStream in, OutputStream out) implements EngineStream {
    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
