package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The tokens of service accounts. They have the form and the claims of Kubernetes' JSON web tokens,
 * and a fixed text for a signature.
 */
public final class Tokens {
  /** The last part of every token. */
  public static final String SIGNATURE = encoded("swarmsim");

  private static final String ISSUER = "https://kubernetes.default.svc.cluster.local";
  private static final String OWN_CLAIMS = "kubernetes.io";
  private static final List<ApiKind> HOLDERS =
      List.of(ApiKind.SERVICE_ACCOUNT, ApiKind.POD, ApiKind.SECRET, ApiKind.NODE);
  private static final long MIN_SECONDS = 600;

  private Tokens() {}

  /**
   * Returns a token that does not expire, and is valid while its account and another object exist.
   *
   * @param holder a pod or a secret
   * @param audiences empty for the API server
   */
  public static String boundTo(Tree holder, String account, List<String> audiences) {
    return token(
        claims(ApiKind.SERVICE_ACCOUNT.named(holder.namespace(), account), holder, audiences));
  }

  /** Answers a TokenRequest for an account, or throws an {@link ApiError}. */
  public static Tree issue(Tree account, Tree request, ObjectCache objects, long nowNanos) {
    Tree spec =
        request
            .tree("spec")
            .withDefault("expirationSeconds", 3600)
            .withDefault("audiences", List.of(ISSUER));
    long seconds = spec.number("expirationSeconds");
    var errors = new FieldErrors();
    if (seconds < MIN_SECONDS || seconds > 1L << 32) {
      errors.invalid(
          "spec.expirationSeconds",
          seconds,
          "may not specify a duration "
              + (seconds < MIN_SECONDS ? "less than 10 minutes" : "larger than 2^32 seconds"));
    }
    errors.throwFor(ResourceName.REVIEWS.getLast(), "TokenRequest", "");
    long now = nowNanos / Times.SECOND;
    Tree claims =
        claims(
                account,
                holder(spec.tree("boundObjectRef"), account, objects),
                spec.texts("audiences"))
            .put("iat", now)
            .put("exp", now + seconds);
    return Tree.of(
        "apiVersion",
        "authentication.k8s.io/v1",
        "kind",
        "TokenRequest",
        "metadata",
        Tree.of("name", account.name(), "namespace", account.namespace()),
        "spec",
        spec,
        "status",
        Tree.of(
            "token",
            token(claims),
            "expirationTimestamp",
            Times.format(nowNanos + Times.seconds(seconds))));
  }

  private static Tree holder(Tree reference, Tree account, ObjectCache objects) {
    if (reference.isEmpty()) {
      return account;
    }
    ApiKind kind =
        HOLDERS.stream()
            .skip(1)
            .filter(one -> one.kind().equals(reference.text("kind")))
            .findFirst()
            .orElseThrow(() ->
                ApiError.badRequest(
                    "cannot bind token to object of type " + reference.text("kind")));
    return objects
        .find(kind, kind.isNamespaced() ? account.namespace() : "", reference.text("name"))
        .filter(found -> reference.text("uid", found.uid()).equals(found.uid()))
        .orElseThrow(() -> ApiError.notFound(kind.resource(), reference.text("name")));
  }

  private static Tree claims(Tree account, Tree holder, List<String> audiences) {
    Tree own = Tree.of("namespace", account.namespace());
    for (Tree object : List.of(account, holder)) {
      own =
          own.put(
              object.text("kind").toLowerCase(Locale.ROOT),
              Tree.of("name", object.name(), "uid", object.at("metadata.uid")));
    }
    return Tree.of(
        "iss",
        ISSUER,
        "sub",
        "system:serviceaccount:" + account.namespace() + ":" + account.name(),
        "aud",
        audiences.isEmpty() ? List.of(ISSUER) : audiences,
        OWN_CLAIMS,
        own);
  }

  private static String token(Tree claims) {
    return encoded("{\"alg\":\"none\"}") + "." + encoded(claims.toString()) + "." + SIGNATURE;
  }

  private static String encoded(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the user of a token's claims; empty if it has expired, is for another audience, or an
   * object that it names is gone.
   *
   * @param audiences of which it needs one; empty for the API server
   */
  public static Optional<ApiUser> verify(
      Tree claims, List<String> audiences, ObjectCache objects, long nowNanos) {
    Tree own = claims.get(OWN_CLAIMS) instanceof Tree given ? given : Tree.EMPTY;
    String namespace = own.text("namespace");
    boolean valid =
        own.has("serviceaccount.name")
            && claims.number("exp", Long.MAX_VALUE) > nowNanos / Times.SECOND
            && (audiences.isEmpty() ? List.of(ISSUER) : audiences)
                .stream().anyMatch(claims.texts("aud")::contains);
    for (ApiKind kind : HOLDERS) {
      Tree named = own.tree(kind.kind().toLowerCase(Locale.ROOT));
      valid &=
          named.isEmpty()
              || objects
                  .find(kind, kind.isNamespaced() ? namespace : "", named.text("name"))
                  .filter(found -> named.text("uid", found.uid()).equals(found.uid()))
                  .isPresent();
    }
    return valid
        ? Optional.of(ApiUser.ofAccount(namespace, own.text("serviceaccount.name")))
        : Optional.empty();
  }
}
