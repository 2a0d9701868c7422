package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Templates for the fault and command names in a {@code random:} section. */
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

  /** Faults of one process of Kubernetes; %s is the kind. */
  private static final String OF_PROCESS =
      "{any: [{%1$s: $NODES, process: {any: [kubelet, engine]}}, {%1$s: {any: [leader, leader,"
          + " a-live-manager, majority, managers]}, process: {any: [etcd, api-server, scheduler,"
          + " controller-manager]}}]}";

  /** Replaces the firewall's random form, which has the ports of Swarm. */
  private static final String KUBERNETES_FIREWALL =
      "{any: [{firewall: $NODES, port: {any: [2380, 6443]}}, {firewall: {any: [all, workers,"
          + " a-live-worker]}, port: {any: [8472, 10250]}}]}";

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

  /** The same for kubectl. */
  private static final Map<String, List<String>> KUBECTL =
      new TreeMap<>(
          Map.of(
              "create", List.of("create deployment s{0..4} --image nginx --replicas {0..6}"),
              "expose",
                  List.of(
                      "expose deployment s{0..4} --port 80 --type"
                          + " {ClusterIP|NodePort|LoadBalancer}",
                      "delete service s{0..4} --wait=false"),
              "scale", List.of("scale deployment s{0..4} --replicas {0..8}"),
              "rm",
                  List.of(
                      "delete deployment s{0..4} --wait=false",
                      "delete pods -l app=s{0..4} --wait=false"),
              "update",
                  List.of(
                      "set image deployment/s{0..4} nginx=nginx:{a|b|c}",
                      "rollout restart deployment/s{0..4}",
                      "rollout undo deployment/s{0..4}"),
              "drain",
                  List.of(
                      "drain NODE --ignore-daemonsets --timeout 30s",
                      "{cordon|uncordon|uncordon} NODE")));

  private SwarmCatalogue() {}

  private static Map<String, String> randomForms() {
    var forms =
        new TreeMap<>(
            Map.of(
                "topple",
                TOPPLE,
                "kill-process",
                OF_PROCESS.formatted("kill"),
                "pause-process",
                OF_PROCESS.formatted("pause")));
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      kind.randomForm().ifPresent(form -> forms.put(kind.name(), form));
    }
    return forms;
  }

  static List<String> faults() {
    return List.copyOf(FAULTS.keySet());
  }

  static List<String> commands(Orchestrator orchestrator) {
    return List.copyOf(templates(orchestrator).keySet());
  }

  private static Map<String, List<String>> templates(Orchestrator orchestrator) {
    return orchestrator == Orchestrator.SWARM ? COMMANDS : KUBECTL;
  }

  /** Returns the YAML template for a fault name. */
  static String fault(String word, Orchestrator orchestrator) {
    boolean ownPorts = word.equals("firewall") && orchestrator == Orchestrator.KUBERNETES;
    return (ownPorts ? KUBERNETES_FIREWALL : FAULTS.get(word))
        .replace("$NODES", NODES)
        .replace("$MANAGER", MANAGER)
        .replace("$SERVICE", SERVICE);
  }

  /** Returns the template for a command name: a choice of its variants. */
  static Template command(String word, ClusterPlan cluster) {
    List<String> nodes = cluster.names();
    String node = "{" + String.join("|", nodes) + "}";
    // With one machine there is nothing to choose.
    String any = nodes.size() == 1 ? nodes.getFirst() : node;
    return new Template.Any(
        templates(cluster.orchestrator()).get(word).stream()
            .<Template>map(text -> new Template.Text(text.replace("NODE", any)))
            .toList());
  }
}
