package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.net.NumberCodec;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Software with two programs on each machine. Each listens on its own port and records what it
 * receives.
 */
final class EchoSoftware implements MachineSoftware {
  static final Map<String, Integer> PORTS = Map.of("store", 2379, "api", 6443);

  /** Lines such as {@code m2 api received 7}. */
  final List<String> events = new ArrayList<>();

  private final Infrastructure infrastructure;
  private final Map<String, Transport<Long>> transports = new HashMap<>();

  EchoSoftware(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /** Sends a number from a program to the same program on another machine. */
  void send(String from, String to, String program, long number) {
    transports.get(from + " " + program).send(to + ":" + PORTS.get(program), number);
  }

  @Override
  public NodeSoftware node(String machine) {
    return new NodeSoftware() {
      @Override
      public List<String> programs() {
        return List.of("store", "api");
      }

      @Override
      public void start(SimProcess process, Start how) {
        String name = machine + " " + process.name();
        events.add(name + " starts " + how);
        transports.put(
            name,
            infrastructure
                .wires()
                .listen(
                    process.gate(),
                    PORTS.get(process.name()),
                    "echo",
                    new NumberCodec(),
                    new Receiver(name)));
      }

      @Override
      public void killed(SimProcess process) {
        events.add(machine + " " + process.name() + " ends");
      }
    };
  }

  private final class Receiver implements Transport.Listener<Long> {
    private final String name;

    Receiver(String name) {
      this.name = name;
    }

    @Override
    public void received(String from, Long number) {
      events.add(name + " received " + number);
    }

    @Override
    public void reachable(String peer) {}

    @Override
    public void unreachable(String peer) {
      events.add(name + " lost " + peer);
    }
  }

  @Override
  public void changed() {}

  @Override
  public ClusterFacts targets() {
    throw new UnsupportedOperationException();
  }
}
