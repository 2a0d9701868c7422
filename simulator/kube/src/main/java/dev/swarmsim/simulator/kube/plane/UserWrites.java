package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Distinguishes the changes that users have requested from those that the cluster makes itself. */
public final class UserWrites {
  private static final Set<ApiKind> ROUTINE =
      EnumSet.of(ApiKind.LEASE, ApiKind.EVENT, ApiKind.ENDPOINTS, ApiKind.ENDPOINT_SLICE);

  /** The objects that every new cluster has, and those that kubeadm writes for a join. */
  private static final Pattern BUILT_IN =
      Pattern.compile(
          "namespace (default|kube-(system|public|node-lease))|service kubernetes|serviceaccount"
              + " ((.*/)?default|kube-system/.*)|configmap (.*/)?kube-root-ca\\.crt|secret"
              + " kube-system/(bootstrap-token-.*|kubeadm-certs)|(cluster)?role(binding)?"
              + " (.*/)?((system|kubeadm):.*|cluster-admin|admin|edit|view)|priorityclass"
              + " system-.*|storageclass standard");

  private UserWrites() {}

  static boolean isRequested(CommittedChange change) {
    return !ROUTINE.contains(change.kind())
        && Owners.controller(change.object()).isEmpty()
        && !settings(change.before()).equals(settings(change.after()));
  }

  /** Returns whether a user has made an object, and not the cluster or a controller. */
  public static boolean isOfUser(ApiKind kind, Tree object) {
    return !ROUTINE.contains(kind)
        && Owners.controller(object).isEmpty()
        && !BUILT_IN.matcher(name(kind, object)).matches();
  }

  static boolean isBuiltIn(CommittedChange change) {
    return BUILT_IN.matcher(name(change)).matches();
  }

  /** Returns an object without the fields that the cluster changes, such as the status. */
  private static Tree settings(Tree object) {
    return object.isEmpty()
        ? object
        : object
            .without("status")
            .without("spec.taints")
            .put("metadata", Tree.of("labels", object.labels(), "deleting", object.isDeleting()));
  }

  /** Returns the kind and the name of the object, such as {@code deployment web}. */
  static String name(CommittedChange change) {
    return name(change.kind(), change.object());
  }

  private static String name(ApiKind kind, Tree object) {
    return kind.kind().toLowerCase(Locale.ROOT)
        + " "
        + (object.namespace().matches("|default") ? object.name() : object.key());
  }

  /** Adds a change to the journal, unless it is of a node or of an object that each cluster has. */
  static void note(CommittedChange change, StoreHistory history, WriteJournal journal) {
    if (change.kind() == ApiKind.NODE || !isRequested(change) || isBuiltIn(change)) {
      return;
    }
    WriteJournal.Verb kept =
        change.before().isEmpty() ? WriteJournal.Verb.CREATED : WriteJournal.Verb.CHANGED;
    journal.wrote(
        new DataVersion(history.number(), change.revision()),
        name(change),
        change.after().isEmpty() ? WriteJournal.Verb.REMOVED : kept);
  }
}
