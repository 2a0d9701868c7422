package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes services, nodes, config maps and secrets. */
final class ClusterDescription {
  private static final int MAX_ENDPOINTS = 3;

  private ClusterDescription() {}

  static void service(Description text) {
    Tree service = text.object();
    text.names()
        .metadata()
        .field(
            "Selector",
            Description.orNone(Selector.ofLabels(service.tree("spec.selector")).toString()))
        .field("Type", service.text("spec.type"))
        .optional("IP Family Policy", "spec.ipFamilyPolicy")
        .field(
            "IP Families", Description.orNone(String.join(",", service.texts("spec.ipFamilies"))))
        .field("IP", service.text("spec.clusterIP"))
        .field("IPs", Description.orNone(String.join(",", service.texts("spec.clusterIPs"))));
    if (service.has("spec.externalIPs")) {
      text.field("External IPs", String.join(",", service.texts("spec.externalIPs")));
    }
    text.optional("Desired LoadBalancer IP", "spec.loadBalancerIP")
        .optional("External Name", "spec.externalName");
    if (service.has("status.loadBalancer.ingress")) {
      text.field(
          "LoadBalancer Ingress",
          service.trees("status.loadBalancer.ingress").stream()
              .map(one ->
                  one.text("ip", one.text("hostname"))
                      + (one.has("ipMode") ? " (" + one.text("ipMode") + ")" : ""))
              .collect(Collectors.joining(", ")));
    }
    for (Tree port : service.trees("spec.ports")) {
      String name = port.text("name", "<unset>");
      String protocol = "/" + port.text("protocol");
      text.field("Port", name + "\t" + port.number("port") + protocol)
          .field("TargetPort", port.at("targetPort") + protocol);
      if (port.has("nodePort")) {
        text.field("NodePort", name + "\t" + port.number("nodePort") + protocol);
      }
      text.field("Endpoints", endpoints(text, text.object().name(), port.text("name")));
    }
    text.optional("Session Affinity", "spec.sessionAffinity")
        .optional("External Traffic Policy", "spec.externalTrafficPolicy")
        .optional("Internal Traffic Policy", "spec.internalTrafficPolicy")
        .optional("HealthCheck NodePort", "spec.healthCheckNodePort")
        .events();
  }

  static String endpoints(Description text, String service, String portName) {
    List<Tree> slices =
        text.related(ApiKind.ENDPOINT_SLICE)
            .filter(slice -> slice.labels().value("kubernetes.io/service-name").equals(service))
            .toList();
    var ready = new ArrayList<String>();
    for (Tree slice : slices) {
      slice.trees("ports").stream()
          .filter(port -> port.text("name").equals(portName))
          .forEach(port ->
              slice.trees("endpoints").stream()
                  .filter(endpoint -> !endpoint.isOff("conditions.ready"))
                  .forEach(endpoint ->
                      ready.add(
                          endpoint.texts("addresses").getFirst() + ":" + port.number("port"))));
    }
    if (ready.size() > MAX_ENDPOINTS) {
      return "%s + %d more..."
          .formatted(
              String.join(",", ready.subList(0, MAX_ENDPOINTS)), ready.size() - MAX_ENDPOINTS);
    }
    return slices.isEmpty() ? Description.NONE : String.join(",", ready);
  }

  /** Returns a taint or a toleration as {@code key=value:effect}. */
  static String taint(Tree taint) {
    return taint.text("key")
        + (taint.has("value") ? "=" + taint.text("value") : "")
        + (taint.has("effect") ? ":" + taint.text("effect") : "");
  }

