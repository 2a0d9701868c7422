package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.access.Tokens;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the user of a request. As a handler in front of the journal, it replaces each token with
 * its claims, so that the journal never holds one and a replay has the same user.
 *
 * <p>A request without a token of a service account is the administrator's.
 */
public record KubeCredentials(HttpHandler next) implements HttpHandler {
  /** The header of a write that a stored session has acknowledged. No client can send it. */
  static final String ACKNOWLEDGED = "x-swarmsim-acknowledged";

  private static final String CLAIMS = "x-swarmsim-claims";
  private static final String REVIEWED = "x-swarmsim-reviewed-claims";
  private static final String USER = "impersonate-user";
  private static final String GROUPS = "impersonate-group";

  /** Browsers cannot set a header of a WebSocket, so a protocol may carry the token. */
  private static final String PROTOCOLS = "sec-websocket-protocol";

  private static final Pattern IN_PROTOCOL =
      Pattern.compile("base64url\\.bearer\\.authorization\\.k8s\\.io\\.([\\w-]*),? ?");
  private static final Pattern TOKEN = Pattern.compile("[\\w-]+\\.([\\w-]+)\\." + Tokens.SIGNATURE);

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest http) {
    var headers = new TreeMap<>(http.headers());
    Matcher protocol = IN_PROTOCOL.matcher(headers.getOrDefault(PROTOCOLS, ""));
    String token =
        protocol.find()
            ? decoded(protocol.group(1))
            : headers.getOrDefault("authorization", "").replaceFirst("(?i)^bearer +", "");
    headers.computeIfPresent(PROTOCOLS, (_, _) -> protocol.replaceAll(""));
    headers.remove("authorization");
    headers.remove(ACKNOWLEDGED);
    claims(token).ifPresent(claims -> headers.put(CLAIMS, claims));
    String body = http.body();
    if (http.path().startsWith("/apis/authentication.k8s.io/v1/tokenreviews")) {
      Tree review = review(http);
      claims(review.text("spec.token")).ifPresent(claims -> headers.put(REVIEWED, claims));
      headers.put("content-type", "application/json");
      body = review.isEmpty() ? "" : review.without("spec.token").without("metadata").toString();
    }
    return next.handle(new HttpRequest(http.method(), http.path(), http.query(), headers, body));
  }

  /**
   * Returns a function that makes a service account the user of each request without a token of its
   * own; empty if the account does not exist.
   *
   * @param account {@code NAME}, {@code NAMESPACE/NAME} or {@code
   *     system:serviceaccount:NAMESPACE:NAME}
   */
  public static Optional<UnaryOperator<HttpRequest>> ofAccount(WorldStage stage, String account) {
    String name = account.replaceFirst("^system:serviceaccount:", "").replace(':', '/');
    ObjectCache objects = KubeCluster.of(stage.cluster()).software().objects();
    return objects
        .find(ApiKind.SERVICE_ACCOUNT, name.contains("/") ? name : "default/" + name)
        .flatMap(found ->
            claims(Tokens.boundTo(ApiKind.SERVICE_ACCOUNT.typed(found), found.name(), List.of())))
        .map(claims -> http -> withClaims(http, claims));
  }

  private static HttpRequest withClaims(HttpRequest http, String claims) {
    var headers = new TreeMap<>(http.headers());
    headers.put(CLAIMS, claims);
    return new HttpRequest(http.method(), http.path(), http.query(), headers, http.body());
  }

  private static Tree review(HttpRequest http) {
    try {
      return RequestBodies.parse(http) instanceof Tree body ? body : Tree.EMPTY;
    } catch (ApiError malformed) {
      return Tree.EMPTY;
    }
  }

  private static Optional<String> claims(String token) {
    Matcher parts = TOKEN.matcher(token.strip());
    return parts.matches() ? Optional.of(decoded(parts.group(1))) : Optional.empty();
  }

  private static String decoded(String text) {
    return text.length() % 4 == 1
        ? ""
        : new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
  }

  private static Tree parsed(HttpRequest http, String header) {
    try {
      return Tree.fromJson(Json.parseWhole(http.header(header).orElse("{}"))) instanceof Tree claims
          ? claims
          : Tree.EMPTY;
    } catch (JsonException malformed) {
      return Tree.EMPTY;
    }
  }

  /** Returns the claims of the token that a TokenReview asks about; empty if it is none of ours. */
  static Tree reviewedClaims(HttpRequest http) {
    return parsed(http, REVIEWED);
  }

  /** Returns whether a request has another user than the administrator. */
  static boolean namesUser(HttpRequest http) {
    return Stream.of(CLAIMS, USER, GROUPS).anyMatch(http.headers()::containsKey)
        && http.header(ACKNOWLEDGED).isEmpty();
  }

  /** Returns the user as whom a request acts, or throws an {@link ApiError}. */
  static ApiUser identity(HttpRequest http, ObjectCache objects, long nowNanos) {
    ApiUser caller =
        http.header(CLAIMS).isEmpty()
            ? ApiUser.ADMIN
            : Tokens.verify(parsed(http, CLAIMS), List.of(), objects, nowNanos)
                .orElseThrow(ApiError::unauthorized);
    return new Authorizer(objects)
        .actingAs(
            caller, http.header(USER).orElse(""), http.header(GROUPS).orElse("").lines().toList());
  }
}
