package dev.swarmsim.simulator.container.tool;

import com.google.protobuf.ByteString;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL as {@code curl} and {@code wget} accept it, with or without a scheme. TLS is not simulated,
 * so {@code https} only selects port 443.
 *
 * @param user {@code NAME:PASSWORD}
 */
record HttpUrl(Optional<String> user, String host, int port, String target) {
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?:(https?)://)?(?:([^/@]*)@)?([\\w.-]+)(?::([0-9]{1,5}))?(?:/([^#]*)|(\\?[^#]*))?(?:#.*)?");

  static HttpUrl parse(String text) {
    Matcher url = URL.matcher(text);
    ToolOptions.require(url.matches(), text);
    int usual = "https".equalsIgnoreCase(url.group(1)) ? 443 : 80;
    return new HttpUrl(
        Optional.ofNullable(url.group(2)),
        url.group(3),
        url.group(4) == null ? usual : Integer.parseInt(url.group(4)),
        "/" + Objects.toString(url.group(5), "") + Objects.toString(url.group(6), ""));
  }

  String authority() {
    return port == 80 ? host : host + ":" + port;
  }

  /** Returns the name under which a download is saved by default. */
  String fileName() {
    String name = target.substring(target.lastIndexOf('/') + 1);
    return name.isEmpty() ? "index.html" : name;
  }

  /** Builds a request with the options {@code header}, {@code user} and {@code data}. */
  HttpCall call(String method, ToolOptions options) {
    var headers = new TreeMap<>(Map.of("host", authority()));
    options
        .text("user")
        .or(this::user)
        .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
        .ifPresent(encoded -> headers.put("authorization", "Basic " + encoded));
    for (String line : options.all("header")) {
      String[] parts = line.split(":", 2);
      ToolOptions.require(parts.length == 2, line);
      headers.put(parts[0].strip().toLowerCase(Locale.ROOT), parts[1].strip());
    }
    return new HttpCall(
        method, target, headers, ByteString.copyFromUtf8(String.join("&", options.all("data"))));
  }
}
