package dev.swarmsim.simulator.lessons.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.experiment.ExperimentCache;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonPlayTest {
  private static final long SECOND = 1_000_000_000;
  private static final String TWO_OF_THREE =
      """
      ask: Quorum?, options: [{text: y, if: writable}, {text: n, if: not writable}],
        task: Crash two., do: {crash: [m2, m3]}, goal: up(managers) == 1, why: "${up(managers)} $${up}"
      """;

  @ParameterizedTest
  @ValueSource(longs = 42)
  void taskIsDoneByAnyWayToItsGoal(long seed) throws ScenarioException {
    Lesson lesson = lesson(TWO_OF_THREE);
    WorldStage stage = WorldStage.open(lesson.scenario(), RunOptions.DEFAULT.withSeed(seed), 0);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, new ExperimentCache());
    play.guess(OptionalInt.of(1));

    stage.crash(List.of("m1"));
    stage.runFor(SECOND);
    assertEquals(LessonPlay.Phase.TASK, play.phase());
    assertThrows(IllegalStateException.class, play::next);
    stage.crash(List.of("m2"));
    stage.runFor(SECOND);

    StepResult result = play.result().orElseThrow();
    assertEquals(OptionalInt.of(1), result.right());
    assertEquals("1 ${up}", LessonRemark.joined(result.why()));
    assertEquals(List.of(), result.problems());
    assertEquals(1, play.rightGuesses());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          42 | ask: Q, options: [a, {text: b, if: leaders == 2}]                        | leaders is 1
          42 | ask: Q, options: [{text: a, if: writable}, {text: b, if: up(m1)}]        | several options
          42 | task: T, do: {crash: m2}, goal: writable                                 | already holds
          42 | task: T, do: {crash: m2}, goal: not writable                             | not true within 10m
          42 | then: {on: m1, docker: service rm web}                                   | exit code 1
          42 | then: [{crash: m1}, {until: writable, takes: 0s..1s}]                    | not 0s..1s
          42 | then: {until: running(wbe) == 0}                                         | never was a service
          42 | then: {on: m1, docker: node ls, may-fail: true, shows: nothing}          | does not contain
          42 | then: {on: m1, docker: service ps web, may-fail: true, shows: Running}   | not checked
          42 | then: {file: a.yml}                                                      | there is no "a.yml"
          42 | choose: [{text: a}, {text: b, do: {crash: all}}], then: {crash: leader}  | after the choice "b"
          42 | file: a.yml                                                              | there is no "a.yml"
          42 | say: {say: S, holds: up(managers) == 2}                                  | up(managers) is 3
          42 | say: {say: S, point: web}                                                | service web, which is not drawn
          42 | say: {say: S, point: zone a}                                             | zone a, which is not drawn
          42 | say: {say: S, point: visitors}                                           | visitors, which is not drawn
          42 | layers: [raft], why: {say: S, point: log}                                | "layers" lacks log
          42 | then: {crash: m2}, stops: {event: elected, say: S}                       | before the moment of this stop
          """)
  void rehearsalFindsAWrongClaim(long seed, String step, String problem) throws ScenarioException {
    String found = new LessonRehearsal(lesson(step), seed, () -> false).check().toString();

    assertTrue(found.contains(problem), found);
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void healingASplitBrainStartsNoMessageStorm(long seed) throws ScenarioException {
    Lesson lesson =
        LessonLibrary.script("half-is-not-a-majority", ScenarioRunner.reader()).orElseThrow();
    WorldStage stage = WorldStage.open(lesson.scenario(), RunOptions.DEFAULT.withSeed(seed), 0);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, new ExperimentCache());
    play.guess(OptionalInt.empty());
    play.solve();
    play.settle();
    long before = stage.events();

    stage.act(
        ScenarioRunner.reader()
            .step(lesson.scenario().cluster(), "{heal: all}", "heal", stage.nowNanos()));
    stage.runFor(30 * SECOND);

    assertEquals(1, stage.facts().leaders());
    assertTrue(stage.events() - before < 10_000);
  }

  /** The machine is back within the same instant, so no picture shows it without power. */
  @ParameterizedTest
  @ValueSource(longs = 42)
  void stopThatTheDrawingNeverShowsIsAProblem(long seed) throws ScenarioException {
    String stop = "stops: {when: not up(m2), say: m2 is off.}";
    var drawn = lesson("then: [{crash: m2}, {wait: 1ms}, {restart: m2}], " + stop);
    var notDrawn = lesson("then: [{crash: m2}, {restart: m2}], " + stop);

    assertEquals(List.of(), new LessonRehearsal(drawn, seed, () -> false).check());
    String found = new LessonRehearsal(notDrawn, seed, () -> false).check().toString();
    assertTrue(found.contains("up(m2) is false, but the drawing shows true"), found);
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void drawingWithAnotherNumberOfContainersIsAProblem(long seed) throws ScenarioException {
    Lesson lesson =
        lesson(
            "then: {on: m1, docker: service create --name web --replicas 2 nginx}, why:"
                + " '${running(web)} run'");
    WorldStage stage = WorldStage.open(lesson.scenario(), RunOptions.DEFAULT.withSeed(seed), 0);
    var recorder = new DiagramRecorder(0);
    stage.watchedBy(recorder);
    var stale = new DrawnState();
    stale.update(recorder);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, new ExperimentCache());
    play.settle();
    LessonRemark said = play.result().orElseThrow().why().getFirst();

    String found = new DrawingCheck(stale, said).problem().orElseThrow().message();
    assertTrue(found.endsWith("running(web) is 2, but the drawing shows 0"), found);
    stale.update(recorder);
    assertEquals(Optional.empty(), new DrawingCheck(stale, said).problem());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void stopsAreFoundInOrderAndChangeNoTrace(long seed) throws ScenarioException {
    String actions = "then: [{crash: m1}, {until: writable}]";
    LessonPlay plain = started(actions, seed);
    LessonPlay directed =
        started(
            actions
                + ", stops: [{event: fault, say: '${who} is off'}, {event: [vote, elected], say:"
                + " '${who} of ${leaders}', point: who}]",
            seed);
    plain.settle();
    directed.settle();

    String leader = directed.stage().facts().leader().orElseThrow();
    assertEquals("m1 is off " + leader + " of 1", LessonRemark.joined(directed.stops()));
    assertEquals("[node:" + leader + "]", directed.stops().getLast().points().toString());
    assertTrue(directed.stops().getLast().atNanos() < directed.stage().nowNanos());
    assertEquals(plain.stage().traceHash(), directed.stage().traceHash());
    assertEquals(plain.stage().events(), directed.stage().events());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void stopsTellEventsOfTheSameInstantApart(long seed) throws ScenarioException {
    LessonPlay play =
        started(
            "then: {on: m1, docker: service create -d --name a nginx}, stops: [{event: command,"
                + " say: a}, {event: append, say: '${replicas(a)}'}, {event: commit, say: c}]",
            seed);
    play.settle();

    assertEquals("a 0 c", LessonRemark.joined(play.stops()));
    assertEquals(play.stops().get(0).atNanos(), play.stops().get(1).atNanos());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void eachWrongOptionHasItsOwnReply(long seed) throws ScenarioException {
    String options =
        "ask: Q, options: [{text: a, why: not a}, {text: b, if: not writable, why: b, otherwise:"
            + " not b}, {text: c, if: writable, why: c, otherwise: not c}]";
    LessonPlay play = started(options, seed);
    play.guess(OptionalInt.of(0));
    var rehearsal = new LessonRehearsal(lesson(options), seed, () -> false);

    StepResult result = play.result().orElseThrow();
    assertEquals(
        List.of("not a", "not b", ""),
        result.replies().stream().map(LessonRemark::joined).toList());
    assertEquals("c", LessonRemark.joined(result.why()));
    assertEquals(List.of(), rehearsal.check());
    assertEquals(1, rehearsal.unshownTexts().size());
    assertTrue(rehearsal.unshownTexts().getFirst().message().startsWith("\"b\" never came true"));
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void scoreTellsAlwaysFromTheEnd(long seed) throws ScenarioException {
    LessonPlay play =
        started(
            "then: [{crash: m1}, {until: writable}], score: [{text: a, always: writable}, {text: b,"
                + " if: writable}, {text: c, always: up(m2)}]",
            seed);
    play.settle();

    assertEquals(List.of(false, true, true), play.result().orElseThrow().met());
    assertEquals(2, play.points());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          42 | crash m2 m3         | up(managers) == 1        | crash m3                    |
          42 | crash m2            | not up(m2)               | shutdown m2                 |
          42 | crash m2            | not up(m2)               | docker node ls              |
          42 | crash m2            | not up(m2)               | docker service rm nothing   |
          42 | crash m2            | not up(m2)               | crash leader                | That was m1, not m2.
          42 | crash m2            | not up(m2)               | crash m2 m3                 | That was m3, not m2.
          42 | crash m2            | not up(m2)               | pause m2                    | That was `pause m2`
          42 | crash m2            | not up(m2)               | docker node demote m3       | That was `docker node demote m3`
          42 | partition m1 m2,m3  | reachable(managers) == 2 | isolate m1                  |
          42 | partition m1 m2,m3  | reachable(managers) == 2 | isolate m2                  | That was `isolate m2`
          42 | docker node demote m2 m3 | managers == 1       | docker node demote m3       |
          42 | docker service create --name a nginx | running(a) == 1 | docker service create --name a httpd |
          42 | docker service create --name a nginx | running(a) == 1 | docker service create --name b nginx | --name b
          """)
  void actionIsWrongOnlyIfItIsNoPartOfTheTask(
      long seed, String solution, String goal, String typed, String objection)
      throws ScenarioException {
    List<String> machines = List.of("m1", "m2", "m3");
    LessonPlay play =
        started(
            "task: T, do: %s, goal: %s".formatted(TypedStep.yaml(solution, machines, "m1"), goal),
            seed);

    play.attempt(
        ScenarioRunner.reader()
            .step(
                play.lesson().scenario().cluster(),
                TypedStep.yaml(typed, machines, "m1"),
                "typed",
                0));
    play.settle();

    Optional<String> said = play.mistake().map(Mistake::text);
    assertEquals(objection != null, said.isPresent(), said.toString());
    said.ifPresent(text -> assertTrue(text.contains(objection), text));
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void olderWordingOfTheQuorumCanStillBeTested(long seed) throws ScenarioException {
    var lesson =
        lesson(
            "ask: Q, options: [a, {text: b, shows: '3 >= 2: there is a quorum'}], then: {show:"
                + " swarm}");

    assertEquals(List.of(), new LessonRehearsal(lesson, seed, () -> false).check());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void partsOfATaskMustComeInTheirOrder(long seed) throws ScenarioException {
    LessonPlay play =
        started("task: T, do: [{crash: m2}, {restart: m3}], goal: up(m3) and not up(m2)", seed);
    play.stage().crash(List.of("m3"));

    play.attempt(
        ScenarioRunner.reader()
            .step(play.lesson().scenario().cluster(), "{restart: m3}", "typed", 0));
    play.settle();

    assertEquals(
        "That was `restart m3`, too early. m2 is still running.",
        play.mistake().orElseThrow().text());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void commandOutsideATaskIsWrongUnlessItReadsOrIsRejected(long seed) throws ScenarioException {
    LessonPlay play = started("ask: Q, options: [a, {text: b, if: writable}]", seed);

    play.noticeCommand("docker service ls").accept(0);
    play.noticeCommand("docker service rm nothing").accept(1);
    assertEquals(Optional.empty(), play.mistake());
    IntConsumer slow = play.noticeCommand("docker service scale web=3");
    assertTrue(play.mistake().isPresent());
    play.stage().runFor(30 * SECOND);
    slow.accept(1);

    assertTrue(play.mistake().orElseThrow().text().contains("`docker service scale web=3`"));
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void wrongCommandStaysWrongIfTheRightFaultFollowsIt(long seed) throws ScenarioException {
    LessonPlay play = started("task: T, do: {crash: m2}, goal: not up(m2)", seed);

    play.noticeCommand("docker service rm web").accept(0);
    play.attempt(
        ScenarioRunner.reader()
            .step(play.lesson().scenario().cluster(), "{crash: m2}", "typed", 0));
    play.settle();

    assertTrue(play.mistake().orElseThrow().text().contains("`docker service rm web`"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          below: c, add: x  | ' b;   c: 1;+  x; d; e'         | 'a;b;  c: 1;  x;d;e;f'
          remove: c, add: x | ' a; b;-  c: 1;+  x; d; e'      | 'a;b;  x;d;e;f'
          remove: f         | ' d; e;-f'                      | 'a;b;  c: 1;d;e'
          """)
  void editShowsTheChangedLineWithItsContext(String change, String excerpt, String file)
      throws ScenarioException {
    LessonPlay play =
        started(
            """
            then: [{on: m1, shell: 'printf "%%s\\n" a b "  c: 1" d e f > my'},
              {on: m1, edit: my, %s}, {on: m1, shell: cat my}]
            """
                .formatted(change),
            42);
    play.settle();

    assertEquals(List.of(), play.result().orElseThrow().problems());
    assertEquals(
        new Evidence.Edit("m1", "my", List.of(excerpt.split(";", -1))),
        play.evidence().get(1).evidence());
    assertEquals(file, String.join(";", play.evidence().get(2).evidence().lines()));
  }

  @ParameterizedTest
  @CsvSource({
    "m1, my, no line begins with",
    "m1, other, No such file",
    "m9, my, there is no machine m9"
  })
  void editThatFindsNoLineIsAProblem(String node, String path, String why)
      throws ScenarioException {
    LessonPlay play =
        started(
            "then: [{on: m1, shell: echo a > my}, {on: %s, edit: %s, remove: b}]"
                .formatted(node, path),
            42);
    play.settle();

    String problems = play.result().orElseThrow().problems().toString();
    assertTrue(problems.contains(why), problems);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "never, 1"})
  void retryShowsOnlyItsLastTry(String expected, int problems) throws ScenarioException {
    LessonPlay play =
        started(
            "then: {retry: {on: m1, shell: 'echo >> my; wc -l < my', shows: '%s'}}"
                .formatted(expected),
            42);
    play.settle();

    assertEquals(1, play.evidence().size());
    assertEquals(problems, play.result().orElseThrow().problems().size());
  }

  @Test
  void printedCommandIsShownInPlaceOfItsName() throws ScenarioException {
    LessonPlay play =
        started("then: [{on: m1, shell: echo echo hi, as: LINE}, {on: m2, shell: '${LINE}'}]", 42);
    play.settle();

    assertEquals(
        new Evidence.Command("m2", "echo hi", List.of("hi"), false),
        play.evidence().getLast().evidence());
  }

  private static LessonPlay started(String step, long seed) throws ScenarioException {
    Lesson lesson = lesson(step);
    return LessonPlay.alone(
        lesson,
        WorldStage.open(lesson.scenario(), RunOptions.DEFAULT.withSeed(seed), 0),
        seed,
        new ExperimentCache());
  }

  private static Lesson lesson(String step) throws ScenarioException {
    return LessonReader.read(
        "x",
        "lesson: 1\nname: x\ntitle: X\ncluster: {managers: 3}\nsteps:\n- {title: A, " + step + " }",
        ScenarioRunner.reader());
  }

  @Test
  void checkThatBreaksWhileTheLearnerReadsIsAProblem() throws ScenarioException {
    Lesson lesson =
        LessonReader.read(
            "x",
            "{lesson: 1, name: x, title: X, cluster: {managers: 1}, steps: [{title: A}]}",
            ScenarioRunner.reader());
    var planting =
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play, DiagramRecorder drawing) {
            play.stage()
                .cluster()
                .infrastructure()
                .checkFailed(new CheckFailure("planted", 0, "late"));
          }
        };

    var problems =
        new LessonRehearsal(lesson, lesson.scenario().seed(), () -> false)
            .play(List.of(0), TimeUnit.SECONDS.toNanos(30), planting);

    assertTrue(problems.toString().contains("the check planted failed"), problems.toString());
  }
}
