package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.DockerRemedies.ofStack;
import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.AddressUsage;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds networks whose addresses run out. */
final class AddressRule {
  private static final int MIN_FREE_PERCENT = 10;

  /** The new network has at least four times the addresses, and at least Docker's usual number. */
  private static final int GROWTH_BITS = 2;

  private static final int MIN_PREFIX = 16;

  private AddressRule() {}

  static Stream<Weakness> find(AuditedSwarm swarm) {
    return swarm.state().store().all(ObjectKind.NETWORK).stream()
        .sorted(Comparator.comparing(ObjectKind.NETWORK::name, NaturalOrder.INSTANCE))
        .flatMap(network ->
            swarm
                .headroom()
                .addresses(network.getId())
                .flatMap(usage -> judge(swarm, network, usage))
                .stream());
  }

  private static Optional<Weakness> judge(AuditedSwarm swarm, Network network, AddressUsage usage) {
    SwarmState state = swarm.state();
    List<Service> users =
        state.services().stream()
            .filter(service -> swarm.headroom().networks(service).contains(network.getId()))
            .toList();
    long needed = neededAfterFailure(swarm, network, users);
    if (users.isEmpty()
        || (usage.free() >= needed && usage.free() * 100 >= usage.total() * MIN_FREE_PERCENT)) {
      return Optional.empty();
    }
    String name = ObjectKind.NETWORK.name(network);
    Weakness.Proof proof =
        users.stream()
            .filter(service -> service.getSpec().hasReplicated())
            .max(Comparator.comparingInt(state::desired))
            .<Weakness.Proof>map(service -> growth(state, name, service, usage.free() + 1))
            .orElse(new Weakness.Visible("network", "inspect", "--verbose", name));
    boolean ingress = Networks.isIngress(network);
    return Optional.of(
        new Weakness(
            SwarmRule.ADDRESSES,
            usage.free() < needed ? Severity.HIGH : Severity.MEDIUM,
            name,
            "Network %s has %s of %s addresses free.".formatted(name, usage.free(), usage.total())
                + (usage.free() < needed
                    ? " Replacing the tasks after one failure takes up to " + needed + "."
                    : ""),
            proof,
            () -> ingress ? List.of() : moves(state, network, users),
            ingress
                ? "Remove all published ports, create the ingress network again with a larger"
                    + " --subnet, and publish them again."
                : "Or split its services over several networks."));
  }

  /**
   * The tasks of a node that is down keep their addresses. Their replacements need new ones, and so
   * does the load balancer of each node that they bring into the network.
   */
  private static long neededAfterFailure(AuditedSwarm swarm, Network network, List<Service> users) {
    Map<String, Long> tasksByNode =
        users.stream()
            .filter(service -> service.getSpec().hasReplicated())
            .flatMap(service -> swarm.state().running(service).stream())
            .collect(Collectors.groupingBy(Task::getNodeId, Collectors.counting()));
    long moved =
        swarm.failures().stream()
            .mapToLong(loss ->
                loss.nodes().stream()
                    .mapToLong(node -> tasksByNode.getOrDefault(node.getId(), 0L))
                    .sum())
            .max()
            .orElse(0);
    return moved
        + Math.min(
            moved,
            swarm.liveNodes().stream()
                .filter(node -> !Headroom.isAttached(node, network.getId()))
                .count());
  }

  private static Weakness.Trial growth(
      SwarmState state, String network, Service service, long more) {
    Event growth = Event.of(Event.Kind.GROWTH, network, List.of(SwarmState.subject(service)));
    return new Weakness.Trial(
        growth.withAmount(state.desired(service) + more),
        name(service) + " gets " + Prose.count(more, "more replica"),
        run -> explain(run, service));
  }

