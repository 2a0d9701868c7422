package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Gives a service its address, its family and its node ports. As in Kubernetes, before validation.
 */
final class ServiceAllocation {
  /** 10.96.0.0/12. Its first 256 addresses are only given on request. */
  private static final long FIRST_ADDRESS = Addresses.parse("10.96.0.0");

  private static final int ADDRESSES = 1 << 20;
  private static final int RESERVED_ADDRESSES = 257;
  private static final int FIRST_PORT = 30_000;
  private static final int LAST_PORT = 32_767;
  private static final int RESERVED_PORTS = 86;

  private final Tree old;
  private final KindRules.Context context;
  private final List<String> own;
  private final FieldErrors errors = new FieldErrors();

  private ServiceAllocation(Tree old, KindRules.Context context) {
    this.old = old;
    this.context = context;
    this.own = keys(old);
  }

  /** Returns the completed service, or throws an {@link ApiError}. */
  static Tree complete(Tree service, Tree old, KindRules.Context context) {
    var allocation = new ServiceAllocation(old, context);
    return ServiceRules.isExternal(service)
        ? service
        : allocation.withPorts(allocation.withAddress(allocation.withFamilies(service)));
  }

  /** Returns what a service has taken. */
  static List<String> keys(Tree service) {
    return Stream.concat(
            Stream.of(service.text("spec.clusterIP"))
                .filter(Addresses::isValid)
                .map(address -> "ip/" + address),
            Stream.concat(
                    service.trees("spec.ports").stream().map(port -> port.number("nodePort")),
                    Stream.of(service.number("spec.healthCheckNodePort")))
                .filter(port -> port != 0)
                .map(port -> "port/" + port))
        .distinct()
        .toList();
  }

  private boolean isTaken(String key) {
    return !own.contains(key) && context.taken().test(key);
  }

  private void stopAtErrors(Tree service) {
    errors.throwFor(ApiKind.SERVICE.resource(), service.name());
  }

  private Tree withFamilies(Tree given) {
    // Such a service only names addresses that others publish, which may have either family.
    boolean anyFamily = ServiceRules.isHeadless(given) && !given.has("spec.selector");
    Tree service =
        given.withDefault(
            "spec.ipFamilyPolicy",
            old.text("spec.ipFamilyPolicy", anyFamily ? "RequireDualStack" : "SingleStack"));
    if (!context.acknowledged()) {
      Part spec = Part.of(service, errors).at("spec");
      checkForms(spec);
      stopAtErrors(service);
      checkSingleStack(spec);
      stopAtErrors(service);
      boolean single = !anyFamily && !context.dualStack();
      spec.at("ipFamilyPolicy")
          .invalidIf(
              single && spec.at("ipFamilyPolicy").is("RequireDualStack"),
              "this cluster is not configured for dual-stack services");
      spec.each(
          "ipFamilies",
          family ->
              family.invalidIf(single && family.is("IPv6"), "not configured on this cluster"));
      stopAtErrors(service);
    }
    service = service.withDefault("spec.ipFamilies", List.of("IPv4"));
    List<String> families = service.texts("spec.ipFamilies");
    return anyFamily
            && families.size() == 1
            && !service.text("spec.ipFamilyPolicy").equals("SingleStack")
        ? service.plus("spec.ipFamilies", families.contains("IPv4") ? "IPv6" : "IPv4")
        : service;
  }

  private void checkForms(Part spec) {
    Part list = spec.at("clusterIPs");
    List<String> addresses = spec.tree().texts("clusterIPs");
    list.invalidIf(
        list.isSet() && !addresses.getFirst().equals(spec.text("clusterIP")),
        spec.has("clusterIP")
            ? "first value must match `clusterIP`"
            : "must be empty when `clusterIP` is not specified");
    var families = new LinkedHashSet<Object>();
    spec.each(
        "ipFamilies",
        family -> {
          family.oneOf("IPv4", "IPv6");
          family.unique(families);
        });
    spec.at("ipFamilyPolicy").oneOf("PreferDualStack", "RequireDualStack", "SingleStack");
    if (addresses.indexOf("None") == 0) {
      list.invalidIf(addresses.size() > 1, "'None' must be the first and only value");
    } else if (list.items().stream()
        .filter(one -> AddressRules.checkAddress(one).isEmpty())
        .toList()
        .isEmpty()) {
      list.invalidIf(addresses.size() > 2, "may only hold up to 2 values");
      list.invalidIf(
          !AddressRules.hasOnePerFamily(addresses),
          "may specify no more than one IP for each IP family");
      List<String> named = context.dualStack() ? List.of() : spec.tree().texts("ipFamilies");
      for (int i = 0; i < Math.min(addresses.size(), named.size()); i++) {
        list.items()
            .get(i)
            .invalidIf(
                named.get(i).equals(addresses.get(i).contains(":") ? "IPv4" : "IPv6"),
                "expected an %s value as indicated by `ipFamilies[%d]`".formatted(named.get(i), i));
      }
    }
  }

