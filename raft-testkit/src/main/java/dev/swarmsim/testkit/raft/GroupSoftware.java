package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.client.RaftClient;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.transport.HostPort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.check.GroupLinks;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.net.NettyWires;
import dev.swarmsim.simulator.machine.raft.ServerNode;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A member on each of the machines m1, m2, ..., and the clients on one more that no fault targets.
 */
final class GroupSoftware<M extends StateMachine>
    implements MachineSoftware, ClusterFacts, GroupLinks {
  private static final String PEER_PORT = ":7101";
  private static final String CLIENT_PORT = ":7201";
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  private final Infrastructure infrastructure;
  private final RaftChecks checks;
  private final Duration attemptTimeout;
  private final List<String> names;

  /**
   * The machines that have a member; the others are absent, wait to replace one, or have lost their
   * disk.
   */
  private List<String> installed;

  /** The founder that has not started yet. */
  private Optional<String> absent;

  private int used;
  private final Map<String, ServerNode> nodes = new HashMap<>();
  private final Map<String, GroupMember<M>> members = new HashMap<>();
  private final ClientMachine clients = new ClientMachine();

  GroupSoftware(
      Infrastructure infrastructure,
      GroupSetup<M> setup,
      AppliedCommands applied,
      SessionLog sessionLog,
      Consumer<GroupFinding> findings) {
    this.infrastructure = infrastructure;
    this.names = infrastructure.names().subList(0, setup.machines());
    this.used = setup.size();
    this.absent = setup.absence().map(_ -> names.get(setup.size() - 1));
    this.installed = names.subList(0, absent.isPresent() ? used - 1 : used);
    var sizes = new CatchUpCheck.EntrySizes();
    long longestTimeoutNanos = 2L * setup.raft().electionTicks() * setup.raft().tickNanos();
    this.attemptTimeout = Duration.ofNanos(longestTimeoutNanos);
    this.checks =
        RaftChecks.all(
            longestTimeoutNanos,
            failure -> findings.accept(new GroupFinding(failure.check(), failure.text())));
    var all = new ArrayList<Member>();
    names.forEach(name ->
        all.add(new Member(new MemberId(all.size() + 1), name + PEER_PORT, name + CLIENT_PORT)));
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      members.put(
          name,
          new GroupMember<>(
              setup,
              name,
              all.get(i),
              Configuration.of(all.subList(0, used)),
              applied,
              sessionLog,
              sizes,
              findings));
      nodes.put(name, new ServerNode(infrastructure, name, checks, members.get(name)));
    }
    absent.ifPresent(name -> members.get(name).setInstalled(false));
  }

  GroupMember<M> member(String name) {
    return members.get(known(name));
  }

  Optional<RaftServer> server(String name) {
    return nodes.get(known(name)).server();
  }

  /** Takes the member of a machine that is off out of service, for good. */
  void retire(String name) {
    installed = installed.stream().filter(other -> !other.equals(name)).toList();
    absent = absent.filter(other -> !other.equals(name));
    members.get(name).setInstalled(false);
  }

  boolean isRetired(String name) {
    return !installed.contains(name) && !absent.equals(Optional.of(name));
  }

  /** Starts a member on a new machine. */
  Member startSpare() {
    String spare = names.get(used++);
    install(spare);
    return members.get(spare).self();
  }

  /** Returns whether a member runs, and the group has admitted its disk. */
  boolean takesPart(String name) {
    return up(name) && members.get(name).isAdmitted();
  }

  /** Returns whether a member has an admitted disk, and so takes part whenever it runs. */
  boolean isInService(Member member) {
    return installed.contains(machine(member)) && members.get(machine(member)).isAdmitted();
  }

  /** Returns the latest membership of each member, also of those that are down. */
  Stream<Configuration> configurations() {
    return installed.stream().map(name -> members.get(name).configuration());
  }

  static String machine(Member member) {
    return HostPort.parse(member.address()).host();
  }

  /** Starts the absent member, if there is one. */
  void startAbsent() {
    absent.ifPresent(this::install);
    absent = Optional.empty();
  }

  private void install(String name) {
    installed = Stream.concat(installed.stream(), Stream.of(name)).toList();
    members.get(name).setInstalled(true);
    nodes.get(name).restartFailed();
  }

  /** Returns the machines that have or had a member. */
  List<String> everInstalled() {
    return names.subList(0, used);
  }

  private String known(String name) {
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "no member is called %s; there are %s".formatted(name, names));
    }
    return name;
  }

  /** Creates a client that first asks the member with this number, counted from 0. */
  RaftClient newClient(int first) {
    var addresses = new ArrayList<>(names.stream().map(name -> name + CLIENT_PORT).toList());
    Collections.rotate(addresses, -first);
    return RaftClient.builder(GroupMember.CLUSTER, addresses)
        .wiring(((NettyWires) infrastructure.wires()).wiring(clients.process.gate()))
        .timeout(CALL_TIMEOUT)
        .attemptTimeout(attemptTimeout)
        .build();
  }

  @Override
  public NodeSoftware node(String machine) {
    return nodes.containsKey(machine) ? nodes.get(machine) : clients;
  }

  @Override
  public ClusterFacts targets() {
    return this;
  }

  @Override
  public void changed() {
    checks.changed(this);
  }

  @Override
  public List<String> nodes() {
    return installed;
  }

  @Override
  public List<String> managers() {
    return installed;
  }

  @Override
  public List<String> workers() {
    return List.of();
  }

  @Override
  public boolean up(String node) {
    return nodes.get(node).isLive();
  }

  @Override
  public Optional<String> leader() {
    return liveMembers().stream()
        .filter(name -> status(name).leads())
        .max(Comparator.comparingLong(name -> status(name).term()));
  }

  RaftStatus status(String name) {
    return server(name).orElseThrow().status();
  }

  @Override
  public Optional<String> nodeOf(String task) {
    return Optional.empty();
  }

  @Override
  public Map<String, String> labels(String node) {
    return Map.of();
  }

  @Override
  public long nowNanos() {
    return infrastructure.nowNanos();
  }

  @Override
  public List<String> liveMembers() {
    return names.stream().filter(this::takesPart).toList();
  }

  @Override
  public boolean reaches(String from, String to) {
    return !infrastructure.network().blocked(from, to);
  }

  private static final class ClientMachine implements NodeSoftware {
    private SimProcess process;

    @Override
    public List<String> programs() {
      return List.of("clients");
    }

    @Override
    public void start(SimProcess started, Start how) {
      process = started;
    }

    @Override
    public void killed(SimProcess ended) {
      throw new IllegalStateException("a fault has hit the machine of the clients");
    }
  }
}
