package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.runner.exercise.ExerciseMatch;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The goals that read an object, or ask for a cluster that is healthy and has lost nothing. */
class StateGoalsTest {
  private static final String SWARM =
      """
      cluster: {managers: 1, workers: 2}
      files: {given.txt: for all}
      steps:
        - {at: 5s, on: m1, shell: "echo x | docker secret create key -; echo y | docker config create page -"}
        - {at: 6s, on: m1, docker: "service create -d --name web --replicas 4 -p 8080:80 nginx:1.26"}
        - {at: 7s, on: w1, shell: "docker volume create data; docker run -d --name cache redis; echo mine > notes; ssh w2 'echo other > notes'"}
        - {at: 8s, on: m1, docker: node update --label-add disk=ssd w2}
        - {at: 20s, on: m1, docker: "service update -d --image nginx:1.27 web"}
      """;
  private static final String KUBERNETES =
      """
      cluster: {orchestrator: kubernetes, control-planes: 1, workers: 2}
      steps:
        - {at: 5s, kubectl: "create deployment web --image nginx:1.26 --replicas 4"}
        - {at: 6s, kubectl: expose deployment web --port 80 --type NodePort}
        - {at: 7s, kubectl: create pdb guard --selector app=web --min-available 3}
        - {at: 8s, kubectl: create configmap page --from-literal a=b}
        - {at: 20s, kubectl: "set image deployment/web nginx=nginx:1.27"}
      """;
  private static final String HEALTHY = "{text: healthy, ends: healthy}";
  private static final String KEEPS = "{text: keeps, keeps: all}";

  /** The four tasks are those of public courses. */
  private static final Map<String, String> TASKS =
      Map.of(
          "rollback",
          file(
              KUBERNETES,
              HEALTHY,
              "{text: keeps, keeps: all, except: settings of deployment default/web}",
              "{text: reads, kubectl: \"get deployment web -o jsonpath='[{..image}]'\", shows:"
                  + " '[nginx:1.26]'}"),
          "cordon",
          file(
              KUBERNETES,
              HEALTHY,
              "{text: keeps, keeps: all, except: availability of w1}",
              "{text: reads, kubectl: get node w1, shows: SchedulingDisabled}",
              "{text: stay, always: running(web on w1) == 2}"),
          "budget",
          file(
              KUBERNETES,
              HEALTHY,
              "{text: keeps, keeps: all, except: availability of w1}",
              "{text: reads, kubectl: get node w1, shows: SchedulingDisabled}",
              "{text: empty, if: running(web on w1) == 0}",
              "{text: serves, always: ready(web) >= 3}"),
          "drain",
          file(
              SWARM,
              HEALTHY,
              "{text: keeps, keeps: all, except: availability of w1}",
              "{text: reads, docker: \"node inspect -f '{{.Spec.Availability}}' w1\", shows:"
                  + " drain}"));

  private static String file(String start, String... goals) {
    return "scenario: 1\nname: task\nabout: A task.\n%sexercise:\n  title: Task\n  start: 2m\n  goals: [%s]\n"
        .formatted(start, String.join(", ", goals));
  }

  private static ScenarioSpec solved(String file, String line) throws ScenarioException {
    ScenarioSpec scenario = ScenarioRunner.reader().read("task", file);
    String machine = scenario.cluster().names().getFirst();
    return scenario.with(
        scenario.exercise().orElseThrow().solvedBy(List.of(new Exercise.Line(0, machine, line))));
  }

