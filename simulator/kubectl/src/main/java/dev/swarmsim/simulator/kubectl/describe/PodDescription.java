package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a pod or a pod template, with its containers and volumes. */
final class PodDescription {
  private PodDescription() {}

  static void pod(Description text) {
    Tree pod = text.object();
    text.names()
        .optional("Priority", "spec.priority")
        .optional("Priority Class Name", "spec.priorityClassName")
        .optional("Service Account", "spec.serviceAccountName")
        .field(
            "Node",
            Pods.node(pod).isEmpty()
                ? Description.NONE
                : Pods.node(pod) + "/" + pod.text("status.hostIP"));
    if (pod.has("status.startTime")) {
      text.field("Start Time", Description.date(pod.text("status.startTime")));
    }
    text.metadata();
    if (pod.isDeleting() && !Pods.isFinished(pod)) {
      text.field(
              "Status",
              "Terminating (lasts " + text.age(pod.text("metadata.deletionTimestamp")) + ")")
          .field(
              "Termination Grace Period", pod.number("metadata.deletionGracePeriodSeconds") + "s");
    } else {
      text.field("Status", Pods.phase(pod));
    }
    text.optional("Reason", "status.reason")
        .optional("Message", "status.message")
        .field("IP", pod.text("status.podIP"))
        .heading(0, "IPs", !pod.has("status.podIPs"));
    pod.trees("status.podIPs").forEach(address -> text.field(1, "IP", address.text("ip")));
    text.controller().optional("NominatedNodeName", "status.nominatedNodeName");
    containers(text, pod, "");
    if (pod.has("status.conditions")) {
      text.line(0, "Conditions:").line(1, "Type\tStatus");
      pod.trees("status.conditions")
          .forEach(one -> text.line(1, one.text("type") + " \t" + one.text("status") + " "));
    }
    volumes(text, pod, "");
    text.field("QoS Class", pod.text("status.qosClass"));
    placement(text, pod, "");
    spread(text, pod, "");
    text.events();
  }

  static void template(Description text, Tree template) {
    text.line(0, "Pod Template:").labels("  Labels", template.labels());
    if (!template.annotations().isEmpty()) {
      text.annotations("  Annotations", template.annotations());
    }
    if (template.has("spec.serviceAccountName")) {
      text.field(1, "Service Account", template.text("spec.serviceAccountName"));
    }
    containers(text, template, "  ");
    volumes(text, template, "  ");
    spread(text, template, "  ");
    if (template.has("spec.priorityClassName")) {
      text.field(1, "Priority Class Name", template.text("spec.priorityClassName"));
    }
    placement(text, template, "  ");
  }

  private static void placement(Description text, Tree pod, String indent) {
    text.labels(indent + "Node-Selectors", pod.tree("spec.nodeSelector"))
        .list(
            indent + "Tolerations",
            pod.trees("spec.tolerations").stream()
                .sorted(Comparator.comparing(one -> one.text("key")))
                .map(PodDescription::toleration)
                .toList());
  }

  private static String toleration(Tree toleration) {
    String text = ClusterDescription.taint(toleration);
    if (toleration.text("operator").equals("Exists") && !toleration.has("value")) {
      text += text.isEmpty() ? "op=Exists" : " op=Exists";
    }
    return toleration.has("tolerationSeconds")
        ? text + " for " + toleration.number("tolerationSeconds") + "s"
        : text;
  }

  private static void spread(Description text, Tree pod, String indent) {
    if (pod.has("spec.topologySpreadConstraints")) {
      text.list(
          indent + "Topology Spread Constraints",
          pod.trees("spec.topologySpreadConstraints").stream()
              .sorted(Comparator.comparing(one -> one.text("topologyKey")))
              .map(one ->
                  "%s:%s when max skew %d is exceeded%s"
                      .formatted(
                          one.text("topologyKey"),
                          one.text("whenUnsatisfiable"),
                          one.number("maxSkew"),
                          one.has("labelSelector")
                              ? " for selector " + Selector.at(one, "labelSelector")
                              : ""))
              .toList());
    }
  }

  private static void containers(Description text, Tree pod, String indent) {
    if (pod.has("spec.initContainers")) {
      text.line(0, indent + "Init Containers:");
      pod.trees("spec.initContainers")
          .forEach(one -> container(text, one, pod.trees("status.initContainerStatuses"), indent));
    }
    text.line(0, indent + "Containers:");
    pod.trees("spec.containers")
        .forEach(one -> container(text, one, pod.trees("status.containerStatuses"), indent));
  }

