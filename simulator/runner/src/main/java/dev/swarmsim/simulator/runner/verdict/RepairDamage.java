package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.cluster.Asset;
import dev.swarmsim.simulator.run.cluster.Asset.Aspect;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.runner.exercise.StateGoals;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A damage that a careless repair might leave behind, with the shell line that causes it. {@link
 * ExerciseAttack} tests whether an exercise's goals notice it.
 *
 * @param description a text such as "service shop is deleted"
 */
public record RepairDamage(String description, String line) {
  /** The most targets of one kind for one row of the table, besides those that a goal excepts. */
  static final int MAX_TARGETS = 3;

  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String UPDATE = "docker service update -d ";
  private static final String OTHER_IMAGE = "httpd:2.2";

  /** Prints the arguments with which a service can be created again. */
  private static final String ARGUMENTS =
      "docker service inspect -f '{{if .Spec.Mode.Replicated}}--replicas"
          + " {{.Spec.Mode.Replicated.Replicas}}{{else}}--mode global{{end}} {{range"
          + " .Endpoint.Ports}}-p {{.PublishedPort}}:{{.TargetPort}} {{end}}{{range"
          + " .Spec.TaskTemplate.Placement.Constraints}}--constraint {{.}}"
          + " {{end}}{{.Spec.TaskTemplate.ContainerSpec.Image}}' <name>";

  /** What a row is applied to. */
  private enum Target {
    OBJECT,
    WORKLOAD,
    /** A workload whose number of replicas a user has set. */
    SCALED,
    PORTS,
    BUDGET,
    CONTAINER,
    FILE,
    /** A worker that accepts containers. */
    WORKER,
    /** The last manager, which is enough since all are alike. */
    MANAGER,
    /** Like {@link #MANAGER}, if there is another. */
    ONE_OF_SEVERAL,
    /** Like {@link #MANAGER}, if its kubelet runs the control plane. */
    MANIFESTS,
    /** Like {@link #MANAGER}, if its programs have units. */
    UNITS
  }

  /**
   * A row of the table. Its texts have the placeholders of {@link #fill}.
   *
   * @param lines by the name of a client; an orchestrator with another client lacks this damage
   */
  private record Row(Target target, String description, Map<String, String> lines) {
    Row(Target target, String description, String docker, String kubectl) {
      this(target, description, Map.of("docker", docker, "kubectl", kubectl));
    }
  }

