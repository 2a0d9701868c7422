package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;

/** What an API server needs to know of the objects with which the copy of a cluster has started. */
public interface ImportedObjects {
  /** For a cluster that started empty. */
  ImportedObjects NONE = new ImportedObjects() {};

  /** Returns their size, by which the limit on all objects is raised. */
  default long bytes() {
    return 0;
  }

  /**
   * Returns what a user writes, with the stored placeholder for each private value that is
   * unchanged.
   */
  default Tree withPlaceholders(ApiKind kind, Tree written, Tree stored) {
    return written;
  }

  /** Returns whether the real cluster has IPv6, which the copy's services may then ask for. */
  default boolean isDualStack() {
    return false;
  }

  /** Returns whether one of them has a uid. */
  default boolean hasUid(String uid) {
    return false;
  }
}