  private static void checkSingleStack(Part spec) {
    Part policy = spec.at("ipFamilyPolicy");
    String dual = "must be 'RequireDualStack' or 'PreferDualStack' when multiple %s are specified";
    policy.invalidIf(
        policy.is("SingleStack") && spec.at("clusterIPs").items().size() == 2,
        dual.formatted("cluster IPs"));
    policy.invalidIf(
        policy.is("SingleStack") && spec.at("ipFamilies").items().size() == 2,
        dual.formatted("IP families"));
    spec.each(
        "clusterIPs",
        address ->
            address
                .showing(spec.at("clusterIPs").value())
                .invalidIf(
                    address.text().contains(":")
                        && !spec.tree().texts("ipFamilies").contains("IPv6"),
                    "IPv6 is not configured on this cluster"));
  }

  private Tree withAddress(Tree service) {
    String address = service.text("spec.clusterIP");
    if (address.isEmpty()) {
      address =
          Addresses.format(
              free(
                  FIRST_ADDRESS + RESERVED_ADDRESSES,
                  ADDRESSES - RESERVED_ADDRESSES - 1,
                  one -> isTaken("ip/" + Addresses.format(one))));
    } else if (!address.equals("None") && !old.has("spec.clusterIP")) {
      long offset = Addresses.isValid(address) ? Addresses.parse(address) - FIRST_ADDRESS : 0;
      if (offset <= 0 || offset >= ADDRESSES - 1 || isTaken("ip/" + address)) {
        errors.invalid(
            "spec.clusterIPs",
            List.of(address),
            "failed to allocate IP %s: %s"
                .formatted(
                    address,
                    isTaken("ip/" + address)
                        ? "provided IP is already allocated"
                        : "the provided network does not match the current range"));
        stopAtErrors(service);
      }
    }
    return service.with("spec.clusterIP", address).with("spec.clusterIPs", List.of(address));
  }

  private Tree withPorts(Tree service) {
    if (!ServiceRules.hasNodePorts(service)) {
      return service;
    }
    var chosen = new TreeSet<>(keys(service));
    LongSupplier next =
        () ->
            free(
                FIRST_PORT + RESERVED_PORTS,
                LAST_PORT - FIRST_PORT - RESERVED_PORTS + 1,
                one -> isTaken("port/" + one) || !chosen.add("port/" + one));
    // A new service gets one node port for all protocols of a port.
    var byPort = new TreeMap<Long, Long>();
    service.trees("spec.ports").stream()
        .filter(port -> port.has("nodePort"))
        .forEach(port -> byPort.putIfAbsent(port.number("port"), port.number("nodePort")));
    var owners = new TreeMap<Long, Long>();
    var ports = new ArrayList<Tree>();
    for (Part port : Part.of(service, errors).at("spec.ports").items()) {
      long number = port.number("nodePort");
      if (number == 0 && !service.isOff("spec.allocateLoadBalancerNodePorts")) {
        number =
            old.isEmpty()
                ? byPort.computeIfAbsent(port.number("port"), _ -> next.getAsLong())
                : next.getAsLong();
      }
      boolean shared =
          old.isEmpty()
              && !context.acknowledged()
              && owners.computeIfAbsent(number, _ -> port.number("port")) != port.number("port");
      String problem = number == 0 ? "" : portProblem(number, shared);
      port.at("nodePort").showing(number).invalidIf(!problem.isEmpty(), problem);
      stopAtErrors(service);
      ports.add(port.tree().put("nodePort", number == 0 ? null : number));
    }
    Tree completed = service.with("spec.ports", ports.isEmpty() ? null : ports);
    if (!ServiceRules.hasHealthCheck(service)) {
      return completed;
    }
    long asked = service.number("spec.healthCheckNodePort");
    String problem =
        asked == 0 || ServiceRules.hasHealthCheck(old)
            ? ""
            : portProblem(asked, owners.containsKey(asked));
    if (!problem.isEmpty() && !context.acknowledged()) {
      throw ApiError.internal(
          "failed to allocate requested HealthCheck NodePort " + asked + ": " + problem);
    }
    return completed.with(
        "spec.healthCheckNodePort", asked == 0 || !problem.isEmpty() ? next.getAsLong() : asked);
  }

  private String portProblem(long number, boolean shared) {
    // An imported service may have a port from another range.
    return (number < FIRST_PORT || number > LAST_PORT) && !own.contains("port/" + number)
        ? "provided port is not in the valid range. The range of valid ports is 30000-32767"
        : shared || isTaken("port/" + number) ? "provided port is already allocated" : "";
  }

  /** Returns the first free number of a range from a random one on. */
  private long free(long first, int count, LongPredicate taken) {
    int start = context.random().nextInt(count);
    return LongStream.range(0, count)
        .map(i -> first + (start + i) % count)
        .filter(taken.negate())
        .findFirst()
        .orElseThrow(() -> ApiError.internal("failed to allocate: range is full"));
  }
}
