package dev.swarmsim.kubernetes.table;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of each kind, and the cells of an object. */
public final class KindColumns {
  private static final String NONE = "<none>";
  private static final String UNSET = "<unset>";
  private static final int MAX_LISTED = 3;

  private final Tree object;
  private final long nowNanos;
  private final List<Tree> columns = new ArrayList<>();
  private final List<Object> cells = new ArrayList<>();

  /** 1 for the columns that only {@code -o wide} shows. */
  private int priority;

  private KindColumns(ApiKind kind, Tree object, long nowNanos) {
    this.object = object;
    this.nowNanos = nowNanos;
    if (kind != ApiKind.EVENT) {
      add(
          "Name",
          object.name()
              + (object
                      .annotations()
                      .value("storageclass.kubernetes.io/is-default-class")
                      .equals("true")
                  ? " (default)"
                  : ""));
    }
    fill(kind);
  }

  /** Returns the {@code columnDefinitions} of a Table. */
  public static List<Tree> columns(ApiKind kind) {
    return new KindColumns(kind, Tree.EMPTY, 0).columns;
  }

  /** Returns the {@code cells} of a row. */
  public static List<Object> cells(ApiKind kind, Tree object, long nowNanos) {
    return new KindColumns(kind, object, nowNanos).cells;
  }

  /** Returns the whole Table of a Scale, which is no stored kind. */
  public static Tree ofScale(Tree scale, long nowNanos) {
    List<Object> cells =
        List.of(
            scale.name(),
            scale.number("spec.replicas"),
            scale.number("status.replicas"),
            Times.age(nowNanos - Times.parse(scale.text("metadata.creationTimestamp"))));
    return Tree.of(
        "kind",
        "Table",
        "apiVersion",
        "meta.k8s.io/v1",
        "columnDefinitions",
        Stream.of("Name", "Desired", "Available", "Age")
            .map(name -> Tree.of("name", name, "type", "string"))
            .toList(),
        "rows",
        List.of(Tree.of("cells", cells)));
  }

  private KindColumns add(String name, Object cell) {
    if (object.isEmpty()) {
      columns.add(
          Tree.of(
              "name",
              name,
              "type",
              cell instanceof String ? "string" : cell instanceof Boolean ? "boolean" : "integer",
              "format",
              name.equals("Name") ? "name" : "",
              "description",
              "",
              "priority",
              priority));
    }
    cells.add(cell instanceof Integer number ? Long.valueOf(number) : cell);
    return this;
  }

  private KindColumns number(String name, String path) {
    return add(name, object.number(path));
  }

  private KindColumns text(String name, String path) {
    return add(name, object.text(path));
  }

  private KindColumns orNone(String name, String path) {
    return add(name, object.text(path, NONE));
  }

  private KindColumns ratio(String name, String part, String whole) {
    return add(name, object.number(part) + "/" + object.number(whole));
  }

  private KindColumns age() {
    return add("Age", since(object.text("metadata.creationTimestamp")));
  }

  private KindColumns wide() {
    priority = 1;
    return this;
  }

  private String since(String time) {
    return time.isEmpty() ? "<unknown>" : Times.age(nowNanos - Times.parse(time));
  }

  private KindColumns size(String name, String list) {
    return add(name, object.trees(list).size());
  }

  private String subjects(String kind) {
    return object.trees("subjects").stream()
        .filter(one -> one.text("kind").equals(kind))
        .map(one ->
            (kind.equals("ServiceAccount") ? one.text("namespace") + "/" : "") + one.text("name"))
        .collect(Collectors.joining(", "));
  }

  private static String reference(Tree to) {
    return to.isEmpty()
        ? NONE
        : to.text("kind")
            + (to.has("apiGroup") ? "." + to.text("apiGroup") : "")
            + "/"
            + to.text("name");
  }

  private KindColumns containers(String template) {
    return wide().containerNames(template);
  }

  private KindColumns containerNames(String template) {
    List<Tree> containers = object.tree(template).trees("spec.containers");
    return add("Containers", joined(containers, one -> one.text("name"), ""))
        .add("Images", joined(containers, one -> one.text("image"), ""));
  }

