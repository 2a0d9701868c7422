package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pass says what was tested, and a trap is never counted as a pass. */
class RunVerdictTest {
  private static RunVerdict run(String orchestrator, String steps, String rest)
      throws ScenarioException {
    String web =
        orchestrator.equals("swarm")
            ? "{at: 5s, docker: service create -d --name web --replicas 2 -p 30080:80 --constraint"
                + " node.role==worker nginx}"
            : "{at: 5s, kubectl: create deployment web --replicas 2 --image nginx}, {at: 5s,"
                + " kubectl: create service nodeport web --tcp 81:80 --node-port 30080}";
    String text =
        """
        scenario: 1
        name: verdict
        cluster: {orchestrator: %s, managers: 3, workers: 2}
        steps: [%s, %s]
        %s
        """
            .formatted(orchestrator, web, steps, rest);
    ScenarioSpec scenario = ScenarioRunner.reader().read("verdict", text);
    return RunVerdict.of(scenario, ScenarioRunner.run(scenario, RunOptions.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash: all        | always: [{from: 20s, that: running(web) == replicas(web)}]         | failed    | replicas(web) is 2
          crash: managers   | always: [{from: 20s, that: running(web) == replicas(web)}]         | passed    | replicas(web) was 2
          crash: w1         | always: [{from: 20s, that: ready(web) >= 1}]                       | passed    | between 1 at 0:30.000 and 2
          shutdown: workers | settles: [{after: 30s, within: 1m, that: running(web) == 2}]       | failed    | running(web) is 0
          crash: leader     | settles: [{after: 30s, within: 1m, that: writable}]                | passed    | true until 2:30.000
          crash: followers  | settles: [{after: 30s, within: 10ms, that: leader exists}]         | failed    | leader is none
          crash: leader     | eventually: [{after: 30s, within: 1m, that: candidates >= 1}]      | passed    | after
          hang: web         | always: [{from: 20s, that: answers(30080) == 5}]                   | failed    | is 0
          crash: w1         | never: [{that: answers(8008) > 0}]                                 | untested  | the port 8008
          crash: w1         | never: [{that: answers(80) > 0}]                                   | untested  | the port 80
          """)
  void expectationHasTheSameResultOnBothOrchestrators(
      String fault, String expectation, String word, String text) throws ScenarioException {
    for (String orchestrator : List.of("swarm", "kubernetes")) {
      RunVerdict.Entry entry =
          run(orchestrator, "{at: 30s, " + fault + "}", "expect: {" + expectation + "}")
              .entries()
              .getLast();

      assertEquals(word, entry.word(), entry::toString);
      assertTrue(entry.untested().orElse(entry.check().detail()).contains(text), entry::toString);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | ends: 10s                                                   | passed    | it has no expectations; 21 built-in checks passed
          swarm      | expect: {always: [log-matching]}                            | passed    | it has no expectations; 1 built-in check passed, 20 switched off
          swarm      | expect: {never: [{that: running(nginx) > 0}]}               | undecided | 0 of 1 expectation held, 1 not tested; 21 built-in checks passed
          kubernetes | expect: {never: [{that: node(w1) == unknown}]}              | undecided | 0 of 1 expectation held, 1 not tested; 21 built-in checks passed
          kubernetes | expect: {never: [{that: running(wbe) > 0}, {that: 1 > 2}]}  | undecided | 1 of 2 expectations held, 1 not tested; 21 built-in checks passed
          """)
  void expectationsAreCountedApart(String orchestrator, String rest, String word, String summary)
      throws ScenarioException {
    RunVerdict verdict = run(orchestrator, "", rest);

    assertEquals(List.of(word, summary), List.of(verdict.word(), verdict.summary()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void eventuallyWarnsIfItPassedBeforeTheFaultActed(String orchestrator) throws ScenarioException {
    RunVerdict verdict =
        run(
            orchestrator,
            "{at: 30s, crash: followers}",
            "expect: {eventually: [{after: 30s, within: 1m, that: leader exists}]}");

    assertTrue(verdict.held());
    assertTrue(verdict.warnings().getFirst().contains("false at the deadline"));
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, ends: 35s, undecided",
    "swarm, ends: 40s, undecided",
    "swarm, ends: 2m, passed",
    "swarm, '', passed",
    "kubernetes, ends: 35s, undecided",
    "kubernetes, ends: 3m, undecided",
    "kubernetes, ends: 8m, passed",
    "kubernetes, '', passed"
  })
  void runThatEndsBeforeTheReactionIsUndecided(String orchestrator, String ends, String word)
      throws ScenarioException {
    RunVerdict verdict =
        run(
            orchestrator,
            "{at: 30s, isolate: w1}",
            "expect: {never: [{that: running(web) > 9}]}\n" + ends);

    assertEquals(word, verdict.word(), verdict::toString);
  }

  @Test
  void livenessWaitsForLaterExpectations() throws ScenarioException {
    String rest =
        """
        liveness: {heal: 10s, converge-within: 1m, core: all}
        expect: {at: [{time: 2m, that: up(managers) == 3}], never: [{that: leaders > 1}]}
        """;

    assertTrue(run("swarm", "", rest).summary().startsWith("3 of 3 expectations held"));
  }

  @Test
  void stateOfALostSwarmIsNotKnown() throws ScenarioException {
    RunVerdict verdict =
        run(
            "swarm",
            "{at: 30s, replace: managers}",
            "expect: {never: [{from: 20s, that: pending(web) > 0}]}");

    assertEquals("undecided", verdict.word());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: service rm web                     | ready(web) == replicas(web) | undecided
          swarm      | docker: service rm web                     | ready(web) <= replicas(web) | passed
          swarm      | docker: service rm web                     | replicas(web) == 0          | passed
          swarm      | docker: service rm web                     | replicas(web) - ready(web) <= 1 | undecided
          swarm      | docker: service rm web                     | ready(web) - replicas(web) <= 1 | passed
          swarm      | docker: service scale -d web=0             | ready(web) == replicas(web) | passed
          swarm      | docker: service create -d --name all --mode global --constraint node.role==x nginx | ready(all) >= replicas(all) | undecided
          kubernetes | kubectl: delete deployment web             | replicas(web) <= ready(web) | undecided
          kubernetes | kubectl: scale deployment web --replicas 0 | ready(web) == replicas(web) | passed
          """)
  void noneOfNoReplicasIsWholeOnlyIfScaledToZero(
      String orchestrator, String command, String condition, String word) throws ScenarioException {
    assertEquals(
        word,
        run(
                orchestrator,
                "{at: 20s, " + command + "}",
                "expect: {at: [{time: 1m, that: " + condition + "}]}")
            .word());
  }

  @Test
  void faultThatNeverHappenedIsAWarning() throws ScenarioException {
    RunVerdict verdict =
        run("swarm", "{at: 20s, stall: w1, for: 1s}, {when: leaders > 3, crash: m1}", "");

    assertEquals(2, verdict.warnings().size(), verdict.warnings()::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void runLastsUntilAProbeHasNoticedAHang(String orchestrator) throws ScenarioException {
    String probe =
        orchestrator.equals("swarm")
            ? "docker: service update -d --health-cmd true --health-interval 9s web"
            : "kubectl: \"patch deployment web -p 'spec: {template: {spec: {containers: [{name:"
                + " nginx, readinessProbe: {httpGet: {port: 80}}}]}}}'\"";
    String rest = "expect: {always: [{from: 50s, that: ready(web) == 2}]}";

    RunVerdict verdict = run(orchestrator, "{at: 9s, " + probe + "}, {at: 1m, hang: web}", rest);

    assertEquals("failed", verdict.word(), verdict::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: service update -d --update-order start-first --image nginx:2 web
          kubernetes | kubectl: set image deployment/web nginx=nginx:2
          """)
  void runLastsUntilABadReleaseHasFailed(String orchestrator, String release)
      throws ScenarioException {
    String steps = "{at: 30s, " + release + "}";
    String rest =
        "images: {'nginx:2': {exits: {after: 3m, code: 1}}}\n"
            + "expect: {always: [{from: 25s, that: ready(web) >= 2}]}";

    assertEquals("failed", run(orchestrator, steps, rest).word());
    assertEquals("undecided", run(orchestrator, steps, rest + "\nends: 2m").word());
    assertEquals("passed", run(orchestrator, steps, rest.replace("3m", "3h")).word());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          always: [{from: 1s, to: 4s, that: running(web) <= 1}]                       | undecided
          always: [{from: 1s, to: 4s, that: answers(30080) <= 1}]                     | undecided
          always: [{from: 1s, to: 4s, that: running(web on w1) == 0}]                 | undecided
          at: [{time: 4s, that: running(web) == 0 or running(web) == 3}]              | undecided
          eventually: [{after: 1s, within: 1m, that: pending(web) == 0}]              | undecided
          always: [{from: 1s, to: 4s, that: running(web) == 0 and 1 > answers(30080)}] | passed
          always: [{from: 1s, to: 20s, that: running(web) <= 2}]                      | passed
          """)
  void onlyTheAbsenceOfAWorkloadIsTestedBeforeItsCreation(String expectation, String word)
      throws ScenarioException {
    for (String orchestrator : List.of("swarm", "kubernetes")) {
      assertEquals(word, run(orchestrator, "", "expect: {" + expectation + "}").word());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: service ls                                       | docker: service ls --filter name=wbe, lacks: web                           | undecided
          swarm      | docker: service ls                                       | docker: service ls -q -f label=name=web, lacks: web                        | undecided
          swarm      | docker: service ls                                       | docker: 'ps --format "table {{.Names}} {{.Status}}"', lacks: Exited        | undecided
          swarm      | docker: service ls                                       | docker: ps, lacks: unhealthy                                               | undecided
          swarm      | docker: service ls                                       | docker: ps --filter name=web, lacks: web                                   | passed
          swarm      | docker: service ls                                       | docker: network prune -f, lacks: Error                                     | passed
          swarm      | docker: service ls                                       | docker: service ps web -f desired-state=shutdown, lacks: web               | passed
          swarm      | docker: service rm web                                   | docker: service ls --filter name=web, lacks: web                           | passed
          swarm      | docker: service rm web                                   | docker: service ls, lacks: wbe                                             | undecided
          kubernetes | kubectl: create namespace shop                           | kubectl: get pods -n shpo, lacks: web                                      | undecided
          kubernetes | kubectl: create namespace shop                           | kubectl: get pods -n shop, lacks: web                                      | undecided
          kubernetes | kubectl: get nodes                                       | kubectl: get pods -l name=web, lacks: web                                  | undecided
          kubernetes | kubectl: get nodes                                       | kubectl: get pods --field-selector spec.nodeName=w9, lacks: web            | undecided
          kubernetes | kubectl: drain w1 --ignore-daemonsets                    | kubectl: get pods -l app=web --field-selector spec.nodeName=w1, lacks: web | passed
          kubernetes | kubectl: delete deployment web                           | kubectl: get pods -l app=web, lacks: web                                   | passed
          kubernetes | kubectl: delete deployment web                           | kubectl: get pods, lacks: evicted                                          | undecided
          kubernetes | kubectl: delete deployment web                           | kubectl: get pods -o wide, lacks: w1                                       | undecided
          kubernetes | kubectl: create secret generic key -n kube-public        | kubectl: get secrets, lacks: key                                           | undecided
          kubernetes | kubectl: create deploy db --image db -n kube-public      | kubectl: get pods, lacks: db                                               | undecided
          kubernetes | kubectl: create deploy web-api --image db -n kube-public | kubectl: get pods -n kube-public -l app=web, lacks: web                    | undecided
          kubernetes | kubectl: delete deployment web --cascade=orphan          | kubectl: get pods -l run=web, lacks: web                                   | undecided
          """)
  void listLacksOnlyANameThatItCouldHaveHad(
      String orchestrator, String before, String listing, String word) throws ScenarioException {
    String steps = "{at: 20s, %s}, {at: 90s, %s}".formatted(before, listing);

    assertEquals(word, run(orchestrator, steps, "").word());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          swarm      ; shell: docker servce ls | sort, lacks: 0/2                  ; undecided
          swarm      ; shell: docker service ps api 2>&1 | sort, lacks: Failed     ; undecided
          swarm      ; shell: docker service ls | sort, lacks: 0/2                 ; passed
          swarm      ; docker: service ps -q web, lacks: Failed                    ; undecided
          swarm      ; docker: service ls, lacks: m1                               ; undecided
          swarm      ; docker: service ps web, lacks: m1                           ; passed
          swarm      ; docker: service ls, lacks: wbe                              ; undecided
          swarm      ; docker: service ls, lacks: global                           ; passed
          swarm      ; shell: docker service ls -q | sort, lacks: web              ; undecided
          swarm      ; shell: docker service ls | grep wbe || true, lacks: web     ; undecided
          swarm      ; docker: ps, on: w1, lacks: Exited                           ; undecided
          swarm      ; docker: ps -a, on: w1, lacks: Exited                        ; passed
          swarm      ; docker: ps --format json, on: w1, lacks: exited             ; undecided
          swarm      ; docker: ps -a --format json, on: w1, lacks: exited          ; passed
          swarm      ; docker: run alpine true}, {at: 40s, docker: ps -a, lacks: exited ; undecided
          swarm      ; docker: run --name once alpine true}, {at: 40s, docker: inspect once, lacks: running ; passed
          kubernetes ; kubectl: get pods, lacks: running                           ; undecided
          kubernetes ; kubectl: get events, lacks: normal                          ; undecided
          kubernetes ; kubectl: describe deployment web, lacks: Unavailable        ; passed
          kubernetes ; kubectl: run once --image busybox --restart Never -- true}, {at: 60s, kubectl: get pod once -o yaml, lacks: Terminated ; undecided
          kubernetes ; kubectl: cordon w1}, {at: 40s, kubectl: get nodes, lacks: scheduling disabled ; undecided
          kubernetes ; kubectl: get nodes, lacks: NotReady                         ; passed
          swarm      ; docker: node ls, lacks: active                              ; undecided
          swarm      ; docker: service ps web, lacks: Error                        ; passed
          swarm      ; docker: 'node inspect w1 --format "{{.Status.State}}"', lacks: Ready ; undecided
          swarm      ; docker: ps, on: w1, lacks: Created                          ; undecided
          swarm      ; docker: ps, on: w1, lacks: running                          ; undecided
          swarm      ; docker: service logs web, lacks: ERROR                      ; undecided
          swarm      ; docker: service ls -q, as: ID}, {at: 40s, docker: service ls, lacks: $ID ; undecided
          swarm      ; docker: service create -d --name shop_db redis}, {at: 40s, docker: service ls, lacks: shpo_db ; undecided
          kubernetes ; shell: kubectl get pods -n shpo 2>&1, lacks: web            ; undecided
          swarm      ; shell: docker ps | tail -n +2, on: w1, lacks: Exited        ; undecided
          swarm      ; docker: ps -a -f status=exited, lacks: Exited               ; passed
          kubernetes ; kubectl: get pods -o wide, lacks: 'nginx:1'                 ; undecided
          kubernetes ; kubectl: get pods -o yaml, lacks: 'nginx:1'                 ; passed
          kubernetes ; kubectl: get pods, lacks: nginx                             ; undecided
          kubernetes ; kubectl: run db --image redis --dry-run=server}, {at: 40s, kubectl: get pods, lacks: db ; passed
          kubernetes ; kubectl: logs -l app=web, lacks: error                      ; undecided
          kubernetes ; kubectl: logs -l app=wbe, lacks: error                      ; undecided
          kubernetes ; shell: kubectl get pods | grep Runing || true, lacks: web   ; undecided
          kubernetes ; shell: kubectl get pods | grep Pending || true, lacks: web  ; passed
          swarm      ; shell: docker service ps web > /dev/null, lacks: Running    ; undecided
          swarm      ; shell: docker service ls >list 2>&1, lacks: web             ; undecided
          swarm      ; shell: docker service ps web 2>/dev/null, lacks: Failed     ; passed
          swarm      ; shell: docker service ps web >list && cat list, lacks: Failed ; passed
          swarm      ; docker: ps -a -f status=running, on: w1, lacks: Exited      ; undecided
          kubernetes ; shell: kubectl get pods | grep pending || true, lacks: web  ; undecided
          kubernetes ; shell: kubectl get pods | grep -i pending || true, lacks: web ; passed
          kubernetes ; shell: kubectl get pods | grep pending, exit: 1, lacks: Pending ; undecided
          kubernetes ; shell: kubectl get pods | grep Pending, exit: 1, lacks: Pending ; passed
          kubernetes ; shell: kubectl get pods | grep -i pending, exit: 1, lacks: Pending ; passed
          kubernetes ; shell: kubectl get pdos | grep Pending, exit: 1, lacks: Pending ; undecided
          kubernetes ; shell: kubectl get pods -n shpo | grep Pending, exit: 1, lacks: Pending ; undecided
          kubernetes ; shell: kubectl get pods | grep Pending || true, lacks: Pending ; passed
          kubernetes ; kubectl: get pods -n shpo, exit: 0, lacks: web              ; undecided
          kubernetes ; kubectl: get deploy db, exit: 1, lacks: Forbidden           ; passed
          kubernetes ; kubectl: get deployments, lacks: Pending                    ; undecided
          kubernetes ; kubectl: 'get deployments,pods', lacks: Pending             ; passed
          kubernetes ; kubectl: delete deploy web}, {at: 90s, kubectl: logs -l app=web, lacks: web ; undecided
          kubernetes ; kubectl: get pods, shows: web, lacks: nginx                 ; undecided
          kubernetes ; kubectl: get pods --show-labels, lacks: nginx               ; undecided
          kubernetes ; kubectl: get configmaps, lacks: web                         ; undecided
          kubernetes ; kubectl: get deploy -o wide, lacks: w1                      ; undecided
          kubernetes ; kubectl: get deploy web -o yaml, lacks: w1                  ; passed
          kubernetes ; kubectl: get pods -o name, lacks: Pending                   ; undecided
          kubernetes ; kubectl: get pods, lacks: 'nginx:1'                         ; undecided
          kubernetes ; kubectl: get pods --field-selector status.phase=Failed, lacks: Evicted ; passed
          kubernetes ; kubectl: scale deploy web --replicas 0}, {at: 90s, kubectl: get pods, lacks: Running ; passed
          kubernetes ; kubectl: label node w1 a=b}, {at: 31s, kubectl: label node w1 a-}, {at: 32s, kubectl: get nodes -l a=b, lacks: w1 ; passed
          kubernetes ; kubectl: create cronjob report --image busybox --schedule @yearly}, {at: 40s, kubectl: get jobs, lacks: report ; passed
          kubernetes ; kubectl: get pods, shows: Running, lacks: cp1               ; undecided
          kubernetes ; kubectl: get pods -o wide, shows: Running, lacks: cp1       ; passed
          kubernetes ; kubectl: get pods -l name=web -o name, lacks: pod/web       ; undecided
          kubernetes ; kubectl: get pods --field-selector status.phase=failed, lacks: web ; undecided
          kubernetes ; kubectl: get pods --field-selector status.phase=Failed -l app=web, lacks: web ; passed
          """)
  void outputLacksOnlyATextForWhichItHasAPlace(String orchestrator, String step, String word)
      throws ScenarioException {
    assertEquals(word, run(orchestrator, "{at: 30s, " + step + "}", "").word());
  }

  @ParameterizedTest
  @CsvSource({"get all, undecided", "describe pods, undecided", "get all -n kube-public, passed"})
  void listOfTheWrongNamespaceLacksNoState(String listing, String word) throws ScenarioException {
    String steps =
        """
        {at: 20s, kubectl: delete deployment web},
        {at: 20s, kubectl: create deployment db --image redis -n kube-public},
        {at: 90s, kubectl: %s, lacks: CrashLoopBackOff}\
        """
            .formatted(listing);

    assertEquals(word, run("kubernetes", steps.replace('\n', ' '), "").word());
  }

  @ParameterizedTest
  @CsvSource({"kube-public, passed", "kube-node-lease, undecided"})
  void listLacksADeletedWorkloadOnlyInTheNamespaceThatHadIt(String namespace, String word)
      throws ScenarioException {
    String steps =
        """
        {at: 20s, kubectl: apply -f db.yaml}, {at: 40s, kubectl: delete -f db.yaml},
        {at: 41s, kubectl: get namespace kube-node-lease},
        {at: 90s, kubectl: get pods -n %s, lacks: db}\
        """
            .formatted(namespace);
    String file =
        """
        files:
          db.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: db, namespace: kube-public}
            spec: {containers: [{name: db, image: redis}]}
        """;

    assertEquals(word, run("kubernetes", steps.replace('\n', ' '), file).word());
  }

  @ParameterizedTest
  @CsvSource({"25s, 1", "2m, 0"})
  void randomFaultsAfterAllExpectationsAreAWarning(String time, int warnings)
      throws ScenarioException {
    String rest =
        """
        random: {pick: 1, from: [{crash: w1}], during: 60s..70s, for: 2s..3s}
        expect: {at: [{time: %s, that: writable}]}
        """
            .formatted(time);

    assertEquals(warnings, run("swarm", "", rest).warnings().size());
  }

  @ParameterizedTest
  @CsvSource({"ngnix, 1", "nginx:bad, 1", "nginx:latest, 0"})
  void imageThatNothingUsesIsAWarning(String image, int warnings) throws ScenarioException {
    String rest =
        "expect: {never: [{that: leaders > 1}]}\nimages: {'" + image + "': {missing: true}}";

    assertEquals(warnings, run("swarm", "", rest).warnings().size());
  }
}
