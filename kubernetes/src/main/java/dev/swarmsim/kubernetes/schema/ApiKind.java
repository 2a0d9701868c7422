package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of kinds, in the order in which {@code kubectl get all} shows them. */
public enum ApiKind {
  POD("v1 Pod pods po", "all status log exec attach portforward eviction binding"),
  REPLICATION_CONTROLLER(
      "v1 ReplicationController replicationcontrollers rc", "rare all scale status"),
  SERVICE("v1 Service services svc", "all status"),
  CONFIG_MAP("v1 ConfigMap configmaps cm", ""),
  ENDPOINTS("v1 Endpoints endpoints ep", ""),
  EVENT("v1 Event events ev", ""),
  NAMESPACE("v1 Namespace namespaces ns", "cluster status finalize"),
  NODE("v1 Node nodes no", "cluster status"),
  CLAIM("v1 PersistentVolumeClaim persistentvolumeclaims pvc", "status"),
  VOLUME("v1 PersistentVolume persistentvolumes pv", "cluster status"),
  QUOTA("v1 ResourceQuota resourcequotas quota", "status"),
  SECRET("v1 Secret secrets", ""),
  SERVICE_ACCOUNT("v1 ServiceAccount serviceaccounts sa", "token"),
  LIMIT_RANGE("v1 LimitRange limitranges limits", "rare"),
  POD_TEMPLATE("v1 PodTemplate podtemplates", "rare"),
  CONTROLLER_REVISION("apps/v1 ControllerRevision controllerrevisions", ""),
  DAEMON_SET("apps/v1 DaemonSet daemonsets ds", "all status"),
  DEPLOYMENT("apps/v1 Deployment deployments deploy", "all scale status"),
  REPLICA_SET("apps/v1 ReplicaSet replicasets rs", "all scale status"),
  STATEFUL_SET("apps/v1 StatefulSet statefulsets sts", "all scale status"),
  AUTOSCALER(
      "autoscaling/v2 HorizontalPodAutoscaler horizontalpodautoscalers hpa", "rare all status"),
  CRON_JOB("batch/v1 CronJob cronjobs cj", "all status"),
  JOB("batch/v1 Job jobs", "all status"),
  INGRESS("networking.k8s.io/v1 Ingress ingresses ing", "status"),
  BUDGET("policy/v1 PodDisruptionBudget poddisruptionbudgets pdb", "status"),
  STORAGE_CLASS("storage.k8s.io/v1 StorageClass storageclasses sc", "cluster"),
  PRIORITY_CLASS("scheduling.k8s.io/v1 PriorityClass priorityclasses pc", "cluster"),
  LEASE("coordination.k8s.io/v1 Lease leases", ""),
  ENDPOINT_SLICE("discovery.k8s.io/v1 EndpointSlice endpointslices", ""),
  INGRESS_CLASS("networking.k8s.io/v1 IngressClass ingressclasses", "rare cluster"),
  NETWORK_POLICY("networking.k8s.io/v1 NetworkPolicy networkpolicies netpol", "rare"),
  IP_ADDRESS("networking.k8s.io/v1 IPAddress ipaddresses ip", "rare cluster"),
  SERVICE_RANGE("networking.k8s.io/v1 ServiceCIDR servicecidrs", "rare cluster status"),
  CLUSTER_ROLE("rbac.authorization.k8s.io/v1 ClusterRole clusterroles", "rare cluster"),
  CLUSTER_ROLE_BINDING(
      "rbac.authorization.k8s.io/v1 ClusterRoleBinding clusterrolebindings", "rare cluster"),
  ROLE("rbac.authorization.k8s.io/v1 Role roles", "rare"),
  ROLE_BINDING("rbac.authorization.k8s.io/v1 RoleBinding rolebindings", "rare"),
  CSI_DRIVER("storage.k8s.io/v1 CSIDriver csidrivers", "rare cluster"),
  CSI_NODE("storage.k8s.io/v1 CSINode csinodes", "rare cluster"),
  CSI_CAPACITY("storage.k8s.io/v1 CSIStorageCapacity csistoragecapacities", "rare"),
  VOLUME_ATTACHMENT("storage.k8s.io/v1 VolumeAttachment volumeattachments", "rare cluster status"),
  VOLUME_ATTRIBUTES(
      "storage.k8s.io/v1 VolumeAttributesClass volumeattributesclasses vac", "rare cluster"),
  MUTATING_WEBHOOKS(
      "admissionregistration.k8s.io/v1 MutatingWebhookConfiguration mutatingwebhookconfigurations",
      "rare cluster"),
  VALIDATING_WEBHOOKS(
      "admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration"
          + " validatingwebhookconfigurations",
      "rare cluster"),
  ADMISSION_POLICY(
      "admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy validatingadmissionpolicies",
      "rare cluster status"),
  ADMISSION_BINDING(
      "admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding"
          + " validatingadmissionpolicybindings",
      "rare cluster"),
  API_SERVICE("apiregistration.k8s.io/v1 APIService apiservices", "rare cluster status"),
  SIGNING_REQUEST(
      "certificates.k8s.io/v1 CertificateSigningRequest certificatesigningrequests csr",
      "rare cluster approval status"),
  FLOW_SCHEMA("flowcontrol.apiserver.k8s.io/v1 FlowSchema flowschemas", "rare cluster status"),
  PRIORITY_LEVEL(
      "flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration prioritylevelconfigurations",
      "rare cluster status"),
  RUNTIME_CLASS("node.k8s.io/v1 RuntimeClass runtimeclasses", "rare cluster"),
  DEVICE_CLASS("resource.k8s.io/v1 DeviceClass deviceclasses", "rare cluster"),
  RESOURCE_CLAIM("resource.k8s.io/v1 ResourceClaim resourceclaims", "rare status"),
  RESOURCE_CLAIM_TEMPLATE(
      "resource.k8s.io/v1 ResourceClaimTemplate resourceclaimtemplates", "rare"),
  RESOURCE_SLICE("resource.k8s.io/v1 ResourceSlice resourceslices", "rare cluster"),
  DEFINITION(
      "apiextensions.k8s.io/v1 CustomResourceDefinition customresourcedefinitions crd crds",
      "cluster status"),

