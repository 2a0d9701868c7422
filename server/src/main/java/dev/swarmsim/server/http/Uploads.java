package dev.swarmsim.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Selects the requests whose bodies are binary or too large for memory, and reduces them to text.
 */
@FunctionalInterface
public interface Uploads {
  /** Selects no request. */
  Uploads NONE = _ -> Optional.empty();

  /** Maximum size of such a body; status 413 if exceeded. */
  long MAX_BYTES = 4L << 30;

  /**
   * Returns the decoder for a request whose body has not arrived yet; empty for an ordinary
   * request.
   */
  Optional<BodyDecoder> decoderFor(HttpRequest head);

  /** Computes the body that the handler receives. Runs on its own thread. */
  interface BodyDecoder {
    String decode(InputStream body) throws IOException;
  }
}
