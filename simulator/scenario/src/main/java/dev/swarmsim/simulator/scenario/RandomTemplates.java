package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Templates of the built-in orchestrators for the names in a {@code random:} section; NODE is
 * replaced with a random machine. Changing one changes what existing seeds draw.
 */
final class RandomTemplates {

  static final Map<String, List<String>> DOCKER =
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

  static final Map<String, List<String>> KUBECTL =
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

  /** Replaces the firewall's random form, which has the ports of Swarm. */
  static final String KUBERNETES_FIREWALL =
      "{any: [{firewall: $NODES, port: {any: [2380, 6443]}}, {firewall: {any: [all, workers,"
          + " a-live-worker]}, port: {any: [8472, 10250]}}]}";

  private RandomTemplates() {}
}
