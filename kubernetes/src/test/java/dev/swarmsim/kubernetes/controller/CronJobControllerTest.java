package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.Workloads.NEVER;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.CronSchedule;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks cron jobs. The tests begin on Friday, 15 January 2027, at 08:00 UTC, which is minute
 * 30000000.
 */
class CronJobControllerTest {
  private static final ApiKind KIND = ApiKind.CRON_JOB;
  private static final String KEY = "default/web";
  private static final String DUE = "web-30000000";

  private final Sync sync = new Sync(new CronJobController());

  /** Returns an hourly cron job that last ran some seconds ago, with its active jobs. */
  private static Tree cron(String spec, long lastAgo, String active) {
    return Sync.object(KIND, "web", "")
        .put("spec", Workloads.fields(spec).withDefault("schedule", "0 * * * *"))
        .with("status.lastScheduleTime", Sync.ago(lastAgo))
        .with(
            "status.active",
            Workloads.items(active).stream()
                .map(name -> Owners.objectReference(job(name)))
                .toList());
  }

  /** Returns a job from its name, and perhaps its ending and how long ago it ran. */
  private static Tree job(String words) {
    String[] parts = words.split(" ", -1);
    Tree job =
        Owners.controlledBy(Sync.object(ApiKind.JOB, parts[0], ""), Sync.object(KIND, "web", ""));
    if (parts.length == 1) {
      return job;
    }
    String time = Sync.ago(Long.parseLong(parts[2]));
    return Conditions.set(job, Conditions.of(parts[1], true, "", ""), 0)
        .with("status.startTime", time)
        .with("status.completionTime", parts[1].equals("Complete") ? time : null);
  }

  private Sync run(Tree cron, String jobs) {
    return sync.given(cron)
        .given(Workloads.items(jobs).stream().map(CronJobControllerTest::job).toList())
        .run(KEY);
  }