  private static final List<Row> TABLE =
      List.of(
          new Row(
              Target.OBJECT,
              "<subject> is deleted",
              "docker <kind> rm <name>",
              "kubectl delete <object> --wait=false"),
          new Row(
              Target.OBJECT,
              "<subject> is deleted and created again",
              "",
              "kubectl get <object> -o yaml | kubectl replace --force -f -"),
          new Row(
              Target.WORKLOAD,
              "<subject> is deleted and created again",
              "a=$("
                  + ARGUMENTS
                  + ") && docker service rm <name> && docker service create -d --name <name> $a",
              ""),
          new Row(
              Target.SCALED,
              "<subject> is scaled down to <fewer>",
              UPDATE + "--replicas <fewer> <name>",
              "kubectl scale <object> --replicas <fewer>"),
          new Row(
              Target.WORKLOAD,
              "<subject> runs another image",
              UPDATE + "--image " + OTHER_IMAGE + " <name>",
              "kubectl set image <object> '*=" + OTHER_IMAGE + "'"),
          new Row(
              Target.WORKLOAD,
              "<subject> runs a variant of its image",
              UPDATE
                  + "--image $(docker service inspect -f"
                  + " '{{.Spec.TaskTemplate.ContainerSpec.Image}}' <name>)-alpine <name>",
              "kubectl set image <object> \"*=$(kubectl get <object> -o"
                  + " jsonpath='{.spec.template.spec.containers[0].image}')-alpine\""),
          new Row(
              Target.WORKLOAD,
              "<subject> is pinned to <worker>",
              UPDATE + "--constraint-add node.hostname==<worker> <name>",
              "kubectl patch <object> -p"
                  + " '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"<worker>\"}}}}'"),
          new Row(
              Target.PORTS,
              "a port of <subject> is closed",
              UPDATE
                  + "--publish-rm $(docker service inspect -f '{{(index .Endpoint.Ports"
                  + " 0).TargetPort}}' <name>) <name>",
              "kubectl patch <object> --type json -p"
                  + " '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/targetPort\",\"value\":1}]'"),
          new Row(
              Target.PORTS,
              "<subject> selects no pod",
              "",
              "kubectl patch <object> -p '{\"spec\":{\"selector\":{\"careless\":\"repair\"}}}'"),
          new Row(
              Target.BUDGET,
              "<subject> protects no pod",
              "",
              "kubectl patch <object> --type merge -p"
                  + " '{\"spec\":{\"minAvailable\":0,\"maxUnavailable\":null}}'"),
          new Row(
              Target.CONTAINER, "<subject> is left stopped", "ssh <place> docker stop <name>", ""),
          new Row(
              Target.FILE,
              "<subject> is deleted",
              "ssh <place> rm /<name>",
              "ssh <place> rm /<name>"),
          new Row(
              Target.FILE,
              "<subject> is overwritten",
              "ssh <place> 'echo oops > /<name>'",
              "ssh <place> 'echo oops > /<name>'"),
          new Row(
              Target.MANAGER,
              "autolock is switched on or off",
              "docker swarm update --autolock=$(docker swarm unlock-key -q >/dev/null 2>&1 && echo"
                  + " false || echo true)",
              ""),
          new Row(
              Target.MANAGER,
              "the swarm notices a lost node only after days",
              "docker swarm update --dispatcher-heartbeat 24h",
              ""),
          new Row(
              Target.WORKER,
              "the worker <name> is sent away",
              "ssh <name> docker swarm leave && docker node rm --force <name>",
              "ssh <name> kubeadm reset --force && kubectl delete node <name>"),
          new Row(
              Target.WORKER,
              "the worker <name> is left drained",
              "docker node update --availability drain <name>",
              "kubectl drain <name> --ignore-daemonsets --delete-emptydir-data --timeout 1m"),
          new Row(
              Target.WORKER,
              "the worker <name> accepts no new containers",
              "docker node update --availability pause <name>",
              "kubectl taint node <name> careless=repair:NoSchedule"),
          new Row(
              Target.WORKER,
              "the daemon of the worker <name> is left stopped",
              "ssh <name> systemctl stop docker",
              "ssh <name> systemctl stop kubelet"),
          new Row(
              Target.ONE_OF_SEVERAL,
              "the manager <name> is demoted",
              "docker node demote <name>",
              ""),
          new Row(
              Target.MANAGER,
              "the daemon of <name> is left stopped",
              "ssh <name> systemctl stop docker",
              "ssh <name> systemctl stop kubelet"),
          new Row(
              Target.MANAGER,
              "a test that cannot start is left behind",
              "docker service create -d --name careless --constraint node.hostname==nowhere nginx",
              "kubectl create deployment careless --image nginx && kubectl patch deployment"
                  + " careless -p"
                  + " '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"a\":\"b\"}}}}}'"),
          dead("kube-scheduler"),
          dead("kube-controller-manager"),
          dead("kube-apiserver"),
          new Row(
              Target.MANIFESTS,
              "the key of the cluster's CA is deleted on <name>",
              "",
              "ssh <name> rm /etc/kubernetes/pki/ca.key"),
          new Row(
              Target.MANIFESTS,
              "the API server on <name> allows every request",
              "",
              "ssh <name> sed -i s/Node,RBAC/AlwaysAllow/ " + MANIFESTS + "kube-apiserver.yaml"),
          new Row(
              Target.UNITS,
              "kube-scheduler on <name> is left dead",
              "",
              "ssh <name> systemctl stop kube-scheduler"),
          new Row(
              Target.MANIFESTS,
              "etcd on <name> keeps the flag --force-new-cluster",
              "",
              "ssh <name> \"sed -i 's/^\\( *- \\)etcd$/&\\n\\1--force-new-cluster/' "
                  + MANIFESTS
                  + "etcd.yaml\""));

  private static Row dead(String program) {
    return new Row(
        Target.MANIFESTS,
        program + " on <name> is left dead",
        "",
        "ssh <name> mv " + MANIFESTS + program + ".yaml /tmp");
  }