  private KindColumns selector(String path) {
    return add(
        "Selector", object.tree(path).isEmpty() ? NONE : Selector.at(object, path).toString());
  }

  private String labels(String path) {
    return object.has(path) ? Selector.ofLabels(object.tree(path)).toString() : NONE;
  }

  private static <T> String joined(List<T> items, Function<T, Object> text, String none) {
    return items.isEmpty()
        ? none
        : items.stream().map(text).map(String::valueOf).collect(Collectors.joining(","));
  }

  private static String few(List<String> items, String none) {
    return joined(items.stream().limit(MAX_LISTED).toList(), item -> item, none)
        + (items.size() > MAX_LISTED ? " + " + (items.size() - MAX_LISTED) + " more..." : "");
  }

  private KindColumns fill(ApiKind kind) {
    return switch (kind) {
      case POD -> pod();
      case SERVICE -> service();
      case NODE -> node();
      case EVENT -> event();
      case JOB -> job();
      case CLAIM, VOLUME -> storage(kind);
      case CONFIG_MAP ->
          add("Data", object.tree("data").size() + object.tree("binaryData").size()).age();
      case SECRET -> text("Type", "type").add("Data", object.tree("data").size()).age();
      case SERVICE_ACCOUNT -> add("Secrets", object.trees("secrets").size()).age();
      case NAMESPACE -> text("Status", "status.phase").age();
      case DEFINITION, ROLE, CLUSTER_ROLE, LIMIT_RANGE, CSI_CAPACITY ->
          text("Created At", "metadata.creationTimestamp");
      case CUSTOM ->
          throw new IllegalArgumentException("a custom resource has the columns of its definition");
      case REPLICATION_CONTROLLER ->
          number("Desired", "spec.replicas")
              .number("Current", "status.replicas")
              .number("Ready", "status.readyReplicas")
              .age()
              .containers("spec.template")
              .add("Selector", labels("spec.selector"));
      case POD_TEMPLATE ->
          containerNames("template").add("Pod Labels", labels("template.metadata.labels"));
      case AUTOSCALER ->
          add(
                  "Reference",
                  object.text("spec.scaleTargetRef.kind")
                      + "/"
                      + object.text("spec.scaleTargetRef.name"))
              .add("Targets", AutoscalerTargets.of(object))
              .add("MinPods", Long.toString(object.number("spec.minReplicas")))
              .number("MaxPods", "spec.maxReplicas")
              .number("Replicas", "status.currentReplicas")
              .age();
      case NETWORK_POLICY ->
          add(
                  "Pod-Selector",
                  object.has("spec.podSelector")
                      ? Selector.at(object, "spec.podSelector").toString()
                      : NONE)
              .age();
      case ROLE_BINDING, CLUSTER_ROLE_BINDING ->
          add("Role", object.text("roleRef.kind") + "/" + object.text("roleRef.name"))
              .age()
              .wide()
              .add("Users", subjects("User"))
              .add("Groups", subjects("Group"))
              .add("ServiceAccounts", subjects("ServiceAccount"));
      case MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS -> size("Webhooks", "webhooks").age();
      case INGRESS_CLASS ->
          text("Controller", "spec.controller")
              .add("Parameters", reference(object.tree("spec.parameters")))
              .age();
      case API_SERVICE ->
          add(
                  "Service",
                  object.has("spec.service")
                      ? object.text("spec.service.namespace")
                          + "/"
                          + object.text("spec.service.name")
                      : "Local")
              .add("Available", Conditions.find(object, "Available").text("status", "Unknown"))
              .age();
      case ADMISSION_POLICY ->
          size("Validations", "spec.validations")
              .add(
                  "ParamKind",
                  object.has("spec.paramKind")
                      ? object.text("spec.paramKind.apiVersion")
                          + "/"
                          + object.text("spec.paramKind.kind")
                      : UNSET)
              .age();
      case ADMISSION_BINDING ->
          text("PolicyName", "spec.policyName")
              .add("ParamRef", object.text("spec.paramRef.name", UNSET))
              .age();
      case SIGNING_REQUEST ->
          age()
              .text("SignerName", "spec.signerName")
              .add(
                  "Condition",
                  joined(object.trees("status.conditions"), one -> one.text("type"), "Pending"));
      case CSI_DRIVER ->
          add("AttachRequired", object.flag("spec.attachRequired"))
              .add("PodInfoOnMount", object.flag("spec.podInfoOnMount"))
              .add("StorageCapacity", object.flag("spec.storageCapacity"))
              .add(
                  "TokenRequests",
                  joined(object.trees("spec.tokenRequests"), one -> one.text("audience"), UNSET))
              .add("RequiresRepublish", object.flag("spec.requiresRepublish"))
              .add("Modes", String.join(",", object.texts("spec.volumeLifecycleModes")))
              .age();
      case CSI_NODE -> size("Drivers", "spec.drivers").age();
      case RUNTIME_CLASS -> text("Handler", "handler").age();
      case VOLUME_ATTRIBUTES -> text("DriverName", "driverName").age();
      case SERVICE_RANGE -> add("CIDRs", String.join(",", object.texts("spec.cidrs"))).age();
      case VOLUME_ATTACHMENT ->
          text("Attacher", "spec.attacher")
              .text("PV", "spec.source.persistentVolumeName")
              .text("Node", "spec.nodeName")
              .add("Attached", object.flag("status.attached"))
              .age();
      case IP_ADDRESS,
          FLOW_SCHEMA,
          PRIORITY_LEVEL,
          DEVICE_CLASS,
          RESOURCE_CLAIM,
          RESOURCE_CLAIM_TEMPLATE,
          RESOURCE_SLICE ->
          age();
      case LEASE -> text("Holder", "spec.holderIdentity").age();
      case QUOTA -> add("Request", quota(false)).add("Limit", quota(true)).age();
      case DEPLOYMENT ->
          ratio("Ready", "status.readyReplicas", "spec.replicas")
              .number("Up-to-date", "status.updatedReplicas")
              .number("Available", "status.availableReplicas")
              .age()
              .containers("spec.template")
              .selector("spec.selector");
      case REPLICA_SET ->
          number("Desired", "spec.replicas")
              .number("Current", "status.replicas")
              .number("Ready", "status.readyReplicas")
              .age()
              .containers("spec.template")
              .selector("spec.selector");
      case STATEFUL_SET ->
          ratio("Ready", "status.readyReplicas", "spec.replicas").age().containers("spec.template");
      case DAEMON_SET ->
          number("Desired", "status.desiredNumberScheduled")
              .number("Current", "status.currentNumberScheduled")
              .number("Ready", "status.numberReady")
              .number("Up-to-date", "status.updatedNumberScheduled")
              .number("Available", "status.numberAvailable")
              .add("Node Selector", labels("spec.template.spec.nodeSelector"))
              .age()
              .containers("spec.template")
              .selector("spec.selector");
      case CONTROLLER_REVISION ->
          add(
                  "Controller",
                  Owners.controller(object).isEmpty()
                      ? NONE
                      : Owners.controller(object).text("kind").toLowerCase(Locale.ROOT)
                          + ".apps/"
                          + Owners.controller(object).text("name"))
              .number("Revision", "revision")
              .age();
      case CRON_JOB ->
          text("Schedule", "spec.schedule")
              .orNone("Timezone", "spec.timeZone")
              .add("Suspend", object.flag("spec.suspend") ? "True" : "False")
              .add("Active", object.trees("status.active").size())
              .add(
                  "Last Schedule",
                  object.has("status.lastScheduleTime")
                      ? since(object.text("status.lastScheduleTime"))
                      : NONE)
              .age()
              .containers("spec.jobTemplate.spec.template")
              .selector("spec.jobTemplate.spec.selector");
      case BUDGET ->
          add("Min Available", Objects.toString(object.at("spec.minAvailable"), "N/A"))
              .add("Max Unavailable", Objects.toString(object.at("spec.maxUnavailable"), "N/A"))
              .number("Allowed Disruptions", "status.disruptionsAllowed")
              .age();
      case PRIORITY_CLASS ->
          number("Value", "value")
              .add("Global-Default", object.flag("globalDefault"))
              .age()
              .text("PreemptionPolicy", "preemptionPolicy");
      case STORAGE_CLASS ->
          text("Provisioner", "provisioner")
              .text("ReclaimPolicy", "reclaimPolicy")
              .text("VolumeBindingMode", "volumeBindingMode")
              .add("AllowVolumeExpansion", object.flag("allowVolumeExpansion"))
              .age();
      case INGRESS ->
          orNone("Class", "spec.ingressClassName")
              .add(
                  "Hosts",
                  few(
                      object.trees("spec.rules").stream()
                          .filter(rule -> rule.has("host"))
                          .map(rule -> rule.text("host"))
                          .toList(),
                      "*"))
              .add("Address", String.join(",", balancers()))
              .add("Ports", object.has("spec.tls") ? "80, 443" : "80")
              .age();
      case ENDPOINTS ->
          add(
                  "Endpoints",
                  few(
                      object.trees("subsets").stream().flatMap(KindColumns::addresses).toList(),
                      object.has("subsets") ? "" : NONE))
              .age();
      case ENDPOINT_SLICE ->
          text("AddressType", "addressType")
              .add(
                  "Ports",
                  few(
                      object.trees("ports").stream()
                          .map(port -> Objects.toString(port.get("port"), "*"))
                          .toList(),
                      UNSET))
              .add(
                  "Endpoints",
                  few(
                      object.trees("endpoints").stream()
                          .flatMap(one -> one.texts("addresses").stream())
                          .toList(),
                      UNSET))
              .age();
    };
  }

