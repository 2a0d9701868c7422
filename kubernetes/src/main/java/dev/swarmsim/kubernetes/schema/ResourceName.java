package dev.swarmsim.kubernetes.schema;

import java.util.List;
import java.util.Locale;

/**
 * What discovery says about a kind.
 *
 * @param apiVersion such as {@code v1} or {@code apps/v1}
 * @param categories the words, such as {@code all}, by which {@code kubectl get} also lists it
 */
public record ResourceName(
    String apiVersion,
    String kind,
    String plural,
    String singular,
    List<String> shortNames,
    boolean namespaced,
    List<String> categories,
    List<String> subresources) {

  /** The kinds that exist in Kubernetes and are not simulated. There are no objects of them. */
  public static final List<ResourceName> UNSIMULATED =
      List.of(parse("v1 ComponentStatus componentstatuses cs", "cluster"));

  /** The kinds that show the load of pods and nodes, and are never stored. */
  public static final List<ResourceName> METRICS =
      List.of(
          parse("metrics.k8s.io/v1beta1 NodeMetrics nodes", "cluster"),
          parse("metrics.k8s.io/v1beta1 PodMetrics pods", ""));

  /** The kinds that ask about a user or a token, and are never stored. */
  public static final List<ResourceName> REVIEWS =
      List.of(
          parse(
              "authorization.k8s.io/v1 SelfSubjectAccessReview selfsubjectaccessreviews",
              "cluster"),
          parse(
              "authorization.k8s.io/v1 SelfSubjectRulesReview selfsubjectrulesreviews", "cluster"),
          parse("authentication.k8s.io/v1 SelfSubjectReview selfsubjectreviews", "cluster"),
          parse("authorization.k8s.io/v1 SubjectAccessReview subjectaccessreviews", "cluster"),
          parse("authorization.k8s.io/v1 LocalSubjectAccessReview localsubjectaccessreviews", ""),
          parse("authentication.k8s.io/v1 TokenReview tokenreviews", "cluster"));

  /**
   * Reads a row of a table.
   *
   * @param names version, kind, plural and short names
   * @param traits {@code cluster}, {@code all}, {@code rare}, and the subresources
   */
  static ResourceName parse(String names, String traits) {
    List<String> words = List.of(names.split(" ", -1));
    List<String> given = List.of(traits.split(" ", -1));
    return new ResourceName(
        words.get(0),
        words.get(1),
        words.get(2),
        words.get(1).toLowerCase(Locale.ROOT),
        words.subList(3, words.size()),
        !given.contains("cluster"),
        given.contains("all") ? List.of("all") : List.of(),
        given.stream().filter(trait -> !trait.matches("cluster|all|rare|")).toList());
  }

  /** Returns whether {@code kubectl get all} lists it. */
  public boolean inAll() {
    return categories.contains("all");
  }

  /** Returns the API group; empty for the core group. */
  public String group() {
    return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
  }

  public String version() {
    return apiVersion.substring(apiVersion.indexOf('/') + 1);
  }

  /** Returns the path of the group's version, such as {@code /apis/apps/v1}. */
  public String root() {
    return (group().isEmpty() ? "/api/" : "/apis/") + apiVersion;
  }

  /** Appends the group to a name, as errors do: {@code deployments.apps}. */
  public String qualified(String name) {
    return group().isEmpty() ? name : name + "." + group();
  }
}