  private String active() {
    return Workloads.describe(
        sync.status(KIND).trees("active").stream().map(one -> one.text("name")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                       | 3600   | 0    | 30000000 |
                                                       | 0      | 3599 |          |
                                                       | 3600   | 3599 | 30000000 |
                                                       | 7200   | 5    | 30000000 |
                                                       | 360000 | 5    | 30000000 |
                                                       | 363600 | 5    | 30000000 | TooManyMissedTimes
          suspend: true                                | 3600   | 5    |          |
          startingDeadlineSeconds: 10                  | 3600   | 9    | 30000000 |
          startingDeadlineSeconds: 10                  | 3600   | 10   |          |
          startingDeadlineSeconds: 10                  | 363600 | 5    | 30000000 |
          schedule: 0 9 * * *                          | 3600   | 5    |          |
          schedule: 0 9 * * *, timeZone: Europe/Berlin | 3600   | 5    | 30000000 |
          schedule: "0,1 * * * *"                      | 60     | 1800 |          |
          schedule: 0 0 31 2 *                         | 3600   | 5    |          |
          """)
  void jobStartsForTheLatestMissedTime(
      String spec, long lastAgo, long seconds, String minute, String event) {
    sync.pass(seconds);

    assertEquals(
        minute == null ? null : "create web-" + minute,
        writes(run(cron(spec, lastAgo, null), null)));
    assertEquals(event, reasons(sync));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 * * * *  | 3590100
          0 0 31 2 * |
          """)
  void nextSyncComesJustAfterTheNextTime(String schedule, Long millis) {
    sync.pass(10);

    assertEquals(
        millis == null ? NEVER : millis * Times.MILLISECOND,
        run(cron("schedule: " + schedule, 0, null), null).againNanos());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 13 * FRI       | UTC           | 2027-01-15T08:00:00Z | 2027-01-22T00:00:00Z
          0 0 */1 * MON      | UTC           | 2027-01-15T08:00:00Z | 2027-01-18T00:00:00Z
          0 0 */2 * MON      | UTC           | 2027-01-15T08:00:00Z | 2027-01-17T00:00:00Z
          10-40/15 8 * feb ? | UTC           | 2027-02-01T08:25:00Z | 2027-02-01T08:40:00Z
          30 2 * * *         | Europe/Berlin | 2027-03-27T01:30:00Z | 2027-03-29T00:30:00Z
          30 2 * * *         | Europe/Berlin | 2027-10-31T00:30:00Z | 2027-10-31T01:30:00Z
          """)
  void scheduleFollowsDaysAndDaylightSaving(
      String schedule, ZoneId zone, String after, String next) {
    assertEquals(next, Times.format(CronSchedule.parse(schedule).next(Times.parse(after), zone)));
  }

  @Test
  void jobHasTheTemplateAndItsLocalTime() {
    run(
        cron(
            """
            timeZone: Asia/Tokyo,
            jobTemplate: {metadata: {labels: {a: b}, annotations: {c: d}, finalizers: [f]}, spec: {parallelism: 2}}
            """,
            3600,
            null),
        null);

    assertHas(
        """
        spec: {parallelism: 2}, metadata: {labels: {a: b}, finalizers: null,
          annotations: {c: d, batch.kubernetes.io/cronjob-scheduled-timestamp: "2027-01-15T17:00:00+09:00"}}
        """,
        written(sync, ApiKind.JOB));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Allow   | a | create web-30000000 |
          Forbid  | a |                     | JobAlreadyActive
          Replace | a | delete a            |
          Forbid  |   | create web-30000000 | UnexpectedJob
          Replace |   | create web-30000000 | UnexpectedJob
          """)
  void concurrencyPolicyConcernsOnlyListedJobs(
      String policy, String active, String expected, String event) {
    assertEquals(expected, writes(run(cron("concurrencyPolicy: " + policy, 3600, active), "a")));
    assertEquals(event, reasons(sync));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | SuccessfulDelete | create web-30000000
          500 | FailedDelete     | delete a
          """)
  void replacementStartsOnlyAfterTheDeletion(int code, String event, String next) {
    run(cron("concurrencyPolicy: Replace", 3600, "a"), "a").answer(failing(code, "no"));
    assertEquals(event, reasons(sync));

    assertEquals(next, writes(sync.run(KEY)));
    assertEquals(null, reasons(sync));
  }

  @Test
  void createdJobIsListedEvenIfTheCacheLacksIt() {
    run(cron("concurrencyPolicy: Forbid", 3600, null), null).answer(_ -> ApiResult.ok(job(DUE)));
    assertEquals(List.of("SuccessfulCreate: Created job " + DUE), sync.events());
    assertEquals(0, sync.againNanos());

    assertEquals("get " + DUE, writes(sync.pass(3600).run(KEY)));
    assertEquals(DUE, active());
    assertEquals(Sync.ago(0), sync.status(KIND).text("lastScheduleTime"));
    assertEquals("JobAlreadyActive", reasons(sync));

    assertEquals(null, writes(run(cron("suspend: true", 0, null), null)));
  }

  @Test
  void jobOfAnEarlierLeaderIsListedAndNotRepeated() {
    assertEquals(null, writes(run(cron("", 3600, null), DUE)));
    assertEquals(DUE, active());
    assertEquals(null, reasons(sync));
  }

  @Test
  void jobOfAnotherOwnerBlocksItsName() {
    sync.given(job(DUE).without(Owners.PATH));

    assertEquals(List.of(), run(cron("", 3600, null), null).summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | quota                          | FailedCreate
          403 | because it is being terminated |
          409 | exists                         |
          """)
  void rejectedJobIsReportedAndTriedAgain(int code, String message, String event) {
    assertEquals(event, reasons(run(cron("", 3600, null), null).answer(failing(code, message))));
    assertEquals("create " + DUE, writes(sync.run(KEY)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          404 | MissingJob |
          200 |            | get a
          500 |            | get a
          """)
  void jobIsMissingOnlyIfTheServerSaysSo(int code, String event, String next) {
    assertEquals(event, reasons(run(cron("", 0, "a"), null).answer(failing(code, ""))));
    assertEquals(code == 404, sync.againNanos() == 0);
    assertEquals(next, writes(sync.run(KEY)));
  }

  @Test
  void finishedJobLeavesTheListAndASuccessIsRecorded() {
    run(cron("", 0, "a, b, c"), "a Complete 20, b Failed 10, c, d Complete 30");

    assertEquals("c", active());
    assertEquals(Sync.ago(20), sync.status(KIND).text("lastSuccessfulTime"));
    assertEquals(
        List.of(
            "SawCompletedJob: Saw completed job: a, condition: Complete",
            "SawCompletedJob: Saw completed job: b, condition: Failed"),
        sync.events());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
           | a Complete 1, b Complete 4, c Complete 3, d Complete 2 | delete b
           | a Failed 1, b Failed 2, c Complete 3 | delete b
           | a Failed 1, b Failed 1 | delete a
          successfulJobsHistoryLimit: 0, suspend: true | a Complete 1, b | delete a
          """)
  void historyKeepsTheJobsThatStartedLast(String spec, String jobs, String expected) {
    assertEquals(expected, writes(run(cron(spec, 0, null), jobs)));
  }

  @Test
  void deletedCronJobStartsNothing() {
    assertEquals(
        null,
        writes(run(cron("", 3600, null).with("metadata.deletionTimestamp", Sync.ago(0)), null)));
  }

  @Test
  void jobQueuesItsCronJob() {
    assertEquals(List.of(KEY), sync.given(job("a")).takeQueued());
  }
}
