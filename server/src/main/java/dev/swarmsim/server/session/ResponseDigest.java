package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.JsonObject;

/**
 * Digest of a response, to compare it without storing its body.
 *
 * @param status status code; 0 if the connection was closed without a response
 * @param length body length: characters for a complete body, bytes for a stream
 * @param sum {@link String#hashCode} of the body, or the same formula over a stream's bytes
 */
public record ResponseDigest(int status, long length, int sum) {

  /** Returns the digest of a response; a stream starts as an empty body. */
  public static ResponseDigest of(HttpResponse response) {
    return switch (response) {
      case HttpResponse.Complete whole ->
          new ResponseDigest(whole.status(), whole.body().length(), whole.body().hashCode());
      case HttpResponse.Streamed pieces -> new ResponseDigest(pieces.status(), 0, 0);
      case HttpResponse.HangUp gone -> new ResponseDigest(0, 0, 0);
    };
  }

  /** Returns the digest after one more chunk of a stream. */
  ResponseDigest with(byte[] chunk) {
    int added = sum;
    for (byte next : chunk) {
      added = 31 * added + next;
    }
    return new ResponseDigest(status, length + chunk.length, added);
  }

  /** Adds this digest to a line of the journal, and returns the line. */
  public JsonObject into(JsonObject line) {
    return line.put("status", status).put("length", length).put("sum", sum);
  }

  /** Formats the digest for users. */
  String text() {
    return status == 0
        ? "the connection closed"
        : status + " with " + length + " characters, sum " + Integer.toHexString(sum);
  }
}