  static void node(Description text) {
    Tree node = text.object();
    String role = "node-role.kubernetes.io/";
    text.names()
        .field(
            "Roles",
            Description.orNone(
                node.labels().keys().stream()
                    .filter(key -> key.startsWith(role))
                    .map(key -> key.substring(role.length()))
                    .collect(Collectors.joining(","))))
        .metadata()
        .created()
        .list(
            "Taints",
            Nodes.taints(node).stream()
                .sorted(Comparator.comparing(one -> one.text("effect") + "," + one.text("key")))
                .map(ClusterDescription::taint)
                .toList())
        .field("Unschedulable", node.flag("spec.unschedulable"));
    text.related(ApiKind.LEASE)
        .filter(lease -> lease.key().equals("kube-node-lease/" + node.name()))
        .forEach(lease ->
            text.line(0, "Lease:")
                .field(1, "HolderIdentity", lease.text("spec.holderIdentity"))
                .field(1, "AcquireTime", "<unset>")
                .field(1, "RenewTime", Description.date(lease.text("spec.renewTime"))));
    text.line(0, "Conditions:")
        .line(1, "Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage")
        .line(1, "----\t------\t-----------------\t------------------\t------\t-------");
    for (Tree one : node.trees("status.conditions")) {
      text.line(
          1,
          String.join(
              " \t",
              one.text("type"),
              one.text("status"),
              Description.date(one.text("lastHeartbeatTime")),
              Description.date(one.text("lastTransitionTime")),
              one.text("reason"),
              one.text("message")));
    }
    text.line(0, "Addresses:");
    node.trees("status.addresses")
        .forEach(address -> text.field(1, address.text("type"), address.text("address")));
    for (String name : List.of("Capacity", "Allocatable")) {
      text.line(0, name + ":");
      node.tree("status." + name.toLowerCase(Locale.ROOT))
          .forEach((resource, amount) -> text.field(1, resource, amount));
    }
    Tree info = node.tree("status.nodeInfo");
    text.line(0, "System Info:")
        .field(1, "Machine ID", info.text("machineID"))
        .field(1, "System UUID", info.text("systemUUID"))
        .field(1, "Boot ID", info.text("bootID"))
        .field(1, "Kernel Version", info.text("kernelVersion"))
        .field(1, "OS Image", info.text("osImage"))
        .field(1, "Operating System", info.text("operatingSystem"))
        .field(1, "Architecture", info.text("architecture"))
        .field(1, "Container Runtime Version", info.text("containerRuntimeVersion"))
        .field(1, "Kubelet Version", info.text("kubeletVersion"))
        .field(1, "Kube-Proxy Version", info.text("kubeProxyVersion"))
        .optional("PodCIDR", "spec.podCIDR");
    if (node.has("spec.podCIDRs")) {
      text.field("PodCIDRs", String.join(",", node.texts("spec.podCIDRs")));
    }
    load(
        text,
        text.related(ApiKind.POD)
            .filter(pod -> Pods.node(pod).equals(node.name()) && !Pods.isFinished(pod))
            .toList());
    text.events();
  }

  private static void load(Description text, List<Tree> pods) {
    Tree node = text.object();
    text.field("Non-terminated Pods", "(" + pods.size() + " in total)")
        .tableHead(
            "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge");
    for (Tree pod : pods) {
      text.line(
          1,
          String.join(
              "\t",
              pod.namespace(),
              pod.name(),
              "",
              shares(node, List.of(pod), "cpu"),
              shares(node, List.of(pod), "memory"),
              text.age(pod.text("metadata.creationTimestamp"))));
    }
    text.line(0, "Allocated resources:")
        .line(1, "(Total limits may be over 100 percent, i.e., overcommitted.)")
        .tableHead("Resource\tRequests\tLimits");
    Stream.of("cpu", "memory", "ephemeral-storage")
        .forEach(resource -> text.line(1, resource + "\t" + shares(node, pods, resource)));
  }

  /** Returns the cells with the requests and the limits of some pods. */
  private static String shares(Tree node, List<Tree> pods, String resource) {
    long whole = Quantity.parse(node.tree("status.allocatable").text(resource, "0")).millis();
    return Stream.of("requests", "limits")
        .map(part ->
            pods.stream()
                .flatMap(pod -> Stream.ofNullable(Pods.resources(pod, part).get(resource)))
                .reduce(Quantity::plus)
                .orElse(Quantity.ZERO))
        .map(sum ->
            "%s (%d%%)".formatted(sum, whole == 0 ? 0 : (long) (100.0 * sum.millis() / whole)))
        .collect(Collectors.joining("\t"));
  }

  static void configMap(Description text) {
    text.names().metadata().line(0, "\nData\n====");
    text.object()
        .tree("data")
        .forEach((key, value) -> text.line(0, key + ":\n----\n" + value + "\n"));
    text.line(0, "\nBinaryData\n====");
    text.object()
        .tree("binaryData")
        .forEach((key, value) -> text.line(0, key + ": " + size(value)));
    text.line(0, "").events();
  }

  static void secret(Description text) {
    text.names()
        .metadata()
        .line(0, "")
        .field("Type", text.object().text("type"))
        .line(0, "\nData\n====");
    text.object().tree("data").forEach((key, value) -> text.field(key, size(value)));
  }

  private static String size(Object base64) {
    return Base64.getMimeDecoder().decode(base64.toString()).length + " bytes";
  }
}
