package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;

/** Describes an ingress, with the endpoints of its backends. */
final class IngressDescription {
  private IngressDescription() {}

  static void ingress(Description text) {
    Tree ingress = text.object();
    List<String> addresses =
        ingress.trees("status.loadBalancer.ingress").stream()
            .map(one -> one.text("ip", one.text("hostname")))
            .toList();
    String fallback =
        ingress.has("spec.defaultBackend")
            ? backend(text, ingress.tree("spec.defaultBackend"))
            : "<default>";
    text.field("Name", ingress.name())
        .labels("Labels", ingress.labels())
        .field("Namespace", ingress.namespace())
        .field("Address", String.join(",", addresses))
        .value("Ingress Class", "spec.ingressClassName", Description.NONE)
        .field("Default backend", fallback);
    if (ingress.has("spec.tls")) {
      text.line(0, "TLS:");
    }
    for (Tree tls : ingress.trees("spec.tls")) {
      text.line(
          1,
          (tls.has("secretName") ? tls.text("secretName") + " terminates " : "SNI routes ")
              + String.join(",", tls.texts("hosts")));
    }
    text.line(0, "Rules:").tableHead("Host\tPath\tBackends");
    List<Tree> rules =
        ingress.trees("spec.rules").stream().filter(rule -> rule.has("http")).toList();
    for (Tree rule : rules) {
      text.line(1, rule.text("host", "*") + "\t");
      rule.trees("http.paths")
          .forEach(path ->
              text.line(2, "\t" + path.text("path") + " \t" + backend(text, path.tree("backend"))));
    }
    if (rules.isEmpty()) {
      text.line(1, "*\t*\t" + fallback);
    }
    text.annotations("Annotations", ingress.annotations()).events();
  }

  private static String backend(Description text, Tree backend) {
    if (!backend.has("service")) {
      return "APIGroup: %s, Kind: %s, Name: %s"
          .formatted(
              backend.text("resource.apiGroup", Description.NONE),
              backend.text("resource.kind"),
              backend.text("resource.name"));
    }
    String name = backend.text("service.name");
    Tree port = backend.tree("service.port");
    String target = name + ":" + port.text("name", Long.toString(port.number("number")));
    Optional<Tree> service =
        text.related(ApiKind.SERVICE)
            .filter(one -> one.key().equals(text.object().namespace() + "/" + name))
            .findFirst();
    if (service.isEmpty()) {
      return target + " (<error: services \"" + name + "\" not found>)";
    }
    String portName =
        service.get().trees("spec.ports").stream()
            .filter(one -> one.number("port") == port.number("number"))
            .map(one -> one.text("name"))
            .findFirst()
            .orElse(port.text("name"));
    return target + " (" + ClusterDescription.endpoints(text, name, portName) + ")";
  }
}
