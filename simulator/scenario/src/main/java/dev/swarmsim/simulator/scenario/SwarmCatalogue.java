package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Templates for the fault and command names in a {@code swarm:} section. */
final class SwarmCatalogue {
  /** Replaces {@code $NODES} in a fault's random form. */
  private static final String NODES =
      "{any: [leader, leader, leader, a-live-manager, a-live-manager, one-follower, minority,"
          + " majority, managers, a-live-worker]}";

  /** Replaces {@code $SERVICE}: one of the services that drawn commands create. */
  private static final String SERVICE = "{any: [s0, s1, s2, s3, s4]}";

  /** Replaces {@code $MANAGER}: for permanent damage, which must not hit all managers. */
  private static final String MANAGER = "{any: [leader, a-live-manager, one-follower]}";

  /** A series that causes elections in quick succession, as in figure 8 of the Raft paper. */
  private static final String TOPPLE =
      "{again: {any: [{crash: leader, for: log:50ms..5s}, {isolate: leader, for: log:50ms..5s},"
          + " {kill: leader, for: log:50ms..5s}]}, times: 3..12, every: log:100ms..5s}";

  private static final Map<String, String> FAULTS = randomForms();

  /** Command templates by name; NODE is replaced with a random machine. */
  private static final Map<String, List<String>> COMMANDS =
      new TreeMap<>(
          Map.of(
              "create",
              List.of(
                  "service create --detach --name s{0..4} --replicas {0..4} nginx",
                  "service create --detach --name s{0..4} --mode global nginx",
                  "service create --detach --name s{0..4} --replicas {1..6} --reserve-memory"
                      + " {1..4}gb nginx",
                  "service create --detach --name s{0..4} --replicas {1..2} -p {80..81}:80 nginx",
                  "service create --detach --name s{0..4} --replicas {1..2} -p 80 nginx",
                  "service create --detach --name s{0..4} --replicas {1..2} -p"
                      + " mode=host,published={80..81},target=80 nginx",
                  "service create --detach --name s{0..4} --replicas {1..2} --restart-delay 1s"
                      + " alpine sleep {1..9}"),
              "scale",
              List.of("service scale --detach s{0..4}={0..5}"),
              "rm",
              List.of("service rm s{0..4}"),
              "update",
              List.of(
                  "service update --detach --image nginx:{a|b|c} s{0..4}",
                  "service update --detach --force s{0..4}",
                  "service update --detach --update-parallelism {0..2} --update-order"
                      + " {start-first|stop-first} --image nginx:{a|b|c} s{0..4}"),
              "drain",
              List.of("node update --availability {drain|drain|pause|active|active|active} NODE"),
              "promote",
              List.of("node promote NODE"),
              "demote",
              List.of("node demote NODE")));

  private SwarmCatalogue() {}

  private static Map<String, String> randomForms() {
    var forms = new TreeMap<>(Map.of("topple", TOPPLE));
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      kind.randomForm().ifPresent(form -> forms.put(kind.name(), form));
    }
    return forms;
  }

  static List<String> faults() {
    return List.copyOf(FAULTS.keySet());
  }

  static List<String> commands() {
    return List.copyOf(COMMANDS.keySet());
  }

  /** Returns the YAML template for a fault name. */
  static String fault(String word) {
    return FAULTS
        .get(word)
        .replace("$NODES", NODES)
        .replace("$MANAGER", MANAGER)
        .replace("$SERVICE", SERVICE);
  }

  /** Returns the template for a command name: a choice of its variants. */
  static Template command(String word, List<String> nodes) {
    String node = "{" + String.join("|", nodes) + "}";
    // With one machine there is nothing to choose.
    String any = nodes.size() == 1 ? nodes.getFirst() : node;
    return new Template.Any(
        COMMANDS.get(word).stream()
            .<Template>map(text -> new Template.Text(text.replace("NODE", any)))
            .toList());
  }
}
