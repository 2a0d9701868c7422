package dev.swarmsim.simulator.container.tool;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The HTTP response of a container. */
public record HttpReply(int status, Map<String, String> headers, ByteString body) {

  private static final String FROM_IMAGE = ", from image ";

  public HttpReply {
    headers = Collections.unmodifiableMap(new TreeMap<>(headers));
  }

  /**
   * Stands for a response that never arrives, because the packets of the exchange are too large.
   */
  public static final HttpReply LOST = new HttpReply(0, Map.of(), ByteString.EMPTY);

  /** Returns the number of bytes that are sent. */
  public int sizeBytes() {
    return head().length() + body.size();
  }

  /** Creates a plain-text response. */
  public static HttpReply text(int status, String text) {
    return new HttpReply(
        status, Map.of("Content-Type", "text/plain; charset=utf-8"), ByteString.copyFromUtf8(text));
  }

  /** Creates the response of a server that is not modelled: a line that names its container. */
  public static HttpReply placeholder(String container, String node, String image) {
    return text(200, container + " on " + node + FROM_IMAGE + image + "\n");
  }

  /** Returns whether the output of a tool has the body of a {@link #placeholder}. */
  public static boolean hasPlaceholder(String output) {
    return output.contains(FROM_IMAGE);
  }

  boolean isError() {
    return status >= 400;
  }

  String statusLine() {
    return "HTTP/1.1 "
        + status
        + " "
        + switch (status) {
          case 200 -> "OK";
          case 201 -> "Created";
          case 202 -> "Accepted";
          case 400 -> "Bad Request";
          case 401 -> "Unauthorized";
          case 403 -> "Forbidden";
          case 404 -> "Not Found";
          case 405 -> "Method Not Allowed";
          default -> "";
        };
  }

  /** Returns the status line and the headers as they are sent. */
  public String head() {
    var all = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    all.put("Content-Length", Integer.toString(body.size()));
    all.putAll(headers);
    var text = new StringBuilder(statusLine()).append("\r\n");
    all.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
    return text.append("\r\n").toString();
  }
}