  private static void container(
      Description text, Tree container, List<Tree> statuses, String indent) {
    Optional<Tree> status =
        statuses.stream()
            .filter(one -> one.text("name").equals(container.text("name")))
            .findFirst();
    text.line(1, (indent.isEmpty() ? "" : " ") + container.text("name") + ":");
    status.ifPresent(one -> text.field(2, "Container ID", one.text("containerID")));
    text.field(2, "Image", container.text("image"));
    status.ifPresent(one -> text.field(2, "Image ID", one.text("imageID")));
    ports(text, container, "Port", "containerPort");
    ports(text, container, "Host Port", "hostPort");
    for (String name : List.of("Command", "Args")) {
      List<String> words = container.texts(name.toLowerCase(Locale.ROOT));
      if (!words.isEmpty()) {
        text.line(2, name + ":");
        words.forEach(word -> Stream.of(word.split("\n", -1)).forEach(line -> text.line(3, line)));
      }
    }
    status.ifPresent(one -> {
      state(text, "State", one.tree("state"));
      if (one.has("lastState.terminated")) {
        state(text, "Last State", one.tree("lastState"));
      }
      text.field(2, "Ready", one.flag("ready") ? "True" : "False")
          .field(2, "Restart Count", one.number("restartCount"));
    });
    for (String name : List.of("Limits", "Requests")) {
      Tree amounts = container.tree("resources." + name.toLowerCase(Locale.ROOT));
      if (!amounts.isEmpty()) {
        text.line(2, name + ":");
        amounts.forEach((resource, amount) -> text.field(3, resource, amount));
      }
    }
    for (String name : List.of("Liveness", "Readiness", "Startup")) {
      if (container.get(name.toLowerCase(Locale.ROOT) + "Probe") instanceof Tree probe) {
        text.field(2, name, probe(probe));
      }
    }
    environment(text, container, indent.isEmpty());
    text.heading(2, "Mounts", !container.has("volumeMounts"));
    container.trees("volumeMounts").stream()
        .sorted(Comparator.comparing(mount -> mount.text("mountPath")))
        .forEach(mount ->
            text.line(
                3,
                "%s from %s (%s%s)"
                    .formatted(
                        mount.text("mountPath"),
                        mount.text("name"),
                        mount.flag("readOnly") ? "ro" : "rw",
                        mount.has("subPath") ? ",path=\"" + mount.text("subPath") + "\"" : "")));
  }

  private static void ports(Description text, Tree container, String name, String field) {
    List<String> ports =
        container.trees("ports").stream()
            .map(port ->
                port.number(field)
                    + "/"
                    + port.text("protocol")
                    + (port.has("name") ? " (" + port.text("name") + ")" : ""))
            .toList();
    text.field(
        2, ports.size() > 1 ? name + "s" : name, Description.orNone(String.join(", ", ports)));
  }

  private static void state(Description text, String name, Tree state) {
    String phase =
        state.has("running") ? "Running" : state.has("terminated") ? "Terminated" : "Waiting";
    Tree details = state.tree(phase.toLowerCase(Locale.ROOT));
    text.field(2, name, phase);
    if (details.has("reason")) {
      text.field(3, "Reason", details.text("reason"));
    }
    if (state.has("terminated")) {
      if (details.has("message")) {
        text.field(3, "Message", details.text("message"));
      }
      text.field(3, "Exit Code", details.number("exitCode"))
          .field(3, "Started", Description.date(details.text("startedAt")))
          .field(3, "Finished", Description.date(details.text("finishedAt")));
    } else if (state.has("running")) {
      text.field(3, "Started", Description.date(details.text("startedAt")));
    }
  }

  private static String probe(Tree probe) {
    String handler;
    if (probe.has("exec")) {
      handler = "exec [" + String.join(" ", probe.texts("exec.command")) + "]";
    } else if (probe.get("httpGet") instanceof Tree http) {
      handler =
          "http-get %s://%s:%s%s"
              .formatted(
                  http.text("scheme").toLowerCase(Locale.ROOT),
                  http.text("host"),
                  http.at("port"),
                  http.text("path"));
    } else if (probe.get("tcpSocket") instanceof Tree tcp) {
      handler = "tcp-socket " + tcp.text("host") + ":" + tcp.at("port");
    } else {
      handler = "grpc <pod>:" + probe.number("grpc.port") + " " + probe.text("grpc.service");
    }
    return "%s delay=%ds timeout=%ds period=%ds #success=%d #failure=%d"
        .formatted(
            handler,
            probe.number("initialDelaySeconds"),
            probe.number("timeoutSeconds"),
            probe.number("periodSeconds"),
            probe.number("successThreshold"),
            probe.number("failureThreshold"));
  }