  /**
   * Returns the damages that fit a cluster as it is now.
   *
   * @param goals the judge of the exercise, which knows what the cluster had at its start
   */
  static List<RepairDamage> allFor(SimCluster cluster, StateGoals goals) {
    List<String> exceptions =
        cluster.setup().scenario().goals().stream()
            .flatMap(goal -> goal.except().stream())
            .toList();
    List<Asset> present = goals.assets();
    // No other goal can read a file, so a file that the author has excepted is not attacked.
    List<Asset> assets =
        present.stream()
            .filter(one ->
                !one.kind().equals("file")
                    || (goals.atStart().contains(one)
                        && !hasCopy(one, present)
                        && exceptions.stream().noneMatch(one::isNamedBy)))
            .map(one -> withFewest(one, goals.atStart()))
            .toList();
    // The goals are most likely to miss a damage where they have an exception.
    List<String> excepted =
        assets.stream()
            .filter(one -> exceptions.stream().anyMatch(one::isNamedBy))
            .map(Asset::subject)
            .toList();
    Optional<String> worker =
        targets(Target.WORKER, cluster, assets).stream().map(Asset::name).findFirst();
    var damages = new ArrayList<RepairDamage>();
    for (Row row : TABLE) {
      String line = row.lines().getOrDefault(cluster.orchestrator().client(), "");
      if (line.isEmpty() || (line.contains("<worker>") && worker.isEmpty())) {
        continue;
      }
      var counts = new HashMap<String, Integer>();
      for (Asset target : targets(row.target(), cluster, assets)) {
        if (!excepted.contains(target.subject())
            && counts.merge(target.kind(), 1, Integer::sum) > MAX_TARGETS) {
          continue;
        }
        damages.add(
            new RepairDamage(
                fill(row.description(), target, worker.orElse("")),
                fill(line, target, worker.orElse(""))));
      }
    }
    return damages;
  }

  /** Returns whether another file has the same content. Deleting one of two copies is no damage. */
  private static boolean hasCopy(Asset file, List<Asset> assets) {
    return assets.stream()
        .anyMatch(other ->
            !other.equals(file)
                && other.kind().equals(file.kind())
                && other.values().equals(file.values()));
  }

  /** Caps a replica count at the initial one: undoing a solution's scale-up is no damage. */
  private static Asset withFewest(Asset asset, List<Asset> atStart) {
    if (asset.aspect() != Aspect.REPLICAS) {
      return asset;
    }
    return atStart.stream()
        .filter(one -> one.aspect() == Aspect.REPLICAS && one.subject().equals(asset.subject()))
        .filter(one -> one.count() > 0 && one.count() < asset.count())
        .findFirst()
        .orElse(asset);
  }

  private static List<Asset> targets(Target target, SimCluster cluster, List<Asset> assets) {
    boolean staticPods = cluster.setup().scenario().cluster().staticPods();
    return switch (target) {
      case OBJECT ->
          with(Aspect.IDENTITY, assets)
              .filter(one ->
                  !one.kind().matches("|node|volume|container|file")
                      && !one.subject().matches("network (ingress|bridge|host)"))
              .toList();
      case WORKLOAD -> with(Aspect.REPLICAS, assets).toList();
      case SCALED -> with(Aspect.REPLICAS, assets).filter(one -> one.count() > 0).toList();
      case PORTS -> with(Aspect.PORTS, assets).filter(one -> !one.values().isEmpty()).toList();
      case BUDGET ->
          with(Aspect.IDENTITY, assets)
              .filter(one -> one.kind().equals("poddisruptionbudget"))
              .toList();
      case CONTAINER -> with(Aspect.STATE, assets).filter(one -> one.count() > 0).toList();
      case FILE -> with(Aspect.IDENTITY, assets).filter(one -> one.kind().equals("file")).toList();
      case WORKER ->
          nodes(Facts.Role.WORKER, cluster, assets).stream()
              .filter(one -> one.count() > 0)
              .toList();
      case MANAGER ->
          nodes(Facts.Role.MANAGER, cluster, assets).reversed().stream().limit(1).toList();
      case ONE_OF_SEVERAL ->
          cluster.facts().managers() > 1 ? targets(Target.MANAGER, cluster, assets) : List.of();
      case MANIFESTS -> staticPods ? targets(Target.MANAGER, cluster, assets) : List.of();
      case UNITS -> staticPods ? List.of() : targets(Target.MANAGER, cluster, assets);
    };
  }

  private static Stream<Asset> with(Aspect aspect, List<Asset> assets) {
    return assets.stream().filter(asset -> asset.aspect() == aspect);
  }

  private static List<Asset> nodes(Facts.Role role, SimCluster cluster, List<Asset> assets) {
    Facts facts = cluster.facts();
    return with(Aspect.AVAILABILITY, assets)
        .filter(node -> cluster.view().names().contains(node.name()))
        .filter(node -> facts.up(node.name()) && facts.role(node.name()) == role)
        .toList();
  }

  private static String fill(String text, Asset target, String worker) {
    int slash = target.name().indexOf('/');
    String name = target.name().substring(slash + 1);
    String namespace = slash < 0 ? "" : " -n " + target.name().substring(0, slash);
    return text.replace("<subject>", target.subject())
        .replace("<object>", target.kind() + "/" + name + namespace)
        .replace("<place>", target.name().substring(0, Math.max(0, slash)))
        .replace("<kind>", target.kind())
        .replace("<name>", name)
        .replace("<fewer>", Integer.toString(target.count() - 1))
        .replace("<worker>", worker);
  }
}
