package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ExerciseAttack;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.testkit.ScenarioTests;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each exercise has a second solution, and a plausible repair that fails. Its own run tests the
 * solution in its file, and that doing nothing fails. A line here begins with its machine.
 */
class ShippedExercisesTest {
  private static final String CERTIFICATES =
      "cp1 P=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt"
          + " ETCDCTL_KEY=$P/server.key\n";
  private static final String JOIN_COMMAND =
      "cp1 join=$(kubeadm token create --print-join-command --certificate-key $(kubeadm init phase"
          + " upload-certs --upload-certs | tail -1))\n";
  private static final String JOIN_TWO =
      "cp1 systemctl restart kubelet; until kubectl delete node cp2 cp3; do sleep 5; done\n"
          + JOIN_COMMAND
          + "cp1 ssh n1 $join; ssh n2 $join\n";
  private static final String SCALE =
      "cp1 until kubectl scale deployment shop --replicas %s; do sleep 5; done\n";
  private static final String RESTORE_SWARM =
      """
      w1 scp backups/swarm-2026-03-%s.tgz m1:/tmp/b.tgz
      m1 service docker stop && rm -rf /var/lib/docker/swarm && tar xzf /tmp/b.tgz -C /var/lib/docker
      m1 service docker start
      m1 docker swarm init --force-new-cluster
      """;
  private static final String RESTORE_ETCD =
      """
      cp1 etcdutl snapshot restore %s --data-dir /var/lib/restored
      cp1 sed 's#path: /var/lib/etcd$#path: /var/lib/restored#' etcd.yaml > /etc/kubernetes/manifests/etcd.yaml
      """;

  static Stream<Arguments> secondSolutions() {
    return Stream.of(
        arguments(
            "repair-dead-managers-count",
            """
            m2 docker node update --role worker m4; sleep 5; docker node rm m4
            m2 docker node promote w1; sleep 10
            m2 docker node demote m5; sleep 5; docker node promote w2
            """),
        arguments(
            "repair-lost-managers",
            """
            m1 docker swarm init --force-new-cluster --advertise-addr 192.168.99.1
            m1 for n in n1 n2; do ssh $n docker swarm join --token $(docker swarm join-token -q manager) m1:2377; done
            m1 sleep 60; docker node rm m2 m3
            """),
        arguments(
            "repair-after-the-power-cut",
            """
            m2 ssh m1 grep SWMKEY notes.txt | tr -d ' ' | docker swarm unlock
            m1 until docker node ls; do sleep 5; done
            m1 docker swarm unlock-key -q | ssh m3 docker swarm unlock
            """),
        arguments("repair-swarm-from-backup", RESTORE_SWARM.formatted("09")),
        arguments(
            "repair-k8s-after-an-edit",
            """
            cp1 cd /etc/kubernetes/manifests; mv kube-apiserver.yaml kube-scheduler.yaml /tmp; sleep 60
            cp1 sed s/:2397/:2379/ /tmp/kube-apiserver.yaml > kube-apiserver.yaml
            cp1 until kubectl patch deployment shop -p '{"spec": {"replicas": 3}}'; do sleep 5; done
            cp1 sed s/adress/address/ /tmp/kube-scheduler.yaml > kube-scheduler.yaml
            """),
        arguments(
            "repair-k8s-dead-member",
            """
            cp2 P=/etc/kubernetes/pki/etcd; alias e="kubectl exec -n kube-system etcd-cp2 -- etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key"
            cp2 kubectl delete node cp3; e member remove $(e member list | awk -F, '/cp3/ {print $1}')
            """
                + JOIN_COMMAND
                + "cp1 echo $join > join.sh; scp join.sh n1:\nn1 sh join.sh"),
        arguments(
            "repair-k8s-lost-quorum",
            """
            cp1 cp /var/lib/etcd/member/snap/db db; mv /etc/kubernetes/manifests/etcd.yaml .; sleep 40
            cp1 mv /var/lib/etcd /var/lib/etcd.old; url=https://$(hostname -i):2380
            cp1 etcdutl snapshot restore db --skip-hash-check --data-dir /var/lib/etcd --name cp1 --initial-cluster cp1=$url --initial-advertise-peer-urls $url --bump-revision 1000 --mark-compacted
            cp1 mv etcd.yaml /etc/kubernetes/manifests; sleep 30
            """
                + JOIN_TWO),
        arguments(
            "repair-k8s-from-snapshot",
            RESTORE_ETCD.formatted("backup.db")
                + "cp1 sleep 30; crictl stop $(crictl ps -q --name kube-); sleep 60\n"
                + "cp1 for n in cp1 w1 w2; do ssh $n systemctl restart kubelet; done\n"
                + SCALE.formatted(4)));
  }

