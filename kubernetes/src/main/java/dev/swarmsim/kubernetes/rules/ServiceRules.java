package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a service. */
final class ServiceRules implements KindRules {
  private static final String BALANCERS_ONLY = "may only be used when `type` is 'LoadBalancer'";

  private static boolean isBalancer(Tree service) {
    return service.text("spec.type").equals("LoadBalancer");
  }

  static boolean hasNodePorts(Tree service) {
    return service.text("spec.type").equals("NodePort") || isBalancer(service);
  }

  static boolean isExternal(Tree service) {
    return service.text("spec.type").equals("ExternalName");
  }

  static boolean isHeadless(Tree service) {
    return service.text("spec.clusterIP").equals("None");
  }

  static boolean hasHealthCheck(Tree service) {
    return isBalancer(service) && service.text("spec.externalTrafficPolicy").equals("Local");
  }

  private static boolean isExposed(Tree service) {
    return hasNodePorts(service)
        || (service.text("spec.type").equals("ClusterIP") && service.has("spec.externalIPs"));
  }

  @Override
  public Tree defaults(Tree given) {
    Tree service =
        given
            .withDefault("spec.type", "ClusterIP")
            .withDefault("spec.sessionAffinity", "None")
            .edit(
                "spec.ports",
                port ->
                    port.withDefault("protocol", "TCP")
                        .withDefault("targetPort", port.get("port")));
    service =
        switch (service.text("spec.sessionAffinity")) {
          case "ClientIP" ->
              service.withDefault("spec.sessionAffinityConfig.clientIP.timeoutSeconds", 10_800);
          case "None" -> service.without("spec.sessionAffinityConfig");
          default -> service;
        };
    service =
        service
            .withDefault("spec.externalTrafficPolicy", isExposed(service) ? "Cluster" : null)
            .withDefault("spec.internalTrafficPolicy", "Cluster");
    if (isExternal(service)
        && service.text("spec.internalTrafficPolicy").matches("Cluster|Local")) {
      service = service.without("spec.internalTrafficPolicy");
    }
    return isBalancer(service)
        ? service
            .withDefault("spec.allocateLoadBalancerNodePorts", true)
            .edit(
                "status.loadBalancer.ingress",
                one -> one.withDefault("ipMode", one.has("ip") ? "VIP" : null))
        : service;
  }

  @Override
  public Tree admit(Tree given, Context context) {
    Tree service =
        context.acknowledged()
            ? given.withDefault(
                "spec.clusterIP", given.texts("spec.clusterIPs").stream().findFirst().orElse(null))
            : given;
    return ServiceAllocation.complete(
        service.withDefault(
            "spec.clusterIPs",
            service.has("spec.clusterIP") ? List.of(service.text("spec.clusterIP")) : null),
        Tree.EMPTY,
        context);
  }

  /** Keeps what was allocated, and drops what the new type has no use for unless it was changed. */
  @Override
  public Tree admitUpdate(Tree given, Tree old, Context context) {
    Tree service = given;
    if (!isExternal(service) && !isExternal(old)) {
      service =
          service
              .withDefault("spec.clusterIP", old.at("spec.clusterIP"))
              .withDefault("spec.clusterIPs", old.at("spec.clusterIPs"));
    }
    if (!service.text("spec.clusterIP").equals(old.text("spec.clusterIP"))
        && service.texts("spec.clusterIPs").equals(old.texts("spec.clusterIPs"))) {
      service =
          service.with(
              "spec.clusterIPs",
              service.has("spec.clusterIP") ? List.of(service.text("spec.clusterIP")) : null);
    }
    List<Object> used = nodePorts(service);
    if (hasNodePorts(service) && hasNodePorts(old)) {
      service =
          service.edit(
              "spec.ports",
              port ->
                  port.withDefault(
                      "nodePort",
                      old.trees("spec.ports").stream()
                          .filter(one ->
                              one.text("name").equals(port.text("name"))
                                  && !used.contains(one.get("nodePort")))
                          .findFirst()
                          .map(one -> one.get("nodePort"))
                          .orElse(null)));
    } else if (hasNodePorts(old) && nodePorts(old).containsAll(used)) {
      service = service.edit("spec.ports", port -> port.without("nodePort"));
    }
    if (hasHealthCheck(service) && hasHealthCheck(old)) {
      service = service.withDefault("spec.healthCheckNodePort", old.at("spec.healthCheckNodePort"));
    }
    service =
        dropped(
            service,
            old,
            one -> !isExternal(one),
            "clusterIP",
            "clusterIPs",
            "ipFamilies",
            "ipFamilyPolicy");
    service = dropped(service, old, ServiceRules::hasHealthCheck, "healthCheckNodePort");
    service =
        dropped(
            service,
            old,
            ServiceRules::isBalancer,
            "allocateLoadBalancerNodePorts",
            "loadBalancerClass");
    service = dropped(service, old, ServiceRules::isExposed, "externalTrafficPolicy");
    return ServiceAllocation.complete(
        isBalancer(service) ? service : service.without("status.loadBalancer"), old, context);
  }

