package dev.swarmsim.plugin;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueCommand;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.check.GroupLinks;
import dev.swarmsim.simulator.machine.check.RaftCheck;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftRule;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.machine.raft.ServerNode;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.RaftGroupEvents;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The library's key-value store as the software of simulated machines, with its own member hosts,
 * sessions, log and transport. Only the threads are missing.
 */
final class KeyValueCluster implements SimCluster, ClusterView, GroupLinks {
  private static final String GROUP = "kv 1";

  private final ClusterSetup setup;
  private final Injectors faults;
  private final RaftConfig config;

  /** The member that took the last step on each machine. */
  private final Map<String, RaftNode> stepped = new HashMap<>();

  private final Infrastructure infrastructure;
  private final Map<String, ServerNode> nodes = new LinkedHashMap<>();
  private final Map<String, KeyValueMachine> stores = new HashMap<>();
  private final RaftChecks checks;

  KeyValueCluster(ClusterSetup setup) {
    this.setup = setup;
    // The library's transport runs on Netty.
    this.infrastructure = new Infrastructure(setup.infrastructure(NetworkModel.Wire.NETTY));
    this.faults = new Injectors(infrastructure);
    this.config =
        RaftConfig.local().withQuorumRule(setup.scenario().settings().raft().quorumRule());
    this.checks =
        RaftChecks.all(
            2L * config.electionTicks() * config.tickNanos(),
            failure -> {
              if (checks().contains(failure.check())) {
                infrastructure.checkFailed(failure);
              }
            });
    checks.observedBy(new Members(new RaftGroupEvents(setup.events(), GROUP)));
    List<Member> members = infrastructure.names().stream().map(this::identity).toList();
    for (Member member : members) {
      nodes.put(
          member.name(),
          new ServerNode(
              infrastructure,
              member.name(),
              checks,
              new Store(member, Configuration.of(members), config)));
    }
    infrastructure.install(new Processes());
  }

  private Member identity(String machine) {
    return new Member(
        new MemberId(infrastructure.names().indexOf(machine) + 1), machine + ":2377", machine);
  }

  @Override
  public ClusterSetup setup() {
    return setup;
  }

  @Override
  public ClusterView view() {
    return this;
  }

  @Override
  public Injectors faults() {
    return faults;
  }

  @Override
  public boolean holdsMember(String node) {
    return true;
  }

  @Override
  public Optional<RaftNode> member(String node) {
    return Optional.ofNullable(stepped.get(node)).filter(_ -> nodes.get(node).server().isPresent());
  }

  @Override
  public String group(String node) {
    return GROUP;
  }

  @Override
  public int quorum(int voters) {
    return config.quorumRule().quorum(Math.max(1, voters));
  }

  @Override
  public boolean connected(String one, String other) {
    return GroupLinks.super.connected(one, other);
  }

  /** All members are in the first configuration, so there is nothing to wait for. */
  @Override
  public Bootstrap bootstrap() {
    infrastructure.boot();
    infrastructure.changed();
    return () -> CompletableFuture.completedFuture(null);
  }

  @Override
  public Facts facts() {
    return new KeyValueFacts(this, nodes);
  }

  @Override
  public List<String> checks() {
    return setup.checks().isEmpty()
        ? Stream.of(RaftRule.values()).map(RaftRule::checkName).toList()
        : setup.checks();
  }

  /** The commands are {@code get KEY} and those of {@link KeyValueCommand}. */
  @Override
  public CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead) {
    return new CommandClient() {
      @Override
      public String name() {
        return "kv";
      }

      @Override
      public CompletableFuture<Result> run(String machine, String line) {
        return execute(machine, line)
            .handle((output, failure) ->
                failure == null
                    ? new Result(0, output, "")
                    : new Result(1, "", failure.getCause().getMessage()));
      }
    };
  }

  private CompletableFuture<String> execute(String machine, String line) {
    RaftServer server = nodes.get(machine).server().orElse(null);
    if (server == null) {
      return CompletableFuture.failedFuture(
          new CompletionException(new IllegalStateException(machine + " is down")));
    }
    if (line.startsWith("get ")) {
      return server
          .read(() -> stores.get(machine).get(line.substring("get ".length())))
          .thenApply(value -> value.orElse(""));
    }
    return server
        .propose(new SessionCommand.Alone(ByteString.copyFromUtf8(line)).encode())
        .thenApply(
            result -> ((SessionAnswer.Done) SessionAnswer.decode(result)).answer().toStringUtf8());
  }

  @Override
  public long nowNanos() {
    return infrastructure.nowNanos();
  }

  @Override
  public List<String> liveMembers() {
    return nodes.keySet().stream().filter(name -> nodes.get(name).isLive()).toList();
  }

  @Override
  public boolean reaches(String from, String to) {
    return !infrastructure.network().blocked(from, to);
  }

  private final class Processes implements MachineSoftware {
    @Override
    public NodeSoftware node(String machine) {
      return nodes.get(machine);
    }

    @Override
    public ClusterFacts targets() {
      return new KeyValueFacts(KeyValueCluster.this, nodes).targets();
    }

    @Override
    public void changed() {
      checks.changed(KeyValueCluster.this);
      setup.events().machinesChanged();
    }
  }

  /** Reports the starts and steps of the members. */
  private final class Members implements RaftCheck {
    private final RaftGroupEvents events;

    Members(RaftGroupEvents events) {
      this.events = events;
    }

    @Override
    public String name() {
      return "observer";
    }

    @Override
    public void started(RaftStart start) {
      stepped.remove(start.node());
      events.started(start, identity(start.node()).id());
    }

    @Override
    public void stepped(RaftStep step) {
      stepped.put(step.node(), step.raft());
      events.stepped(step);
    }
  }

  private final class Store implements ServerNode.Application {
    private final Member self;
    private final Configuration members;
    private final RaftConfig config;

    Store(Member self, Configuration members, RaftConfig config) {
      this.self = self;
      this.members = members;
      this.config = config;
    }

    @Override
    public RaftServerOptions.Builder options(Storage storage) {
      return RaftServerOptions.founder(self.id(), "kv", members, storage).raft(config);
    }

    @Override
    public StateMachine machine() {
      stores.put(self.name(), new KeyValueMachine());
      return new SessionMachine(stores.get(self.name()));
    }

    @Override
    public void failed(Throwable cause) {
      infrastructure.fail(cause);
    }
  }
}