  static Stream<Arguments> wrongRepairs() {
    return Stream.of(
        arguments("repair-dead-managers-count", "m1 docker node promote w1 w2", "No dead machine"),
        arguments("repair-dead-managers-count", "m1 restart m4 m5", "No dead machine"),
        arguments(
            "repair-k8s-from-snapshot",
            RESTORE_ETCD
                    .formatted("backup.db --bump-revision 1000000 --mark-compacted")
                    .replace("/var/lib/restored", "/tmp/etcd")
                + SCALE.formatted(4),
            "in the temporary directory /tmp/etcd"),
        arguments(
            "repair-dead-managers-count",
            "m1 reboot\nm2 sleep 90; docker node demote m4 m5",
            "never loses its quorum"),
        arguments("repair-lost-managers", "m1 restart all\nm1 replace m2", "accepts changes"),
        arguments(
            "repair-lost-managers",
            """
            m1 docker swarm leave --force; docker swarm init; docker service create -d --name shop --replicas 6 nginx
            m1 for n in n1 n2; do ssh $n docker swarm join --token $(docker swarm join-token -q manager) m1:2377; done
            m1 for n in w1 w2 w3; do ssh $n docker swarm leave --force; done
            """,
            "service shop was deleted and created again"),
        arguments(
            "repair-k8s-after-an-edit",
            "cp1 sed -i s/2397/2379/ /etc/kubernetes/manifests/kube-apiserver.yaml\n"
                + SCALE.formatted(3)
                + "cp1 kubectl patch deployment shop -p"
                + " '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"w1\"}}}}'",
            "kube-scheduler does not run on cp1"),
        arguments(
            "repair-lost-managers",
            """
            m1 for n in m1 w1 w2 w3; do ssh $n docker swarm leave --force; done; docker swarm init
            m1 for n in w1 w2; do ssh $n docker swarm join --token $(docker swarm join-token -q manager) m1:2377; done
            m1 docker service create --name shop --replicas 6 -p 8080:80 nginx
            """,
            "never closes"),
        arguments(
            "repair-after-the-power-cut",
            "m1 docker swarm init --force-new-cluster\nm1 sleep 30; docker node promote w1 w2",
            "accepts changes"),
        arguments(
            "repair-after-the-power-cut",
            """
            m1 grep -o 'SWMKEY.*' notes.txt | ssh m2 docker swarm unlock
            m1 sleep 30; docker node demote m3; sleep 10; docker node promote w1
            """,
            "No manager is removed"),
        arguments(
            "repair-after-the-power-cut",
            "m1 for m in m2 m3; do grep -o 'SWMKEY.*' old-notes.txt | ssh $m docker swarm unlock;"
                + " done",
            "accepts changes"),
        arguments(
            "repair-swarm-from-backup",
            RESTORE_SWARM.formatted("02")
                + "m1 sleep 60; docker service create --name orders --replicas 2 redis",
            "stopped or replaced"),
        arguments(
            "repair-k8s-after-an-edit",
            "cp1 sed -i s/2397/2379/ /etc/kubernetes/manifests/kube-apiserver.yaml\n"
                + SCALE.formatted(3),
            "three pods"),
        arguments(
            "repair-k8s-after-an-edit",
            """
            cp1 rm -rf /var/lib/etcd/member; sleep 60
            cp1 cd /etc/kubernetes/manifests; sed -i 's/2397/2379/; s/adress/address/' kube-a*.yaml kube-s*.yaml
            cp1 sleep 120; kubectl --kubeconfig ../super-admin.conf create deployment shop --image nginx --replicas 3
            """,
            "Nothing is lost"),
        arguments(
            "repair-k8s-dead-member",
            "cp1 kubectl delete node cp3\n" + JOIN_COMMAND + "cp1 ssh n1 $join",
            "three members"),
        arguments(
            "repair-k8s-dead-member",
            CERTIFICATES
                + "cp1 etcdctl member remove $(etcdctl member list | grep cp3 | cut -d, -f1)\n"
                + "cp1 etcdctl member add n1 --peer-urls https://192.168.200.1:2380\n"
                + "cp2 reboot",
            "never loses its quorum"),
        arguments(
            "repair-k8s-lost-quorum",
            """
            cp1 sed -i '/^ *- etcd$/a\\    - --force-new-cluster' /etc/kubernetes/manifests/etcd.yaml
            cp1 until pgrep -a etcd | grep -q force-new-cluster; do sleep 5; done; sleep 5
            """
                + JOIN_TWO,
            "three members"),
        arguments(
            "repair-k8s-lost-quorum",
            """
            cp1 sed -i '/^ *- etcd$/a\\    - --force-new-cluster' /etc/kubernetes/manifests/etcd.yaml
            cp1 until pgrep -a etcd | grep -q force-new-cluster; do sleep 5; done; sleep 5
            """
                + JOIN_TWO
                + "cp1 sleep 150; ssh n1 kubeadm reset -f; ssh n2 kubeadm reset -f; kubectl delete"
                + " node n1 n2\n"
                + JOIN_COMMAND
                + "cp1 ssh n1 $join && ssh n2 $join",
            "three members"),
        arguments(
            "repair-k8s-from-snapshot",
            RESTORE_ETCD.formatted("first.db")
                + SCALE.formatted(2)
                + "cp1 kubectl create deployment orders --image redis; kubectl create deployment"
                + " debug --image nginx\n"
                + "cp1 sleep 300\n"
                + SCALE.formatted(4),
            "Nothing else is lost"),
        arguments(
            "repair-k8s-from-snapshot",
            RESTORE_ETCD.formatted("first.db --bump-revision 1000000 --mark-compacted")
                + SCALE.formatted(4)
                + "cp1 sleep 60; kubectl create deployment orders --image redis",
            "stopped or replaced"));
  }

