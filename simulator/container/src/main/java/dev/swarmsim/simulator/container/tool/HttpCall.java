package dev.swarmsim.simulator.container.tool;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP request to a container.
 *
 * @param target path and query
 * @param headers values by lower-case name
 */
public record HttpCall(String method, String target, Map<String, String> headers, ByteString body) {
  public HttpCall {
    headers = Collections.unmodifiableMap(new TreeMap<>(headers));
  }
}