  /** Returns the failed goals of a run, with their reasons. */
  private static List<String> failed(ScenarioSpec scenario) {
    return ScenarioRunner.run(scenario, RunOptions.DEFAULT).checks().stream()
        .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
        .filter(check -> !check.name().equals(ExerciseVerdict.NOT_BY_WAITING))
        .map(check -> check.name() + ": " + check.detail())
        .toList();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rollback | kubectl rollout undo deployment web |
          rollback | kubectl set image deployment/web nginx=nginx:1.26-alpine | it prints: [nginx:1.26-alpine]
          rollback | kubectl rollout undo deployment web; kubectl patch service web -p '{"spec":{"selector":{"a":"b"}}}' | settings of service web
          cordon   | kubectl cordon w1; kubectl delete storageclass standard | storageclass standard is missing
          cordon   | kubectl cordon w1; kubectl taint node cp1 node-role.kubernetes.io/control-plane- | node cp1 has lost a taint
          cordon   | kubectl cordon w1; kubectl label deployment web app- | deployment web has lost a label
          rollback | kubectl delete deployment web; kubectl create deployment web --image nginx:1.26 --replicas 4 | deployment web was deleted and created again
          cordon   | kubectl cordon w1 |
          cordon   | kubectl taint node w1 a=b:NoSchedule | does not show "SchedulingDisabled"
          cordon   | kubectl cordon w1 w2 | node w2 accepts no new containers
          cordon   | kubectl drain w1 --ignore-daemonsets | goal: stay
          budget   | kubectl drain w1 --ignore-daemonsets |
          budget   | kubectl delete pdb guard; kubectl drain w1 --ignore-daemonsets | poddisruptionbudget guard is missing
          budget   | kubectl drain w1 --ignore-daemonsets; kubectl patch pdb guard -p '{"spec":{"minAvailable":1}}' | settings of poddisruptionbudget guard
          budget   | kubectl drain w1 --ignore-daemonsets --disable-eviction | goal: serves
          drain    | docker node update --availability drain w1 |
          drain    | docker service update -d --constraint-add node.hostname!=w1 web | does not show "drain"
          """)
  void publicTaskIsSolvedOnlyByItsRightRepair(String task, String line, String reason)
      throws ScenarioException {
    assertReason(reason, failed(solved(TASKS.get(task), line)));
  }

  private static void assertReason(String reason, List<String> failed) {
    if (reason == null) {
      assertEquals(List.of(), failed);
    } else {
      assertTrue(failed.stream().anyMatch(one -> one.contains(reason)), failed::toString);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
              docker service update -d --force web; docker service scale -d web=5 | |
              docker secret rm key | | secret key is missing
          docker service update -d --constraint-add node.role==worker web | | settings of service web
          for o in "--constraint-add node.role==worker" "--constraint-rm node.role==worker" "--env-add A=1" "--env-rm A"; do docker service update -q $o web; done | |
              docker secret rm key | Secret/key |
              docker secret rm key | service key | names nothing
              docker config rm page | pgae | did you mean: page
              ssh w1 'docker volume rm data; docker volume create data' | | volume w1/data was deleted and created again
              ssh w1 docker volume rm data | data |
              ssh w1 docker rm -f cache | | container w1/cache is missing
              docker node update --label-rm disk w2 | | node w2 has lost a label
              docker service scale -d web=3 | | service web is scaled down
              docker service scale -d web=3 | replicas of web |
              docker service update -d --publish-rm 80 web | settings of web | service web has lost a port
              docker service rm web | web |
          docker service rm web | svc web | did you mean: service web
          ssh w1 docker stop cache | | container w1/cache does not run
          docker service update -d --label-add note=x web | |
          docker swarm update --cert-expiry 1h | | settings of swarm
          docker swarm update --autolock=true | | settings of autolock
          ssh w1 rm notes | | file w1:/root/notes is missing
          ssh w1 rm notes | notes |
          ssh w2 rm notes | | file w2:/root/notes is missing
          rm given.txt | |
          for m in m1 w1 w2; do ssh $m rm given.txt; done | | given.txt is missing
          for m in m1 w1 w2; do ssh $m rm given.txt; done | given.txt |
          ssh w1 docker update --restart always cache | | settings of container w1/cache
          ssh w1 docker network disconnect bridge cache | | settings of container w1/cache
          ssh w1 mv notes /tmp | | file w1:/root/notes is missing
          scp w1:notes /srv/other; ssh w1 rm notes | |
          ssh w1 'echo more >> notes; sed -i 1ititle notes' | |
          ssh w1 'echo done > notes' | | file w1:/root/notes was overwritten
          docker swarm update --cert-expiry 1h | settings of swarm |
          """)
  void keepsNamesWhatIsLostUnlessThatIsExcepted(String line, String except, String reason)
      throws ScenarioException {
    String goal = "{text: keeps, keeps: all, except: [%s]}".formatted(except == null ? "" : except);

    assertReason(reason, failed(solved(file(SWARM, goal), "sleep 1; " + line)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kubectl rollout restart deployment web | |
          ssh w2 systemctl stop kubelet | | w2 is not a ready node
          ssh w2 poweroff | w2 |
          kubectl create service clusterip idle --tcp 80 | | service idle has no endpoints
          kubectl create service clusterip idle --tcp 80 | service idle |
          kubectl expose deployment web --name inner --port 80 --target-port 81 | | service inner leads to port 81
          kubectl expose deployment web --name inner --port 81 --target-port 80 | |
          systemctl stop kube-scheduler | | kube-scheduler does not run on cp1
          """)
  void healthyNamesADefectUnlessThatIsExcepted(String line, String except, String reason)
      throws ScenarioException {
    String goal =
        "{text: healthy, ends: healthy, except: [%s]}".formatted(except == null ? "" : except);

    assertReason(reason, failed(solved(file(KUBERNETES, goal), line + "; sleep 90")));
  }

  /** The client of a step goes through the network and the running servers. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker service ls",
        "docker service inspect web",
        "docker service inspect --pretty web",
        "docker service ps web",
        "docker service inspect none",
        "docker node ls",
        "docker node inspect --pretty w2",
        "docker node inspect self",
        "docker node ps w1",
        "docker secret ls",
        "docker secret inspect key",
        "docker config ls",
        "docker config inspect --pretty page",
        "docker stack ls",
        "docker stack ps none",
        "docker stack services none",
        "kubectl get all -o name",
        "kubectl get deployment web -o yaml",
        "kubectl get pods -l app=web -o json",
        "kubectl describe pdb guard",
        "kubectl get clusterrole view -o name",
        "kubectl rollout history deployment web",
        "kubectl get pod none",
        "kubectl get nodes -o name"
      })
  void goalReadsWhatTheClientPrints(String line) throws ScenarioException {
    String[] words = line.split(" ", 2);
    String file =
        file(
            words[0].equals("docker") ? SWARM : KUBERNETES,
            "{text: reads, %s: %s}".formatted(words[0], words[1]));
    WorldStage stage = WorldStage.open(solved(file, "true"), RunOptions.DEFAULT, 0);
    stage.scheduleScenario();
    stage.runTo(TimeUnit.MINUTES.toNanos(2));

    CommandClient.Result read = stage.cluster().audit().read(words[1]).orElseThrow();

    var typed =
        stage
            .cluster()
            .client(ScenarioFiles.NONE, (_, _) -> {})
            .run(stage.view().names().getFirst(), words[1]);
    stage.runTo(TimeUnit.SECONDS.toNanos(125));
    assertEquals(typed.getNow(null), read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "cordon"})
  void goalsLeaveTheTraceAsItIs(String task) throws ScenarioException {
    String plain =
        file(task.equals("drain") ? SWARM : KUBERNETES, "{text: never, if: not writable}");

    assertEquals(hashAfterFiveMinutes(plain), hashAfterFiveMinutes(TASKS.get(task)));
  }

  private static String hashAfterFiveMinutes(String file) throws ScenarioException {
    ScenarioRun run = ScenarioRun.open(solved(file, "sleep 600"), RunOptions.DEFAULT);
    while (run.stage().nextNanos() < TimeUnit.MINUTES.toNanos(5)) {
      assertTrue(run.step());
    }
    return run.stage().traceHash();
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "budget"})
  void writtenGoalsAreReadAgain(String task) throws ScenarioException {
    ScenarioSpec scenario = solved(TASKS.get(task), "true");

    ScenarioSpec again = ScenarioRunner.reader().read("again", ScenarioWriter.write(scenario));

    assertEquals(ExerciseMatch.SAME, ExerciseMatch.of(again, scenario));
    assertEquals(
        ExerciseMatch.OTHER_RULES,
        ExerciseMatch.of(
            solved(TASKS.get(task).replace("availability of w1", "w1"), "true"), scenario));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubectl: delete pod x | cannot use this command
          kubectl: get pods -w | cannot use this command
          kubectl: get pods --frob | unknown flag
          docker: service ls | docker
          kubectl: get pods > file | has no shell
          kubectl: get pods, except: x | except
          ends: well | healthy
          keeps: all, shows: x | shows
          keeps: all, if: writable | exactly one of
          """)
  void wrongGoalIsRejected(String keys, String message) {
    var error =
        assertThrows(
            ScenarioException.class,
            () -> solved(file(KUBERNETES, "{text: t, " + keys + "}"), "true"));

    assertTrue(error.problems().getFirst().message().contains(message), error::getMessage);
  }

  @Tag("slow")
  @Test
  void attackNamesTheDamagesThatOnlyWeakGoalsMiss() throws ScenarioException {
    String line = "docker node update --availability drain w1";
    String weak = file(SWARM, "{text: empty, if: running(web on w1) == 0 and running(web) > 0}");

    ExerciseAttack onWeak = ExerciseAttack.of(solved(weak, line));
    ExerciseAttack onStrong = ExerciseAttack.of(solved(TASKS.get("drain"), line));

    assertTrue(
        onWeak
            .descriptions(ExerciseAttack.Result.MISSED)
            .containsAll(
                List.of(
                    "a port of service web is closed",
                    "the worker w2 is sent away",
                    "secret key is deleted")));
    assertTrue(
        onWeak.descriptions(ExerciseAttack.Result.NOTICED).contains("service web is deleted"));
    assertEquals(List.of(), onStrong.warnings());
  }

  @Test
  void exceptionThatFitsTwoKindsNeedsItsKind() throws ScenarioException {
    String file = file(KUBERNETES, "{text: keeps, keeps: all, except: web}");

    assertReason("could mean", failed(solved(file, "true")));
  }

  @Test
  void lossWithoutAnyCommandIsReportedToTheAuthor() throws ScenarioException {
    String start = SWARM + "  - {at: 21s, on: w2, docker: run -d --name brief busybox sleep 300}\n";
    String file = file(start, KEEPS, "{text: t, if: replicas(web) == 5}");

    List<String> warnings =
        ScenarioRunner.run(solved(file, "docker service scale -d web=5"), RunOptions.DEFAULT)
            .findings();

    assertTrue(
        warnings.toString().contains("without any command, container w2/brief does not run"),
        warnings::toString);
  }

  @ParameterizedTest
  @CsvSource({"'', may not work as before", "kube-scheduler,"})
  void flagThatIsNotSimulatedNeedsAnException(String except, String reason)
      throws ScenarioException {
    String start =
        "cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 1, workers: 1}\n";
    String file = file(start, "{text: healthy, ends: healthy, except: [%s]}".formatted(except));

    assertReason(
        reason,
        failed(
            solved(
                file,
                "sed -i /bind-address/d /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 90")));
  }

  @Test
  void autoscalerMayScaleDown() throws ScenarioException {
    String start =
        KUBERNETES + "  - {at: 110s, kubectl: autoscale deployment web --min 1 --max 3}\n";

    assertReason(
        null,
        failed(solved(file(start, KEEPS), "kubectl scale deployment web --replicas 2; sleep 30")));
  }

  @Test
  void goalThatCannotFailIsReported() throws ScenarioException {
    String field =
        file(
            SWARM, "{text: t, docker: \"node inspect -f '{{.Spec.Labels.dsik}}' w2\", lacks: ssd}");
    String text = file(SWARM, "{text: t, docker: node ls, lacks: [w1, W2]}");

    List<String> warnings = ScenarioRunner.run(solved(text, "true"), RunOptions.DEFAULT).findings();

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("lacks \"W2\" at the start"));
    assertTrue(
        ScenarioRunner.run(solved(field, "true"), RunOptions.DEFAULT)
            .findings()
            .getFirst()
            .contains("lacks \"ssd\""));
  }

  @Tag("slow")
  @Test
  void attackTriesEachKindAndEveryExceptedObject() throws ScenarioException {
    String start =
        KUBERNETES
            + """
              - {at: 21s, on: cp1, shell: "for n in a b c z; do kubectl create configmap $n; done"}
            """;
    String file = file(start, HEALTHY, "{text: keeps, keeps: all, except: z}");

    ExerciseAttack attack = ExerciseAttack.of(solved(file, "true"));

    assertEquals(
        List.of("configmap z is deleted", "configmap z is deleted and created again"),
        attack.descriptions(ExerciseAttack.Result.MISSED));
    assertTrue(
        attack.descriptions(ExerciseAttack.Result.NOTICED).contains("deployment web is deleted"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          docker service create -d --name agent --mode global nginx | service agent
          kubectl create deployment agent --image nginx; kubectl autoscale deployment agent --max 2 | deployment agent
          """)
  void attackChangesAWorkloadWithoutAFixedNumberOfReplicas(String line, String subject)
      throws ScenarioException {
    String start =
        (line.startsWith("docker") ? SWARM : KUBERNETES)
            + "  - {at: 21s, on: m1, shell: \"%s\"}\n".formatted(line);
    String file =
        file(
            start, HEALTHY, "{text: keeps, keeps: all, except: settings of %s}".formatted(subject));

    ExerciseAttack attack = ExerciseAttack.of(solved(file, "true"));

    assertTrue(
        attack.descriptions(ExerciseAttack.Result.MISSED).contains(subject + " runs another image"),
        attack.warnings()::toString);
  }

  @Test
  void solutionThatDoesNotLastIsNotCreditedWithNoticing() throws ScenarioException {
    String brief = file(SWARM, "{text: brief, if: time > 3m and time < 5m}");

    ExerciseAttack attack = ExerciseAttack.of(solved(brief, "true"));

    assertEquals(List.of(), attack.trials());
    assertTrue(attack.warnings().getFirst().contains("does not stay solved"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdutl snapshot restore s.db --data-dir /var/lib/other | --bump-revision
          etcdctl member list | --cacert
          systemctl restart etcd | /etc/kubernetes/manifests
          kubectl top pods | swarmsim serve
          """)
  void remarkGivesItsAdviceOnlyOutsideAnExercise(String line, String advice)
      throws ScenarioException {
    String start =
        """
        cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 1, workers: 1}
        steps: [{at: 5s, on: cp1, etcdctl: snapshot save /root/s.db}]
        """;
    ScenarioSpec scenario = solved(file(start, KEEPS), "true");

    assertTrue(output(scenario, line, false).contains(advice));
    assertFalse(output(scenario, line, true).contains(advice));
  }

  private static String output(ScenarioSpec scenario, String line, boolean inExercise) {
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    stage.scheduleScenario();
    stage.runTo(TimeUnit.MINUTES.toNanos(2));
    if (inExercise) {
      var _ = new ExercisePlay(stage, scenario.exercise().orElseThrow());
    }
    TerminalLine typed = stage.commands().type("cp1", line, TerminalLine.Listener.NONE);
    stage.runTo(TimeUnit.MINUTES.toNanos(3));
    return typed.result().getNow(null).output();
  }
}
