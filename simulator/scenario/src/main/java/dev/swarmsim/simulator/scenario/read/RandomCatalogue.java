package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Template;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Templates for the fault and command names in a {@code random:} section. */
final class RandomCatalogue {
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

  /**
   * Changes of etcd's members in any order; most are rejected. $PLANE is a control plane or a
   * spare.
   */
  private static final String ETCD_MEMBERS =
      """
      {again: {any: [{on: '$PLANE', kubeadm: reset --force}, {on: '$PLANE', kubeadm: join --control-plane},
        {on: '$PLANE', kubeadm: join --control-plane}, {on: a-live-manager, etcdctl: 'member remove $PLANE'},
        {on: a-live-manager, etcdctl: 'member add new --peer-urls=https://$PLANE:2380 --learner={true|true|false}'},
        {on: a-live-manager, etcdctl: 'member promote $PLANE'}, {on: leader, etcdctl: 'move-leader $PLANE'}]},
       times: 3..10, every: log:100ms..20s}\
      """;

  private static final String ETCD_FORCE = "{on: a-live-manager, etcd: --force-new-cluster}";

  /** A restore without an earlier backup has no effect. */
  private static final String ETCD_RESTORE =
      """
      {again: {any: [{backup: a-live-manager}, {backup: a-live-manager}, {restore: a-live-manager},
        {on: cp1, etcdutl: 'snapshot restore backup --data-dir /restored --bump-revision 1000000 --mark-compacted'},
        {on: cp1, etcd: --data-dir /restored}]},
       times: 3..8, every: log:1s..20s}\
      """;

  /** Lets the machine in the variable n join through the manager on which the line runs. */
  private static final String JOIN =
      "ssh $n $(docker swarm join-token {manager|manager|worker} | grep \"swarm join\")";

  /** Changes of a swarm's nodes in any order; many are rejected. $ANY is any machine. */
  private static final String SWARM_MEMBERS =
      """
      {again: {any: [{on: '$ANY', docker: swarm leave}, {on: '$ANY', docker: swarm leave --force},
        {on: a-live-manager, shell: 'n=$ANY; %1$s'}, {on: a-live-manager, shell: 'n=$ANY; %1$s'},
        {on: a-live-manager, shell: 'n=$ANY; ssh $n docker swarm leave --force; sleep {0..30}; %1$s'},
        {on: a-live-manager, shell: 'docker node {promote|demote|demote|rm|rm --force} $(docker node ls -q -f name=$ANY)'}]},
       times: 3..10, every: log:100ms..20s}\
      """
          .formatted(JOIN);

  /** A machine returns empty at its old address, while its dead node is still listed. */
  private static final String SWARM_REINSTALL =
      "{on: a-live-manager, shell: 'n=$ANY; replace $n; sleep {1..60}; %s'}".formatted(JOIN);

  private static final String SWARM_FORCE =
      "{on: a-live-manager, docker: swarm init --force-new-cluster}";

  private static final String SWARM_RESTORE =
      """
      {again: {any: [{backup: a-live-manager}, {restore: a-live-manager}, %s,
        {on: a-live-manager, shell: 'systemctl stop docker; cd /var/lib/docker; mv swarm swarm.old; mv swarm.old swarm; systemctl start docker'}]},
       times: 3..8, every: log:1s..20s}\
      """
          .formatted(SWARM_FORCE);

  private static final String SWARM_AUTOLOCK =
      """
      {again: {any: [{on: a-live-manager, docker: 'swarm update --autolock={true|true|false}'},
        {on: a-live-manager, docker: swarm unlock-key --rotate},
        {on: a-live-manager, shell: 'n=$ANY; key=$(docker swarm unlock-key -q); ssh $n systemctl restart docker; echo $key | ssh $n docker swarm unlock'},
        {on: a-live-manager, shell: 'docker swarm unlock-key -q | ssh $ANY docker swarm unlock'}]},
       times: 3..8, every: log:1s..20s}\
      """;

  private static final Map<String, String> FAULTS = randomForms();

  private RandomCatalogue() {}

  private static Map<String, String> randomForms() {
    var forms =
        new TreeMap<>(
            Map.of(
                "topple",
                TOPPLE,
                "etcd-members",
                ETCD_MEMBERS,
                "etcd-force",
                ETCD_FORCE,
                "etcd-restore",
                ETCD_RESTORE,
                "kill-process",
                OF_PROCESS.formatted("kill"),
                "pause-process",
                OF_PROCESS.formatted("pause")));
    forms.put("swarm-members", SWARM_MEMBERS);
    forms.put("swarm-reinstall", SWARM_REINSTALL);
    forms.put("swarm-force", SWARM_FORCE);
    forms.put("swarm-restore", SWARM_RESTORE);
    forms.put("swarm-autolock", SWARM_AUTOLOCK);
    for (FaultKind<?> kind : FaultCatalogue.kinds()) {
      kind.randomForm().ifPresent(form -> forms.put(kind.name(), form));
    }
    return forms;
  }

  static List<String> faults() {
    return List.copyOf(FAULTS.keySet());
  }

  /** Returns the YAML template for a fault name. */
  static String fault(String word, ClusterLayout cluster) {
    List<String> planes =
        cluster.nodes().stream()
            .filter(node -> node.part() != NodePlan.Part.WORKER)
            .map(NodePlan::name)
            .toList();
    return cluster
        .orchestrator()
        .firewallForm()
        .filter(_ -> word.equals("firewall"))
        .orElse(FAULTS.get(word))
        .replace("$PLANE", choice(planes))
        .replace("cp1", planes.getFirst())
        .replace("$ANY", choice(cluster.names()))
        .replace("$NODES", NODES)
        .replace("$MANAGER", MANAGER)
        .replace("$SERVICE", SERVICE);
  }

  /** With one machine there is nothing to choose. */
  private static String choice(List<String> nodes) {
    return nodes.size() == 1 ? nodes.getFirst() : "{" + String.join("|", nodes) + "}";
  }

  /** Returns the template for a command name: a choice of its variants. */
  static Template command(String word, ClusterLayout cluster) {
    String any = choice(cluster.names());
    return new Template.Any(
        cluster.orchestrator().randomCommands().get(word).stream()
            .<Template>map(text -> new Template.Text(text.replace("NODE", any)))
            .toList());
  }
}
