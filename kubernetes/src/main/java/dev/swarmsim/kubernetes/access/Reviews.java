package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;

/** Answers the kinds that ask what a user may do, or whose a token is. */
public record Reviews(ObjectCache objects, long nowNanos) {
  /**
   * Returns the status of a review.
   *
   * @param spec that of a TokenReview has the token's claims in {@code claims}
   * @param namespace that of the request's path
   */
  public Tree status(String kind, Tree spec, ApiUser caller, String namespace) {
    var authorizer = new Authorizer(objects);
    return switch (kind) {
      case "SelfSubjectReview" -> Tree.of("userInfo", info(caller));
      case "TokenReview" ->
          Tokens.verify(spec.tree("claims"), spec.texts("audiences"), objects, nowNanos)
              .map(user ->
                  Tree.of(
                      "authenticated",
                      true,
                      "user",
                      info(user),
                      "audiences",
                      spec.has("audiences")
                          ? spec.texts("audiences").stream()
                              .filter(spec.texts("claims.aud")::contains)
                              .toList()
                          : spec.at("claims.aud")))
              .orElse(Tree.of("user", Tree.EMPTY, "error", "invalid bearer token"));
      case "SelfSubjectRulesReview" -> {
        List<Tree> rules =
            caller.isAdmin()
                ? DefaultRoles.EVERYTHING
                : authorizer.rules(caller, spec.text("namespace"));
        yield Tree.of(
            "incomplete",
            false,
            "resourceRules",
            rules.stream().filter(rule -> rule.has("resources")).toList(),
            "nonResourceRules",
            rules.stream().filter(rule -> rule.has("nonResourceURLs")).toList());
      }
      default -> {
        ApiUser user =
            kind.startsWith("Self") ? caller : new ApiUser(spec.text("user"), spec.texts("groups"));
        Access access = access(spec, namespace);
        boolean allowed = authorizer.allows(user, access);
        String reason = allowed ? "" : authorizer.missingRoles(user, access.namespace());
        yield Tree.of("allowed", allowed, "reason", reason.isEmpty() ? null : reason);
      }
    };
  }

  private static Tree info(ApiUser identity) {
    return Tree.of("username", identity.user(), "groups", identity.groups());
  }

  private static Access access(Tree spec, String namespace) {
    Tree asked = spec.tree("resourceAttributes");
    if (!namespace.isEmpty() && !asked.text("namespace").equals(namespace)) {
      throw ApiError.badRequest(
          "spec.resourceAttributes.namespace must match namespace: " + namespace);
    }
    return spec.has("nonResourceAttributes.path")
        ? Access.toPath(
            spec.text("nonResourceAttributes.verb"), spec.text("nonResourceAttributes.path"))
        : new Access(
            asked.text("verb"),
            asked.text("group"),
            asked.text("resource")
                + (asked.has("subresource") ? "/" + asked.text("subresource") : ""),
            asked.text("namespace"),
            asked.text("name"),
            "");
  }
}
