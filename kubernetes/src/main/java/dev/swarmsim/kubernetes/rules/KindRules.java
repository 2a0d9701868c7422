package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.custom.Patterns;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What one kind adds to the generic handling of a write. The methods are called in this order.
 *
 * <p>Where a method has the parameter {@code old}, it is empty for a new object.
 */
public interface KindRules {
  /**
   * What the rules may read during one request.
   *
   * @param taken whether a key of {@link #uniqueKeys} belongs to some object
   * @param unstoredPods the pods that the server has admitted, and etcd has yet to commit
   * @param acknowledged whether a stored session has accepted the write, so that it must succeed
   * @param dualStack whether a service may ask for IPv6, although it gets only an address of IPv4
   */
  record Context(
      ObjectCache objects,
      Predicate<String> taken,
      long nowNanos,
      RandomGenerator random,
      Patterns patterns,
      int unstoredPods,
      boolean acknowledged,
      boolean dualStack) {}

  /** Fills in defaults. It is called for every write, and changes nothing the second time. */
  default Tree defaults(Tree object) {
    return object;
  }

  /** Completes a new object, or rejects it with an {@link ApiError}. */
  default Tree admit(Tree object, Context context) {
    return object;
  }

  /** Completes the new version of an object. */
  default Tree admitUpdate(Tree object, Tree old, Context context) {
    return object;
  }

  /** Completes a write to the subresource {@code status}. */
  default Tree admitStatus(Tree object, Tree old, Context context) {
    return object;
  }

  /** Returns the problems of a name. */
  default List<String> checkName(String name) {
    return NameRules.subdomain(name);
  }

  /** Returns whether a finalizer needs a domain, unless it is one of Kubernetes' own. */
  default boolean qualifiesFinalizers(Tree old) {
    return true;
  }

  /** Checks all but metadata and status. It is not called for an update that keeps the spec. */
  default void validate(Part object, Tree old, Context context) {}

  /** Checks a write to the subresource {@code status}. */
  default void validateStatus(Part status, Tree old) {}

  /** Rejects a valid object with an {@link ApiError}, as a validating admission plugin does. */
  default void confirm(Tree object, Tree old, Context context) {}

  /** Returns the keys that no other object may have. They are stored in its transaction. */
  default List<String> uniqueKeys(Tree object) {
    return List.of();
  }

  /** Returns Kubernetes' warnings about a valid object. */
  default List<String> advice(Part object, Tree old) {
    return List.of();
  }

  /** Returns our warnings about fields that have no effect. */
  default List<String> warnings(Tree object) {
    return List.of();
  }

  /**
   * Returns the fields whose change starts a new generation; none if the kind has no generations.
   */
  default List<String> generationFields() {
    return List.of();
  }

  default boolean hasGenerations() {
    return !generationFields().isEmpty();
  }

  /** Returns whether an update starts a new generation. */
  default boolean startsGeneration(Tree object, Tree old) {
    return generationFields().stream()
        .anyMatch(path -> !Objects.equals(object.at(path), old.at(path)));
  }
}
