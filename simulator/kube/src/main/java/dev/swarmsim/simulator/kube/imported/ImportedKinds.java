package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.List;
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

  private ImportedKinds() {}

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
                "; do kubectl get $kind -A -o json && echo \"{\\\"read\\\": \\\"$kind\\\"}\"; done;"
                    + " } > saved.json"));
  }

  /** Returns the command that creates the least role with which everything can be read. */
  public static String roleCommand() {
    return ALL.stream()
        .map(ApiKind::resource)
        .map(name -> name.plural() + (name.group().isEmpty() ? "" : "." + name.group()))
        .collect(
            Collectors.joining(
                ",", "kubectl create clusterrole swarmsim-import --verb=list --resource=", ""));
  }
}