  /** The objects of all definitions. Clients know them only under the names of those. */
  CUSTOM("swarmsim/v1 - customresources", "");

  /** The kinds that the API has without any definition. */
  public static final List<ApiKind> BUILT_IN =
      Stream.of(values()).filter(kind -> kind != CUSTOM).toList();

  /** Never iterated. */
  private static final Map<String, ApiKind> BY_KIND = new LinkedHashMap<>();

  private static final Map<String, ApiKind> BY_PLURAL = new HashMap<>();

  static {
    BUILT_IN.forEach(kind -> BY_KIND.put(kind.kind(), kind));
    for (ApiKind kind : values()) {
      BY_PLURAL.put(kind.plural(), kind);
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // The record has only strings and unmodifiable lists.
  private final ResourceName resource;

  private final boolean rare;
  private final String typeKey;

  ApiKind(String names, String traits) {
    this.resource = ResourceName.parse(names, traits);
    this.rare = traits.startsWith("rare");
    this.typeKey = SchemaTable.key(resource.apiVersion(), resource.kind());
  }

  /**
   * Returns whether most clusters have no object of this kind, so that components watch it only
   * from the first one on. That saves their watches in each run.
   */
  public boolean isRare() {
    return rare;
  }

  public ResourceName resource() {
    return resource;
  }

  /** Returns the name in a manifest, such as {@code ReplicaSet}. */
  public String kind() {
    return resource.kind();
  }

  public String plural() {
    return resource.plural();
  }

  public boolean isNamespaced() {
    return resource.namespaced();
  }

  public boolean has(String subresource) {
    return resource.subresources().contains(subresource);
  }

  public SchemaType type() {
    return SchemaTable.type(typeKey);
  }

  /**
   * Returns what identifies an object in a cache. Custom ones of several kinds may share a name.
   */
  public String key(Tree object) {
    return this == CUSTOM ? object.key() + " " + qualifiedKind(object) : object.key();
  }

  /** Returns the kind and group of an object or a reference, such as {@code Widget.example.com}. */
  public static String qualifiedKind(Tree object) {
    return object.text("kind") + "." + object.text("apiVersion").split("/", 2)[0];
  }

  /** Returns an object of this kind that has only its name; the namespace may be empty. */
  public Tree named(String namespace, String name) {
    return typed(
        Tree.of(
            "metadata",
            Tree.of(
                "name",
                name.isEmpty() ? null : name,
                "namespace",
                namespace.isEmpty() ? null : namespace)));
  }

  /** Adds {@code kind} and {@code apiVersion}. */
  public Tree typed(Tree object) {
    return object.put("apiVersion", resource.apiVersion()).put("kind", kind());
  }

  /** Returns a pod itself, or the template of an object's pods; empty if this kind has none. */
  public Tree podTemplate(Tree object) {
    return switch (this) {
      case POD -> object;
      case POD_TEMPLATE -> object.tree("template");
      case CRON_JOB -> object.tree("spec.jobTemplate.spec.template");
      case REPLICATION_CONTROLLER, REPLICA_SET, DEPLOYMENT, DAEMON_SET, STATEFUL_SET, JOB ->
          object.tree("spec.template");
      default -> Tree.EMPTY;
    };
  }

  /**
   * Returns whether an object's controller is of this kind, and not of a custom one with its name.
   */
  public boolean controls(Tree object) {
    return of(Owners.controller(object)).equals(Optional.of(this));
  }

  /** Returns the built-in kind of an object or of a reference to one. */
  public static Optional<ApiKind> of(Tree object) {
    return Optional.ofNullable(BY_KIND.get(object.value("kind")))
        .filter(one -> one.resource.apiVersion().equals(object.value("apiVersion")));
  }

  /** Returns the kind with this plural, which is the first part of its keys in etcd. */
  public static Optional<ApiKind> withPlural(String plural) {
    return Optional.ofNullable(BY_PLURAL.get(plural));
  }
}
