package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rules of a network policy. */
final class NetworkPolicyRules implements KindRules {
  @Override
  public Tree defaults(Tree policy) {
    UnaryOperator<Tree> tcp =
        rule -> rule.edit("ports", port -> port.withDefault("protocol", "TCP"));
    return policy
        .edit("spec.ingress", tcp)
        .edit("spec.egress", tcp)
        .withDefault(
            "spec.policyTypes",
            policy.trees("spec.egress").isEmpty()
                ? List.of("Ingress")
                : List.of("Ingress", "Egress"));
  }

  @Override
  public void validate(Part whole, Tree old, Context context) {
    check(whole.tree(), whole.errors());
    SchemaRules.check(ApiKind.NETWORK_POLICY.type(), whole);
  }

  private void check(Tree policy, FieldErrors errors) {
    MetadataRules.checkSelector("spec.podSelector", policy.tree("spec.podSelector"), errors);
    for (String way : List.of("ingress", "egress")) {
      PodSpecRules.each(
          "spec",
          policy.tree("spec"),
          way,
          (path, rule) -> {
            PodSpecRules.each(path, rule, "ports", (at, port) -> checkPort(at, port, errors));
            PodSpecRules.each(
                path,
                rule,
                way.equals("ingress") ? "from" : "to",
                (at, peer) -> checkPeer(at, peer, errors));
          });
    }
  }

  private static void checkPort(String path, Tree port, FieldErrors errors) {
    Part.named(path + ".protocol", port.get("protocol"), errors).oneOf("TCP", "UDP", "SCTP");
    if (port.has("port")) {
      AddressRules.checkPort(Part.named(path + ".port", port.get("port"), errors));
    }
    if (port.has("endPort") && !(port.get("port") instanceof Long)) {
      errors.invalid(
          path + ".endPort",
          port.get("endPort"),
          "may not be specified when `port` is "
              + (port.has("port") ? "non-numeric" : "not specified"));
    } else if (port.has("endPort") && port.number("endPort") < port.number("port")) {
      errors.invalid(
          path + ".endPort", port.get("port"), "must be greater than or equal to `port`");
    }
  }

  private static void checkPeer(String path, Tree peer, FieldErrors errors) {
    Stream.of("podSelector", "namespaceSelector")
        .forEach(
            field -> MetadataRules.checkSelector(path + "." + field, peer.tree(field), errors));
    Part.named(path, peer, errors).ifSet("ipBlock", NetworkPolicyRules::checkBlock);
    if (peer.isEmpty()) {
      errors.required(path, "must specify a peer");
    } else if (peer.has("ipBlock") && peer.size() > 1) {
      errors.forbidden(path, "may not specify both ipBlock and another peer");
    }
  }

  private static void checkBlock(Part block) {
    if (block.at("cidr").required()) {
      AddressRules.checkRange(block.at("cidr"))
          .ifPresent(range ->
              block.each(
                  "except",
                  hole ->
                      AddressRules.checkRange(hole)
                          .ifPresent(inner ->
                              hole.invalidIf(
                                  !range.contains(inner) || inner.prefix() <= range.prefix(),
                                  "must be a strict subset of `cidr`"))));
    }
  }

  @Override
  public List<String> generationFields() {
    return List.of("spec");
  }
}