  private KindColumns pod() {
    PodSummary summary = PodSummary.of(object);
    List<Tree> gates = object.trees("spec.readinessGates");
    return add("Ready", summary.ready() + "/" + summary.total())
        .add("Status", summary.status())
        .add(
            "Restarts",
            summary.restarts()
                + (summary.restarts() == 0 || summary.lastRestart().isEmpty()
                    ? ""
                    : " (" + since(summary.lastRestart()) + " ago)"))
        .age()
        .wide()
        .orNone("IP", "status.podIP")
        .orNone("Node", "spec.nodeName")
        .orNone("Nominated Node", "status.nominatedNodeName")
        .add(
            "Readiness Gates",
            gates.isEmpty()
                ? NONE
                : gates.stream()
                        .filter(gate -> Conditions.holds(object, gate.text("conditionType")))
                        .count()
                    + "/"
                    + gates.size());
  }

  private List<String> balancers() {
    return object.trees("status.loadBalancer.ingress").stream()
        .map(one -> one.text("ip", one.text("hostname")))
        .toList();
  }

  private KindColumns service() {
    List<String> external =
        Stream.concat(balancers().stream(), object.texts("spec.externalIPs").stream()).toList();
    return text("Type", "spec.type")
        .orNone("Cluster-IP", "spec.clusterIP")
        .add(
            "External-IP",
            object.text(
                "spec.externalName",
                joined(
                    external,
                    one -> one,
                    object.text("spec.type").equals("LoadBalancer") ? "<pending>" : NONE)))
        .add(
            "Port(s)",
            joined(
                object.trees("spec.ports"),
                port ->
                    port.number("port")
                        + (port.has("nodePort") ? ":" + port.number("nodePort") : "")
                        + "/"
                        + port.text("protocol"),
                NONE))
        .age()
        .wide()
        .add("Selector", labels("spec.selector"));
  }