  private static Optional<String> explain(Aftermath run, Service service) {
    var after = (SwarmState) run.after();
    if (Shortfalls.pending(after, service).stream()
        .anyMatch(task -> task.getStatus().getState() == TaskState.NEW)) {
      return Optional.of("a task stays in the state New, without a message");
    }
    // The last addresses may go to tasks whose nodes then have none for their load balancers.
    return run.impacts()
        .apply(SwarmState.subject(service))
        .filter(impact -> impact.failed() > 0)
        .flatMap(_ -> Shortfalls.lastError(after, service))
        .map(error -> "tasks fail: " + error.text());
  }

  /** Joining the new network first keeps the services connected, but takes a free address. */
  private static List<Remedy> moves(SwarmState state, Network network, List<Service> users) {
    String old = ObjectKind.NETWORK.name(network);
    String name = old + "-large";
    Optional<Subnet> subnet = freeSubnet(state, network);
    if (subnet.isEmpty()) {
      return List.of();
    }
    var create =
        new ArrayList<>(
            List.of(
                "network",
                "create",
                "--driver",
                Networks.driver(network.getSpec()),
                "--subnet",
                subnet.get().toString()));
    if (network.getSpec().getAttachable()) {
      create.add("--attachable");
    }
    if (network.getSpec().getInternal()) {
      create.add("--internal");
    }
    new TreeMap<>(network.getSpec().getDriver().getOptionsMap())
        .forEach((key, value) -> {
          if (!key.equals(Networks.VXLAN_OPTION)) {
            create.addAll(
                List.of(
                    "--opt",
                    value.isEmpty()
                        ? key
                        : key + "=" + (HiddenValues.isHidden(value) ? "YOUR-VALUE" : value)));
          }
        });
    create.add(name);
    var connected = new Remedy(List.of(create), "", "");
    Remedy direct = connected;
    for (Service service : users) {
      String attachment = attachment(service, network, name);
      connected = connected.then(DockerRemedies.update(service, "--network-add", attachment));
      direct =
          direct.then(
              DockerRemedies.update(service, "--network-add", attachment, "--network-rm", old));
    }
    for (Service service : users) {
      connected = connected.then(DockerRemedies.update(service, "--network-rm", old));
    }
    String condition =
        "The subnet must be unused in your other networks, and standalone containers must move"
            + " too.";
    String stackFile = "use " + name + " as an external network";
    return List.of(
        connected.provided(condition).inSource(ofStack(users.getFirst(), stackFile)),
        direct
            .provided(condition + " Services do not reach each other until both have moved.")
            .inSource(ofStack(users.getFirst(), stackFile)));
  }

  private static String attachment(Service service, Network old, String name) {
    List<String> aliases =
        service.getSpec().getTask().getNetworksList().stream()
            .filter(attachment -> attachment.getTarget().equals(old.getId()))
            .flatMap(attachment -> attachment.getAliasesList().stream())
            .toList();
    return aliases.isEmpty() ? name : "name=" + name + ",alias=" + String.join(",alias=", aliases);
  }

  /** Searches 10.0.0.0/8 from its end, since Docker allocates from its start. */
  private static Optional<Subnet> freeSubnet(SwarmState state, Network small) {
    int prefix =
        Math.clamp(
            subnets(small).mapToInt(Subnet::prefix).min().orElse(Defaults.SUBNET_SIZE)
                - GROWTH_BITS,
            MIN_PREFIX,
            Defaults.SUBNET_SIZE);
    List<Subnet> used =
        state.store().all(ObjectKind.NETWORK).stream().flatMap(AddressRule::subnets).toList();
    return IntStream.iterate(254, second -> second > 0, second -> second - 1)
        .mapToObj(second -> Subnet.parse("10." + second + ".0.0/" + prefix).orElseThrow())
        .filter(subnet -> used.stream().noneMatch(subnet::overlaps))
        .filter(subnet ->
            state.nodes().stream()
                .noneMatch(node -> subnet.contains(node.getStatus().getAddress())))
        .findFirst();
  }

  private static Stream<Subnet> subnets(Network network) {
    return network.getIpam().getConfigsList().stream()
        .flatMap(config -> Subnet.parse(config.getSubnet()).stream());
  }
}
