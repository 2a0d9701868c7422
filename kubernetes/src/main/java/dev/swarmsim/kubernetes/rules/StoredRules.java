package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;

/** The rules of the kinds that only their schema validates. Most of them have no effect. */
record StoredRules(ApiKind kind) implements KindRules {
  @Override
  public Tree defaults(Tree object) {
    return switch (kind) {
      case POD_TEMPLATE ->
          object.with("template.spec", PodDefaults.ofSpec(object.tree("template.spec")));
      case INGRESS_CLASS ->
          object.edit("spec.parameters", reference -> reference.withDefault("scope", "Cluster"));
      case API_SERVICE -> object.edit("spec.service", service -> service.withDefault("port", 443));
      case FLOW_SCHEMA -> object.withDefault("spec.matchingPrecedence", 1000);
      case CSI_DRIVER ->
          object.put(
              "spec",
              PodDefaults.filled(
                  object.tree("spec"),
                  Tree.of(
                      "attachRequired",
                      true,
                      "fsGroupPolicy",
                      "ReadWriteOnceWithFSType",
                      "podInfoOnMount",
                      false,
                      "requiresRepublish",
                      false,
                      "seLinuxMount",
                      false,
                      "storageCapacity",
                      false,
                      "volumeLifecycleModes",
                      List.of("Persistent"))));
      case ADMISSION_POLICY ->
          object
              .withDefault("spec.failurePolicy", "Fail")
              .edit("spec.matchConstraints", StoredRules::matching);
      case ADMISSION_BINDING -> object.edit("spec.matchResources", StoredRules::matching);
      default -> object;
    };
  }

  @Override
  public void validate(Part object, Tree old, Context context) {
    SchemaRules.check(kind.type(), object);
  }

  private static Tree matching(Tree match) {
    return WebhookRules.withSelectors(match)
        .edit("resourceRules", WebhookRules::withScope)
        .edit("excludeResourceRules", WebhookRules::withScope);
  }

  @Override
  public List<String> checkName(String name) {
    return switch (kind) {
      case API_SERVICE, SIGNING_REQUEST, IP_ADDRESS -> NameRules.pathSegment(name);
      default -> NameRules.subdomain(name);
    };
  }

  @Override
  public List<String> warnings(Tree object) {
    String lack =
        switch (kind) {
          case POD_TEMPLATE, CSI_DRIVER -> "";
          case RUNTIME_CLASS -> "assumes that every node has its handler";
          case VOLUME_ATTACHMENT -> "attaches only the disks that pods need";
          case INGRESS_CLASS -> "no controller routes the traffic of its Ingresses";
          case ADMISSION_POLICY, ADMISSION_BINDING -> "CEL is not evaluated, so it rejects nothing";
          case API_SERVICE -> "its API is neither listed nor forwarded to";
          case SIGNING_REQUEST -> "no certificate is issued";
          case CSI_NODE -> "only its limit on the number of volumes has an effect";
          default -> "it has no effect";
        };
    // A real cluster does nothing with a PodTemplate either, and a CSIDriver has its effect.
    return lack.isEmpty()
        ? List.of()
        : List.of("swarmsim stores this " + kind.kind() + ", but " + lack);
  }

  @Override
  public List<String> generationFields() {
    return switch (kind) {
      case POD_TEMPLATE -> List.of("template");
      case INGRESS_CLASS,
          ADMISSION_POLICY,
          ADMISSION_BINDING,
          FLOW_SCHEMA,
          PRIORITY_LEVEL,
          DEVICE_CLASS,
          RESOURCE_SLICE ->
          List.of("spec");
      default -> List.of();
    };
  }
}
