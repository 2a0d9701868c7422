package dev.swarmsim.cli.operate.remote;

import dev.swarmsim.simulator.engine.imported.ImportException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extra HTTP headers of the docker command. Errors omit their values, which may be credentials. */
final class CustomHeaders {
  static final String VARIABLE = "DOCKER_CUSTOM_HEADERS";

  /** One field of a CSV record. */
  private static final Pattern FIELD =
      Pattern.compile("\\G(?:\"(?<quoted>(?:[^\"]|\"\")*+)\"|(?<plain>[^\",]*+))(?<end>,|\\z)");

  /** Headers that docker and Go's client set themselves. */
  private static final Set<String> RESERVED =
      Set.of("content-length", "host", "trailer", "transfer-encoding", "user-agent");

  private CustomHeaders() {}

  /** Parses the value of {@link #VARIABLE}: {@code NAME=VALUE} pairs as one CSV record. */
  static Map<String, String> parse(String text) {
    var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    for (Matcher field = FIELD.matcher(text); field.find(); ) {
      String quoted = field.group("quoted");
      String[] pair =
          (quoted == null ? field.group("plain") : quoted.replace("\"\"", "\"")).split("=", 2);
      if (pair.length < 2) {
        break;
      }
      headers.put(pair[0].strip(), pair[1]);
      if (field.group("end").isEmpty()) {
        return checked(headers);
      }
    }
    throw new ImportException(VARIABLE + " must be comma-separated NAME=VALUE pairs");
  }

  /** Returns the headers that may be sent; rejects those that would break a request. */
  static Map<String, String> checked(Map<String, String> headers) {
    var sent = new TreeMap<String, String>();
    headers.forEach((name, value) -> {
      if (!name.matches("[\\w!#$%&'*+.^`|~-]+") || !value.matches("[\\t\\P{Cntrl}]*")) {
        throw new ImportException("the HTTP header \"" + name + "\" has an invalid name or value");
      }
      if (!RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
        sent.put(name, value);
      }
    });
    return sent;
  }
}