  private static Stream<String> addresses(Tree subset) {
    List<String> ports =
        subset.has("ports")
            ? subset.trees("ports").stream().map(port -> ":" + port.number("port")).toList()
            : List.of("");
    return ports.stream()
        .flatMap(
            port -> subset.trees("addresses").stream().map(address -> address.text("ip") + port));
  }

  private KindColumns node() {
    String prefix = "node-role.kubernetes.io/";
    String ready =
        Conditions.find(object, "Ready").isEmpty()
            ? "Unknown"
            : Conditions.holds(object, "Ready") ? "Ready" : "NotReady";
    return add("Status", ready + (object.flag("spec.unschedulable") ? ",SchedulingDisabled" : ""))
        .add(
            "Roles",
            joined(
                object.labels().keys().stream().filter(key -> key.startsWith(prefix)).toList(),
                key -> key.substring(prefix.length()),
                NONE))
        .age()
        .text("Version", "status.nodeInfo.kubeletVersion")
        .wide()
        .add("Internal-IP", Nodes.address(object).isEmpty() ? NONE : Nodes.address(object))
        .add("External-IP", NONE)
        .text("OS-Image", "status.nodeInfo.osImage")
        .text("Kernel-Version", "status.nodeInfo.kernelVersion")
        .text("Container-Runtime", "status.nodeInfo.containerRuntimeVersion");
  }