  private static void environment(Description text, Tree container, boolean ofPod) {
    if (container.has("envFrom")) {
      text.line(2, "Environment Variables from:");
    }
    for (Tree source : container.trees("envFrom")) {
      Tree reference = source.tree(source.has("secretRef") ? "secretRef" : "configMapRef");
      text.line(
          3,
          "%s\t%s%s\tOptional: %b"
              .formatted(
                  reference.text("name"),
                  source.has("secretRef") ? "Secret" : "ConfigMap",
                  source.has("prefix") ? " with prefix '" + source.text("prefix") + "'" : "",
                  reference.flag("optional")));
    }
    text.heading(2, "Environment", !container.has("env"));
    for (Tree variable : container.trees("env")) {
      Tree from = variable.tree("valueFrom");
      String value = variable.text("value").replace("\n", "\n      \t");
      if (from.get("fieldRef") instanceof Tree field) {
        String path = field.text("fieldPath");
        value =
            "%s (%s:%s)"
                .formatted(
                    ofPod && path.startsWith("metadata.") ? text.object().text(path) : "",
                    field.text("apiVersion"),
                    path);
      } else if (from.get("resourceFieldRef") instanceof Tree field) {
        value = "(" + field.text("resource") + ")";
      } else if (from.get("secretKeyRef") instanceof Tree key) {
        value =
            "<set to the key '%s' in secret '%s'>\tOptional: %b"
                .formatted(key.text("key"), key.text("name"), key.flag("optional"));
      } else if (from.get("configMapKeyRef") instanceof Tree key) {
        value =
            "<set to the key '%s' of config map '%s'>\tOptional: %b"
                .formatted(key.text("key"), key.text("name"), key.flag("optional"));
      }
      text.field(3, variable.text("name"), value);
    }
  }

  private static void volumes(Description text, Tree pod, String indent) {
    text.heading(0, indent + "Volumes", !pod.has("spec.volumes"));
    for (Tree volume : pod.trees("spec.volumes")) {
      text.line(1, (indent.isEmpty() ? "" : " ") + volume.text("name") + ":");
      volume.put("name", null).forEach((type, source) -> volume(text, type, (Tree) source));
    }
  }

  static void volume(Description text, String type, Tree source) {
    switch (type) {
      case "emptyDir" ->
          text.field(2, "Type", "EmptyDir (a temporary directory that shares a pod's lifetime)")
              .field(2, "Medium", source.text("medium"))
              .field(2, "SizeLimit", source.text("sizeLimit", "<unset>"));
      case "hostPath" ->
          text.field(2, "Type", "HostPath (bare host directory volume)")
              .field(2, "Path", source.text("path"))
              .field(2, "HostPathType", source.text("type"));
      case "configMap" ->
          text.field(2, "Type", "ConfigMap (a volume populated by a ConfigMap)")
              .field(2, "Name", source.text("name"))
              .field(2, "Optional", source.flag("optional"));
      case "secret" ->
          text.field(2, "Type", "Secret (a volume populated by a Secret)")
              .field(2, "SecretName", source.text("secretName"))
              .field(2, "Optional", source.flag("optional"));
      case "persistentVolumeClaim" ->
          text.field(
                  2,
                  "Type",
                  "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same"
                      + " namespace)")
              .field(2, "ClaimName", source.text("claimName"))
              .field(2, "ReadOnly", source.flag("readOnly"));
      case "projected" -> {
        text.field(
            2, "Type", "Projected (a volume that contains injected data from multiple sources)");
        source.trees("sources").forEach(part -> projection(text, part));
      }
      default -> text.field(2, "Type", type);
    }
  }

  private static void projection(Description text, Tree part) {
    if (part.has("downwardAPI")) {
      text.field(2, "DownwardAPI", true);
    } else if (part.has("serviceAccountToken")) {
      text.field(2, "TokenExpirationSeconds", part.number("serviceAccountToken.expirationSeconds"));
    } else {
      Tree source = part.tree(part.has("secret") ? "secret" : "configMap");
      text.field(2, part.has("secret") ? "SecretName" : "ConfigMapName", source.text("name"))
          .field(2, "Optional", source.flag("optional"));
    }
  }
}
