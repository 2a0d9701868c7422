package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The table of the kinds that an import reads. Secrets are not among them. */
public final class ImportedKinds {
  /** Dependents precede their owners: read in this order, no new pod lacks its owner. */
  public static final List<ApiKind> ALL =
      List.of(
          ApiKind.POD,
          ApiKind.NODE,
          ApiKind.REPLICA_SET,
          ApiKind.CONTROLLER_REVISION,
          ApiKind.JOB,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.DEPLOYMENT,
          ApiKind.DAEMON_SET,
          ApiKind.STATEFUL_SET,
          ApiKind.CRON_JOB,
          ApiKind.AUTOSCALER,
          ApiKind.BUDGET,
          ApiKind.SERVICE,
          ApiKind.INGRESS,
          ApiKind.INGRESS_CLASS,
          ApiKind.NETWORK_POLICY,
          ApiKind.CONFIG_MAP,
          ApiKind.SERVICE_ACCOUNT,
          ApiKind.VOLUME,
          ApiKind.CLAIM,
          ApiKind.STORAGE_CLASS,
          ApiKind.CSI_NODE,
          ApiKind.CSI_DRIVER,
          ApiKind.VOLUME_ATTACHMENT,
          ApiKind.QUOTA,
          ApiKind.LIMIT_RANGE,
          ApiKind.PRIORITY_CLASS,
          ApiKind.RUNTIME_CLASS,
          ApiKind.NAMESPACE,
          ApiKind.MUTATING_WEBHOOKS,
          ApiKind.VALIDATING_WEBHOOKS,
          ApiKind.ADMISSION_POLICY);

  /** Without these there is no copy. */
  public static final List<ApiKind> REQUIRED = List.of(ApiKind.NODE, ApiKind.POD);

  private static final Pattern MINOR = Pattern.compile("v1\\.(\\d{1,3})\\b");

  private ImportedKinds() {}

  /** Returns the kind that a word names, such as {@code pdb} or {@code ResourceQuota}. */
  public static Optional<ApiKind> named(String word) {
    return SavedKinds.named(word);
  }

  /**
   * Returns whether a version such as {@code v1.24.9} lacks a kind, unless a feature gate is turned
   * on.
   */
  static boolean isNewerThan(ApiKind kind, String version) {
    int since =
        switch (kind) {
          case ADMISSION_POLICY -> 30;
          case INGRESS_CLASS -> 18;
          case RUNTIME_CLASS, CSI_NODE, CSI_DRIVER -> 14;
          case MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS -> 9;
          default -> 0;
        };
    Matcher minor = MINOR.matcher(version);
    return minor.lookingAt() && Integer.parseInt(minor.group(1)) < since;
  }

  /** Returns a name for {@code kubectl get} that no custom resource shares, with its version. */
  public static String resource(ApiKind kind) {
    ResourceName name = kind.resource();
    return name.group().isEmpty()
        ? name.plural()
        : name.plural() + "." + name.version() + "." + name.group();
  }

  /**
   * Returns the shell command that saves everything for an import. It names each kind that it has
   * read, since an empty list of kubectl does not.
   */
  public static String saveCommand() {
    return ALL.stream()
        .map(ImportedKinds::resource)
        .collect(
            Collectors.joining(
                " ",
                "{ date -u +'{\"at\": \"%FT%TZ\"}'; kubectl version -o json; for kind in ",
                " "
                    + String.join(" ", CustomResources.FIXED_LISTS)
                    + " $(kubectl get crd -o name | cut -d/ -f2); do kubectl get $kind -A -o json"
                    + " --show-managed-fields && echo \"{\\\"read\\\": \\\"$kind\\\"}\"; done;"
                    + " } > saved.json"));
  }

  /** Returns the command that creates the least role with which everything can be read. */
  public static String roleCommand() {
    return ALL.stream()
        .map(ApiKind::resource)
        .map(name -> name.plural() + (name.group().isEmpty() ? "" : "." + name.group()))
        .collect(
            Collectors.joining(
                ",",
                "kubectl create clusterrole swarmsim-import --verb=list --resource=",
                "," + String.join(",", CustomResources.FIXED_LISTS)));
  }
}