  private KindColumns event() {
    String first = object.text("firstTimestamp", object.text("eventTime"));
    add("Last Seen", since(object.text("lastTimestamp", first)))
        .text("Type", "type")
        .text("Reason", "reason")
        .add(
            "Object",
            object.text("involvedObject.kind").toLowerCase(Locale.ROOT)
                + "/"
                + object.text("involvedObject.name"))
        .wide()
        .text("Subobject", "involvedObject.fieldPath")
        .add(
            "Source",
            object.text("source.component")
                + (object.has("source.host") ? ", " + object.text("source.host") : ""));
    priority = 0;
    return add("Message", object.text("message").strip())
        .wide()
        .add("First Seen", since(first))
        .add("Count", object.number("count", 1))
        .add("Name", object.name());
  }

  private KindColumns job() {
    String status =
        Stream.of("Complete", "Failed", "Suspended", "FailureTarget", "SuccessCriteriaMet")
            .filter(type -> Conditions.holds(object, type))
            .findFirst()
            .orElse(object.isDeleting() ? "Terminating" : "Running");
    long parallelism = object.number("spec.parallelism");
    long endNanos =
        object.has("status.completionTime")
            ? Times.parse(object.text("status.completionTime"))
            : nowNanos;
    return add("Status", status)
        .add(
            "Completions",
            object.number("status.succeeded")
                + "/"
                + object.number("spec.completions", 1)
                + (!object.has("spec.completions") && parallelism > 1 ? " of " + parallelism : ""))
        .add(
            "Duration",
            object.has("status.startTime")
                ? Times.age(endNanos - Times.parse(object.text("status.startTime")))
                : "")
        .age()
        .containers("spec.template")
        .selector("spec.selector");
  }

  private KindColumns storage(ApiKind kind) {
    String phase = object.isDeleting() ? "Terminating" : object.text("status.phase");
    Tree sized = object.tree(kind == ApiKind.CLAIM ? "status" : "spec");
    String modes =
        joined(
            sized.texts("accessModes"),
            mode ->
                mode.replace("ReadOnly", "RO")
                    .replace("ReadWrite", "RW")
                    .replace("Once", "O")
                    .replace("Many", "X")
                    .replace("Pod", "P"),
            "");
    if (kind == ApiKind.CLAIM) {
      add("Status", phase).text("Volume", "spec.volumeName");
    }
    add("Capacity", sized.text("capacity.storage")).add("Access Modes", modes);
    if (kind == ApiKind.VOLUME) {
      text("Reclaim Policy", "spec.persistentVolumeReclaimPolicy")
          .add("Status", phase)
          .add(
              "Claim",
              object.has("spec.claimRef")
                  ? object.text("spec.claimRef.namespace") + "/" + object.text("spec.claimRef.name")
                  : "");
    }
    text("StorageClass", "spec.storageClassName")
        .add("VolumeAttributesClass", object.text("spec.volumeAttributesClassName", "<unset>"));
    return (kind == ApiKind.VOLUME ? text("Reason", "status.reason") : this)
        .age()
        .wide()
        .text("VolumeMode", "spec.volumeMode");
  }

  private String quota(boolean limits) {
    Tree hard = object.tree("status.hard");
    return hard.keys().stream()
        .filter(name -> name.startsWith("limits.") == limits)
        .map(name -> name + ": " + object.tree("status.used").value(name) + "/" + hard.value(name))
        .collect(Collectors.joining(", "));
  }
}