  @Test
  void theCourseListsEveryShippedExercise() {
    List<String> shipped =
        ShippedScenarios.files().stream()
            .map(ScenarioTests::read)
            .filter(scenario -> scenario.exercise().isPresent())
            .map(ScenarioSpec::name)
            .sorted()
            .toList();

    assertEquals(shipped, Course.exercises().stream().sorted().toList());
    assertEquals(shipped, names(secondSolutions()));
    assertEquals(shipped, names(wrongRepairs()));
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @MethodSource("secondSolutions")
  void aSecondSolutionPasses(String name, String lines) {
    RunVerdict verdict = run(name, lines);

    assertEquals(List.of(), failed(verdict));
    assertTrue(verdict.held(), verdict::summary);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("wrongRepairs")
  void aWrongRepairMissesItsGoal(String name, String lines, String goal) {
    List<String> failed = failed(run(name, lines));

    assertTrue(failed.stream().anyMatch(check -> check.contains(goal)), failed::toString);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.swarmsim.simulator.lessons.Course#exercises")
  void noDamageCountsAsSolved(String name) {
    ScenarioSpec file = ScenarioTests.read(Path.of(name + ".yaml"));

    ExerciseAttack attack = ExerciseAttack.of(file);

    assertEquals(List.of(), attack.warnings());
    assertEquals(List.of(), attack.descriptions(ExerciseAttack.Result.IMPOSSIBLE));
  }

  private static List<String> names(Stream<Arguments> cases) {
    return cases.map(one -> (String) one.get()[0]).distinct().sorted().toList();
  }

  private static RunVerdict run(String name, String lines) {
    ScenarioSpec file = ScenarioTests.read(Path.of(name + ".yaml"));
    List<Exercise.Line> typed =
        lines
            .lines()
            .map(line -> line.split(" ", 2))
            .map(words -> new Exercise.Line(0, words[0], words[1]))
            .toList();
    ScenarioSpec solved = file.with(file.exercise().orElseThrow().solvedBy(typed));
    return RunVerdict.of(solved, ScenarioRunner.run(solved, RunOptions.DEFAULT));
  }

  private static List<String> failed(RunVerdict verdict) {
    return verdict.entries().stream()
        .filter(RunVerdict.Entry::failed)
        .map(entry -> entry.check().name() + " (" + entry.check().detail() + ")")
        .toList();
  }
}
