package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the registry credentials of a request, and reduces them to what may be recorded. Handlers
 * use no more than that, so a replay gets the same responses. See {@link RegistryLogin}.
 */
public final class RegistryCredentials {
  private static final String AUTH = "x-registry-auth";
  private static final String CONFIG = "x-registry-config";
  private static final Pattern LOGIN = Pattern.compile("(/v[0-9.]+)?/auth");

  /** One login among the commands of a shell. */
  private static final Pattern TYPED_LOGIN =
      Pattern.compile("docker +login (?:'[^']*+'|\"[^\"]*+\"|\\\\\n|[^;&|\n])*+");

  private static final Pattern IMAGE_IN_PATH =
      Pattern.compile("/(?:images|distribution)/(.+)/(?:push|json)$");
  private static final Pattern IMAGE_IN_SPEC = Pattern.compile("\"Image\"\\s*:\\s*\"([^\"]*)\"");

  /** Loopback and the default node names. */
  private static final Pattern BUILD_REGISTRY =
      Pattern.compile("(localhost|127\\.0\\.0\\.1|[mwn][0-9]+)(:[0-9]+)?");

  private static final Set<String> BEFORE_VALUE =
      Set.of("-u", "--username", "-p", "--password", "<<<");

  private RegistryCredentials() {}

  /** Returns the credentials for the image that a request pulls, pushes or deploys. */
  public static RegistryLogin forImage(HttpRequest request) {
    return request
        .header(AUTH)
        .map(header -> login(RegistryAddress.of(ImageName.of(image(request))), decode(header)))
        .orElse(RegistryLogin.NONE);
  }

  private static String image(HttpRequest request) {
    return request
        .parameter("fromImage")
        .or(() ->
            Stream.concat(
                    IMAGE_IN_PATH.matcher(request.path()).results(),
                    IMAGE_IN_SPEC.matcher(request.body()).results())
                .map(found -> found.group(1))
                .findFirst())
        .orElse("");
  }

  /**
   * Returns a build's credentials for simulated registries, by authority. The docker command sends
   * every stored login with each build, so those that may belong to a real host are dropped.
   */
  public static SortedMap<String, RegistryLogin> forBuild(HttpRequest request) {
    var logins = new TreeMap<String, RegistryLogin>();
    decode(request.header(CONFIG).orElse(""))
        .forEach((server, json) -> {
          RegistryAddress address = RegistryAddress.parse(server);
          if (BUILD_REGISTRY.matcher(address.authority()).matches()) {
            logins.put(address.authority(), login(address, fields(json)));
          }
        });
    return logins;
  }

  /** Returns the credentials in the body of {@code POST /auth}. */
  public static RegistryLogin forLogin(HttpRequest request) {
    Map<String, Object> fields = parse(request.body());
    return login(RegistryAddress.parse(text(fields, "serveraddress")), fields);
  }

  /** Returns the request without the credentials that no simulated registry can need. */
  public static HttpRequest recordable(HttpRequest request) {
    return recordable(request, password -> password);
  }

  /** Like {@link #recordable(HttpRequest)}, and replaces the passwords of a real client. */
  public static HttpRequest recordable(HttpRequest request, UnaryOperator<String> passwords) {
    var headers = new TreeMap<>(request.headers());
    List.of("cookie", "proxy-authorization", AUTH, CONFIG).forEach(headers::remove);
    if (!request.path().startsWith("/v2/")) {
      headers.remove("authorization");
    }
    headers.computeIfPresent("authorization", (_, value) -> basic(value, passwords));
    RegistryLogin login = forImage(request);
    if (!login.isAnonymous() && (login.server().isLocal() || request.path().endsWith("/push"))) {
      headers.put(AUTH, encode(json(login, passwords)));
    }
    var build = new TreeMap<String, Object>();
    forBuild(request).forEach((server, known) -> build.put(server, json(known, passwords)));
    if (!build.isEmpty()) {
      headers.put(CONFIG, encode(build));
    }
    return new HttpRequest(
        request.method(),
        request.path(),
        request.query(),
        headers,
        LOGIN.matcher(request.path()).matches()
            ? Json.compact(json(forLogin(request), passwords))
            : recordableBody(request));
  }

  private static String recordableBody(HttpRequest request) {
    return switch (request.path()) {
      case "/docker" -> recordable(request.body());
      case "/shell" ->
          TYPED_LOGIN
              .matcher(request.body())
              .replaceAll(login -> Matcher.quoteReplacement(recordable(login.group())));
      default -> request.body();
    };
  }

  /** Hides the password of a typed login, unless a simulated registry may check it. */
  private static String recordable(String line) {
    String hidden = Passwords.hideLogin(line);
    return hidden.equals(line) || RegistryAddress.parse(loginServer(hidden)).isLocal()
        ? line
        : hidden;
  }

  /** Returns the argument of a login command; empty for none. */
  private static String loginServer(String line) {
    List<String> words;
    try {
      words = DockerCommandLine.parse(line);
    } catch (IllegalArgumentException malformed) {
      return "";
    }
    for (int i = words.indexOf("login") + 1; i < words.size(); i++) {
      if (BEFORE_VALUE.contains(words.get(i))) {
        i++;
      } else if (!words.get(i).startsWith("-")) {
        return words.get(i);
      }
    }
    return "";
  }

  private static RegistryLogin login(RegistryAddress server, Map<String, Object> fields) {
    String username = text(fields, "username");
    return username.isEmpty() && !text(fields, "auth").isEmpty()
        ? RegistryLogin.ofBasic(server, text(fields, "auth"))
        : new RegistryLogin(server, username, text(fields, "password"));
  }

  /** Replaces the password in a header of basic authentication. */
  private static String basic(String header, UnaryOperator<String> passwords) {
    RegistryLogin login =
        RegistryLogin.ofBasic(
            RegistryAddress.parse("localhost"), header.replaceFirst("^Basic ", ""));
    String password = passwords.apply(login.password());
    byte[] pair = (login.username() + ":" + password).getBytes(StandardCharsets.UTF_8);
    return password.equals(login.password())
        ? header
        : "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  private static Map<String, Object> json(RegistryLogin login, UnaryOperator<String> passwords) {
    return new JsonObject()
        .put("username", login.username())
        .put("password", passwords.apply(login.password()))
        .put("serveraddress", login.server().authority())
        .build();
  }

  private static String encode(Object json) {
    return Base64.getUrlEncoder()
        .encodeToString(Json.compact(json).getBytes(StandardCharsets.UTF_8));
  }

  /** Clients differ in alphabet and padding. Like dockerd, this ignores a malformed header. */
  private static Map<String, Object> decode(String header) {
    try {
      return parse(
          new String(
              Base64.getMimeDecoder()
                  .decode(header.replace('-', '+').replace('_', '/').replace("=", "")),
              StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  private static Map<String, Object> parse(String json) {
    try {
      return json.isEmpty() ? Map.of() : fields(Json.parse(json));
    } catch (JsonException malformed) {
      return Map.of();
    }
  }

  private static Map<String, Object> fields(Object json) {
    var fields = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
    if (json instanceof Map<?, ?> object) {
      object.forEach((name, value) -> fields.put(name.toString(), value));
    }
    return fields;
  }

  private static String text(Map<String, Object> fields, String name) {
    return fields.get(name) instanceof String text ? text : "";
  }
}