  private static List<Object> nodePorts(Tree service) {
    return service.trees("spec.ports").stream()
        .map(port -> port.get("nodePort"))
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Tree dropped(Tree service, Tree old, Predicate<Tree> needs, String... fields) {
    return !needs.test(old) || needs.test(service)
        ? service
        : service.edit(
            "spec",
            spec ->
                spec.mapValues((field, value) ->
                    List.of(fields).contains(field) && value.equals(old.tree("spec").get(field))
                        ? null
                        : value));
  }

  @Override
  public List<String> checkName(String name) {
    return NameRules.serviceName(name);
  }

  @Override
  public void validate(Part object, Tree old, Context context) {
    Tree service = object.tree();
    Part spec = object.at("spec");
    if (!old.isEmpty()) {
      checkUpdate(object, old);
    }
    spec.at("ports")
        .requiredIf(!spec.has("ports") && !isHeadless(service) && !isExternal(service), "");
    if (isHeadless(service) && hasNodePorts(service)) {
      spec.each(
          "clusterIPs",
          none -> none.invalid("may not be set to 'None' for " + spec.text("type") + " services"));
    } else if (isExternal(service)) {
      Stream.of("clusterIPs", "ipFamilies", "ipFamilyPolicy")
          .forEach(
              field -> spec.at(field).absentIf(true, "may not be set for ExternalName services"));
      spec.at("externalName")
          .showing(spec.text("externalName").replaceFirst("\\.$", ""))
          .requiredAs(NameRules::subdomain);
    }
    var names = new LinkedHashSet<Object>();
    boolean several = service.trees("spec.ports").size() > 1;
    spec.each(
        "ports",
        port -> {
          port.at("name").requiredIf(several && !port.has("name"), "");
          port.optional("name", NameRules::label);
          port.ifSet("name", name -> name.unique(names));
          AddressRules.checkPort(port.at("port"));
          AddressRules.checkProtocol(port);
          AddressRules.checkPort(port.at("targetPort"));
          port.optional("appProtocol", NameRules::qualified);
        });
    spec.ifSet("selector", MetadataRules::checkLabels);
    spec.at("sessionAffinity").oneOf("ClientIP", "None");
    spec.ifSet(
        "sessionAffinityConfig.clientIP.timeoutSeconds",
        seconds ->
            seconds.invalidIf(
                spec.at("sessionAffinity").is("ClientIP")
                    && (seconds.number() < 1 || seconds.number() > 86_400),
                "must be greater than 0 and less than 86400"));
    spec.each("externalIPs", AddressRules::checkReachable);
    spec.at("type").oneOf("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
    checkDistinctPorts(spec);
    checkExposure(spec, service);
    spec.optionalOf("internalTrafficPolicy", "Cluster", "Local");
    spec.optionalOf("trafficDistribution", "PreferClose", "PreferSameZone", "PreferSameNode");
  }

  private static void checkDistinctPorts(Part spec) {
    spec.each(
        "ports",
        port ->
            port.at("nodePort")
                .absentIf(
                    spec.at("type").is("ClusterIP"), "may not be used when `type` is 'ClusterIP'"));
    var seen = new TreeSet<String>();
    spec.each(
        "ports",
        port -> {
          if (port.has("nodePort")
              && !seen.add("node " + port.number("nodePort") + port.text("protocol"))) {
            port.errors().duplicate(port.at("nodePort").path(), port.number("nodePort"));
          }
        });
    spec.each(
        "ports",
        port -> {
          if (!seen.add(port.number("port") + port.text("protocol"))) {
            port.errors()
                .duplicate(
                    port.path(),
                    new GoStruct(
                        SchemaTable.type("ServicePort"),
                        Tree.of("port", port.number("port"), "protocol", port.text("protocol"))));
          }
        });
  }

  private static void checkExposure(Part spec, Tree service) {
    Part ranges =
        spec.at("LoadBalancerSourceRanges").showing(service.at("spec.loadBalancerSourceRanges"));
    ranges.absentIf(!isBalancer(service), BALANCERS_ONLY);
    ranges.items().forEach(range -> AddressRules.checkRange(range.showing(range.text().strip())));
    spec.at("allocateLoadBalancerNodePorts").absentIf(!isBalancer(service), BALANCERS_ONLY);
    if (isBalancer(service)) {
      spec.optional("loadBalancerClass", NameRules::qualified);
    } else {
      spec.at("loadBalancerClass").absentIf(true, BALANCERS_ONLY);
    }
    if (isExposed(service)) {
      spec.at("externalTrafficPolicy").oneOf("Cluster", "Local");
    } else {
      spec.ifSet(
          "externalTrafficPolicy",
          policy -> policy.invalid("may only be set for externally-accessible services"));
    }
    spec.ifSet(
        "healthCheckNodePort",
        port ->
            port.invalidIf(
                !hasHealthCheck(service),
                "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is"
                    + " 'Local'"));
  }

  private static void checkUpdate(Part object, Tree old) {
    Tree service = object.tree();
    String fixed = "may not change once set";
    if (!isExternal(service) && !isExternal(old) && object.changes("spec.clusterIP", old)) {
      object.errors().invalid("spec.clusterIPs[0]", service.at("spec.clusterIPs"), fixed);
    }
    object
        .at("spec.loadBalancerClass")
        .invalidIf(
            isBalancer(service) && isBalancer(old) && object.changes("spec.loadBalancerClass", old),
            fixed);
    object
        .at("spec.healthCheckNodePort")
        .forbiddenIf(
            hasHealthCheck(service)
                && old.has("spec.healthCheckNodePort")
                && object.changes("spec.healthCheckNodePort", old),
            "field is immutable");
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    status
        .at("loadBalancer.ingress")
        .absentIf(!isBalancer(old), "may only be used when `spec.type` is 'LoadBalancer'");
    if (isBalancer(old)) {
      status.each("loadBalancer.ingress", ServiceRules::checkEntrance);
    }
  }

  /** Checks the address of a load balancer, in the status of a service or of an ingress. */
  static void checkEntrance(Part entrance) {
    entrance.ifSet("ip", AddressRules::checkAddress);
    entrance
        .at("ipMode")
        .absentIf(!entrance.has("ip"), "may not be specified when `ip` is not set");
    entrance.optionalOf("ipMode", "Proxy", "VIP");
    entrance.optional("hostname", NameRules::subdomain);
    entrance.ifSet("hostname", AddressRules::checkNoAddress);
  }

  @Override
  public List<String> uniqueKeys(Tree service) {
    return ServiceAllocation.keys(service);
  }

  @Override
  public List<String> advice(Part object, Tree old) {
    Part spec = object.at("spec");
    var warnings = new ArrayList<String>();
    if (isHeadless(object.tree())) {
      Stream.of("loadBalancerIP", "externalIPs")
          .filter(spec::has)
          .forEach(field -> warnings.add("spec." + field + " is ignored for headless services"));
      if (!spec.at("sessionAffinity").is("None")) {
        warnings.add("spec.SessionAffinity is ignored for headless services");
      }
    }
    spec.each(
        "loadBalancerSourceRanges", range -> warnings.addAll(AddressRules.rangeAdvice(range)));
    if (isExternal(object.tree()) ? spec.has("externalIPs") : spec.has("externalName")) {
      warnings.add(
          isExternal(object.tree())
              ? "spec.externalIPs is ignored when spec.type is \"ExternalName\""
              : "spec.externalName is ignored when spec.type is not \"ExternalName\"");
    }
    return warnings;
  }

  @Override
  public List<String> warnings(Tree service) {
    return IgnoredFields.among(
        "spec",
        service.tree("spec"),
        List.of(
            "loadBalancerIP",
            "loadBalancerSourceRanges",
            "healthCheckNodePort",
            "trafficDistribution"));
  }
}
