package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Validates a pod's spec, in a pod or in a template. */
final class PodSpecRules {
  private PodSpecRules() {}

  /** Checks the template of a workload's pods. */
  static void checkTemplate(Part template) {
    // Kubernetes leaves "metadata" out of these paths.
    Part metadata = template.showing(template.tree().get("metadata"));
    MetadataRules.checkLabels(metadata.at("labels"));
    MetadataRules.checkAnnotations(metadata.at("annotations"));
    checkAnnotations(metadata.at("annotations"));
    check(template.at("spec"), "");
    template
        .at("spec.ephemeralContainers")
        .absentIf(true, "ephemeral containers not allowed in pod template");
  }

  static void checkAnnotations(Part annotations) {
    Part cost = annotations.key("controller.kubernetes.io/pod-deletion-cost");
    cost.invalidIf(
        cost.isSet()
            && !(cost.text().matches("0|-[0-9]{1,10}|[1-9][0-9]{0,9}")
                && Long.parseLong(cost.text()) == (int) Long.parseLong(cost.text())),
        "must be a 32bit integer");
  }

  /**
   * Checks a spec.
   *
   * @param podName empty in a template
   */
  static void check(Part spec, String podName) {
    Map<String, Tree> volumes = VolumeRules.check(spec, podName);
    var claims = new LinkedHashSet<Object>();
    spec.each("resourceClaims", claim -> checkClaim(claim, claims));
    new PodContainerRules(spec, volumes).check();
    if (spec.flag("hostNetwork")) {
      spec.each(
          "containers",
          container ->
              container.each(
                  "ports",
                  port ->
                      port.ifSet(
                          "hostPort",
                          number ->
                              number.invalidIf(
                                  number.number() != port.number("containerPort"),
                                  "must match `containerPort` when `hostNetwork` is true"))));
    }
    spec.at("restartPolicy").oneOf("Always", "OnFailure", "Never");
    spec.at("dnsPolicy").oneOf("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
    spec.ifSet("nodeSelector", MetadataRules::checkLabels);
    SecurityRules.checkPod(spec);
    spec.ifSet("affinity", PodPlacementRules::checkAffinity);
    checkResolver(spec.at("dnsConfig"), spec.text("dnsPolicy").equals("None"));
    spec.each("readinessGates", gate -> gate.at("conditionType").matches(NameRules::qualified));
    var gates = new LinkedHashSet<Object>();
    spec.each(
        "schedulingGates",
        gate -> {
          gate.showing(gate.text("name")).matches(NameRules::qualified);
          gate.showing(gate.text("name")).unique(gates);
        });
    spec.ifSet("topologySpreadConstraints", PodPlacementRules::checkSpread);
    if (spec.tree().isOff("hostUsers")) {
      Stream.of("hostNetwork", "hostPID", "hostIPC")
          .filter(spec::flag)
          .forEach(field ->
              spec.at(field.equals("hostNetwork") ? field : field.replace("host", "Host"))
                  .forbiddenIf(true, "when `hostUsers` is false"));
    }
    spec.optional("serviceAccountName", NameRules::subdomain);
    spec.optional("nodeName", NameRules::subdomain);
    spec.ifSet("activeDeadlineSeconds", seconds -> seconds.between(1, Integer.MAX_VALUE));
    spec.optional("hostname", NameRules::label);
    spec.optional("subdomain", NameRules::label);
    spec.each("tolerations", PodPlacementRules::checkToleration);
    spec.each(
        "hostAliases",
        alias -> {
          AddressRules.checkAddress(alias.at("ip"));
          alias.each("hostnames", name -> name.matches(NameRules::subdomain));
        });
    spec.optional("priorityClassName", NameRules::subdomain);
    spec.optional("runtimeClassName", NameRules::subdomain);
    spec.ifSet("preemptionPolicy", PodSpecRules::checkPreemption);
    spec.ifSet(
        "overhead",
        overhead -> ResourceRules.check(overhead.showing(Tree.of("limits", overhead.value()))));
    if (spec.has("os") && spec.at("os.name").required()) {
      spec.at("os").showing(spec.text("os.name")).oneOf("linux", "windows");
    }
  }

  static void checkPreemption(Part policy) {
    if (policy.required()) {
      policy.oneOf("PreemptLowerPriority", "Never");
    }
  }

  private static void checkClaim(Part claim, Set<Object> earlier) {
    if (claim.at("name").required() && claim.at("name").unique(earlier)) {
      claim.at("name").matches(NameRules::label);
    }
    int sources = claim.tree().without("name").size();
    Part whole = claim.asStruct("PodResourceClaim");
    whole.invalidIf(
        sources > 1,
        "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
    whole.invalidIf(
        sources == 0, "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
    claim.optional("resourceClaimName", NameRules::subdomain);
    claim.optional("resourceClaimTemplateName", NameRules::subdomain);
  }

  private static void checkResolver(Part config, boolean needed) {
    Part servers = config.at("nameservers");
    if (needed
        && !(config.required("must provide `dnsConfig` when `dnsPolicy` is None")
            && servers.required(
                "must provide at least one DNS nameserver when `dnsPolicy` is None"))) {
      return;
    }
    servers.invalidIf(servers.items().size() > 3, "must not have more than 3 nameservers");
    servers.items().forEach(AddressRules::checkAddress);
    List<String> searches = config.tree().texts("searches");
    config
        .at("searches")
        .invalidIf(searches.size() > 32, "must not have more than 32 search paths");
    config
        .at("searches")
        .invalidIf(
            String.join(" ", searches).length() > 2048,
            "must not have more than 2048 characters (including spaces) in the search list");
    config.each(
        "searches",
        domain -> {
          if (!domain.is(".")) {
            domain.showing(domain.text().replaceFirst("\\.$", "")).matches(NameRules::searchDomain);
          }
        });
    config.each("options", option -> option.requiredIf(!option.has("name"), "must not be empty"));
  }

  /** Passes each item of a list to a check, with its path. */
  static void each(String prefix, Tree parent, String list, BiConsumer<String, Tree> check) {
    List<Tree> items = parent.trees(list);
    for (int i = 0; i < items.size(); i++) {
      check.accept((prefix.isEmpty() ? "" : prefix + ".") + list + "[" + i + "]", items.get(i));
    }
  }
}
