package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user of a request, with its groups. */
public record ApiUser(String user, List<String> groups) {
  private static final String MASTERS = "system:masters";
  private static final String AUTHENTICATED = "system:authenticated";
  private static final Pattern ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):([^:]+)");

  /** The user of every request that names no other. */
  public static final ApiUser ADMIN =
      new ApiUser("kubernetes-admin", List.of(MASTERS, AUTHENTICATED));

  /**
   * The same user as kubeadm's {@code admin.conf} has it, whose permissions come from a binding.
   */
  public static final ApiUser KUBEADM_ADMIN =
      new ApiUser(ADMIN.user(), List.of("kubeadm:cluster-admins", AUTHENTICATED));

  public ApiUser {
    groups = List.copyOf(groups);
  }

  public static ApiUser ofAccount(String namespace, String name) {
    return named("system:serviceaccount:" + namespace + ":" + name, List.of());
  }

  /** Returns a user with the groups that impersonation adds to the given ones. */
  public static ApiUser named(String user, List<String> given) {
    Matcher account = ACCOUNT.matcher(user);
    var groups = new LinkedHashSet<>(given);
    if (given.isEmpty() && account.matches()) {
      groups.addAll(
          List.of("system:serviceaccounts", "system:serviceaccounts:" + account.group(1)));
    }
    if (!groups.contains("system:unauthenticated")) {
      groups.add(user.equals("system:anonymous") ? "system:unauthenticated" : AUTHENTICATED);
    }
    return new ApiUser(user, List.copyOf(groups));
  }

  /** Returns the user of a request; see {@link #sending}. */
  public static ApiUser of(ApiRequest request) {
    return request.options().has("user")
        ? new ApiUser(request.option("user"), request.options().texts("groups"))
        : ADMIN;
  }

  /** Returns a request that names this user, for the checks that depend on its object. */
  public ApiRequest sending(ApiRequest request) {
    return isAdmin()
        ? request
        : new ApiRequest(
            request.verb(),
            request.kind(),
            request.namespace(),
            request.name(),
            request.subresource(),
            request.body(),
            request.options().put("user", user).put("groups", groups));
  }

  /** Returns whether it may do everything, whatever the roles say. */
  public boolean isAdmin() {
    return groups.contains(MASTERS);
  }

  /** Returns the permission that another user needs in order to act as this one. */
  Access impersonation() {
    Matcher account = ACCOUNT.matcher(user);
    return account.matches()
        ? new Access("impersonate", "", "serviceaccounts", account.group(1), account.group(2), "")
        : new Access("impersonate", "", "users", "", user, "");
  }

  /** Returns whether a subject of a binding in a namespace means this user. */
  boolean is(Tree subject, String namespace) {
    String name = subject.text("name");
    return switch (subject.text("kind")) {
      case "Group" -> groups.contains(name);
      case "User" -> user.equals(name);
      default ->
          user.equals("system:serviceaccount:" + subject.text("namespace", namespace) + ":" + name);
    };
  }
}
