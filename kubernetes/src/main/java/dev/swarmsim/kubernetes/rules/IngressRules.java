package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The rules of an ingress, which is only stored. */
final class IngressRules implements KindRules {
  private static final String DEFAULT_CLASS = "ingressclass.kubernetes.io/is-default-class";
  private static final String CLASS = "kubernetes.io/ingress.class";

  /** Gives an ingress without a class the newest of the default classes. */
  @Override
  public Tree admit(Tree ingress, Context context) {
    return context.objects().all(ApiKind.INGRESS_CLASS).stream()
        .filter(type -> type.annotations().value(DEFAULT_CLASS).equals("true"))
        .max(Comparator.comparing(type -> type.text("metadata.creationTimestamp")))
        .filter(_ -> ingress.annotations().get(CLASS) == null)
        .map(type -> ingress.withDefault("spec.ingressClassName", type.name()))
        .orElse(ingress);
  }

  @Override
  public void validate(Part ingress, Tree old, Context context) {
    Part spec = ingress.at("spec");
    spec.showing(null)
        .invalidIf(
            !spec.has("rules") && !spec.has("defaultBackend"),
            "either `defaultBackend` or `rules` must be specified");
    spec.ifSet("defaultBackend", IngressRules::checkBackend);
    spec.each(
        "rules",
        rule -> {
          rule.ifSet("host", AddressRules::checkNoAddress);
          rule.optional("host", NameRules::host);
          rule.ifSet("http", http -> http.at("paths").required());
          rule.each("http.paths", IngressRules::checkPath);
        });
    spec.each(
        "tls",
        tls -> {
          tls.each("hosts", host -> host.matches(NameRules::host));
          tls.optional("secretName", NameRules::subdomain);
        });
    spec.optional("ingressClassName", NameRules::subdomain);
  }

  private static void checkPath(Part entry) {
    Part type = entry.at("pathType");
    Part path = entry.at("path").asText();
    if (!type.isSet()) {
      type.required("pathType must be specified");
      return;
    }
    boolean matched = type.is("Exact") || type.is("Prefix");
    path.invalidIf(
        (matched || (type.is("ImplementationSpecific") && !path.is("")))
            && !path.text().startsWith("/"),
        "must be an absolute path");
    if (matched) {
      Stream.of("//", "/./", "/../", "%2f", "%2F")
          .filter(path.text()::contains)
          .forEach(part -> path.invalid("must not contain '" + part + "'"));
      Stream.of("/..", "/.")
          .filter(path.text()::endsWith)
          .forEach(part -> path.invalid("cannot end with '" + part + "'"));
    }
    type.oneOf("Exact", "ImplementationSpecific", "Prefix");
    checkBackend(entry.at("backend"));
  }

  private static void checkBackend(Part backend) {
    Part whole = backend.showing("");
    Part port = backend.at("service.port");
    if (backend.tree().size() != 1) {
      whole.invalid(
          backend.tree().isEmpty()
              ? "resource or service backend is required"
              : "cannot set both resource and service backends");
    } else if (backend.has("resource")) {
      backend.optional("resource.apiGroup", NameRules::subdomain);
      backend.at("resource.kind").requiredAs(NameRules::pathSegment);
      backend.at("resource.name").requiredAs(NameRules::pathSegment);
    } else {
      backend.at("service.name").requiredAs(NameRules::serviceName);
      whole.invalidIf(port.tree().size() > 1, "cannot set both port name & port number");
      whole.requiredIf(!port.isSet(), "port name or number is required");
      if (port.tree().size() == 1) {
        AddressRules.checkPort(port.at(port.tree().keys().getFirst()));
      }
    }
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    status.each("loadBalancer.ingress", ServiceRules::checkEntrance);
  }

  @Override
  public List<String> advice(Part ingress, Tree old) {
    return old.isEmpty()
            && ingress.tree().annotations().get(CLASS) != null
            && !ingress.has("spec.ingressClassName")
        ? List.of(
            "annotation \"kubernetes.io/ingress.class\" is deprecated, please use"
                + " 'spec.ingressClassName' instead")
        : List.of();
  }

  @Override
  public List<String> warnings(Tree ingress) {
    return List.of("swarmsim stores an Ingress, but has no controller that routes its traffic");
  }

  @Override
  public List<String> generationFields() {
    return List.of("spec");
  }
}
