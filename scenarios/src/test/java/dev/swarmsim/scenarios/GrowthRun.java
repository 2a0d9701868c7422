package dev.swarmsim.scenarios;

import com.sun.management.ThreadMXBean;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The cost of one large world with all checks, from boot.
 *
 * @param allocatedBytes a measure of work that does not depend on the machine's speed
 */
record GrowthRun(long allocatedBytes, String traceHash) {
  private static final String CREATE = "service create -d --constraint node.role==worker --name ";

  /** The workload after the swarm has formed. */
  enum Work {
    /** One service starts. */
    START,
    /** Global services start. */
    GLOBAL,
    /** A service starts on an overlay; then a drain, an election, scaling to half, and removal. */
    CHURN,
    /** A service starts and is updated, while explanations are collected as in a served swarm. */
    EXPLAINED,
    /** One service starts; half of the workers are cut off, and return. */
    PARTITIONED,
    /** The same, after five faults that hit all workers, while a report is recorded. */
    REPORTED,
    /**
     * One service starts; all workers shut down, each at its own time, and restart, while a report
     * is recorded.
     */
    STOPPED,
    /** Services of one task are created, and each command waits until its service runs. */
    AWAITED,
    /**
     * Services of one task, each with a secret, are created, listed, updated and removed by name.
     */
    NAMED,
    /** Standalone containers, each with a volume and a port, are run, listed and removed. */
    STANDALONE
  }

  static GrowthRun measure(Work work, int workers, int tasks) throws ScenarioException {
    var scenario = ScenarioRunner.reader().read("growth", scenario(work, workers, tasks));
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long bytes = thread.getCurrentThreadAllocatedBytes();
    RunOptions options =
        switch (work) {
          case EXPLAINED -> RunOptions.DEFAULT.watchedBy(new Explainer());
          case REPORTED, STOPPED -> new ReportRecorder(scenario).on(RunOptions.DEFAULT);
          default -> RunOptions.DEFAULT;
        };
    RunResult result = ScenarioRunner.run(scenario, options.loggedTo(_ -> {}));
    if (!result.held()) {
      throw new IllegalStateException("the run failed: " + result.failure());
    }
    return new GrowthRun(thread.getCurrentThreadAllocatedBytes() - bytes, result.traceHash());
  }

  private static String scenario(Work work, int workers, int tasks) {
    // Each join is one commit of about 5 ms.
    var script = new Script(5 + workers / 200);
    switch (work) {
      case START -> start(script, tasks, "");
      case GLOBAL -> services(script, tasks / workers, "--mode global", workers);
      case EXPLAINED -> update(script, tasks);
      case CHURN -> churn(script, tasks);
      case PARTITIONED -> partition(script, workers, tasks);
      case REPORTED -> {
        script.step("refuse: workers, for: 5s");
        script.step("reset: workers");
        script.step("clock: workers, jump: 1s");
        script.step("delay: workers, by: 1ms, for: 5s");
        script.step("pause: workers, for: 1s");
        script.second += Script.PHASE_SECONDS;
        partition(script, workers, tasks);
      }
      case STOPPED -> {
        start(script, tasks, "");
        script.step("isolate: m3");
        script.step("shutdown: workers");
        script.awaitRunning(0);
        script.step("restart: workers");
        script.second += Script.PHASE_SECONDS;
      }
      case AWAITED -> script.each(tasks, "m2", "service create --name web# nginx");
      case NAMED -> named(script, tasks);
      case STANDALONE -> standalone(script, tasks);
    }
    return script.text(workers);
  }

  private static void start(Script script, int tasks, String options) {
    script.docker(CREATE + "web " + options + "--replicas " + tasks + " nginx");
    script.awaitRunning(tasks);
  }

  private static void services(Script script, int count, String mode, int tasksOfEach) {
    for (int i = 1; i < count; i++) {
      script.docker(CREATE + "web" + i + " " + mode + " nginx");
      if (i % 3000 == 0) {
        // More requests at one time would exceed the Engine's timeout.
        script.second += Script.PHASE_SECONDS;
      }
    }
    script.docker(CREATE + "web " + mode + " nginx");
    script.awaitRunning(tasksOfEach);
  }

  private static void update(Script script, int tasks) {
    start(script, tasks, "");
    script.docker("service update -d --force --update-parallelism " + tasks / 10 + " web");
    // Each replaced task takes several commits.
    script.second += Math.max(60, tasks / 150);
    script.awaitRunning(tasks);
  }

  private static void churn(Script script, int tasks) {
    script.docker("network create -d overlay --subnet 10.64.0.0/14 net");
    script.second++;
    start(script, tasks, "--network net ");
    script.docker("node update --availability drain w1");
    script.awaitRunning(tasks);
    script.step("crash: m1");
    // No count is expected here: a node that is slow to find the new leader has its tasks
    // replaced.
    script.second += 61;
    script.docker("service scale -d web=" + tasks / 2);
    script.awaitRunning(tasks / 2);
    script.docker("service rm web");
    script.awaitRunning(0);
  }

  private static void partition(Script script, int workers, int tasks) {
    start(script, tasks, "");
    List<String> half = IntStream.rangeClosed(1, workers / 2).mapToObj(i -> "w" + i).toList();
    script.step("isolate: " + half + ", for: 40s");
    script.second += 90;
    script.awaitRunning(tasks);
  }

  private static void named(Script script, int count) {
    script.each(count, "m2", "secret create key# - <<< hush");
    script.each(count, "m2", CREATE + "web# --secret key# nginx");
    script.each(count, "m2", "service ps web#");
    script.each(count, "m2", "service update -d --force web#");
    script.each(count, "m2", "service rm web#");
  }

  private static void standalone(Script script, int count) {
    script.each(count, "w1", "run -d --name web# -v data#:/data -p 1#:80 nginx");
    script.each(1, "w1", "system df -v");
    script.each(count, "w1", "rm -f web#");
  }

  /** A scenario under construction. */
  private static final class Script {
    private static final int PHASE_SECONDS = 30;

    private final StringBuilder steps = new StringBuilder();
    private final StringBuilder expectations = new StringBuilder();
    private int second;

    Script(int second) {
      this.second = second;
    }

    void docker(String line) {
      step("on: m2, docker: " + line);
    }

    /** Runs a command many times in 20 s; {@code #} is replaced by a number of four digits. */
    void each(int count, String node, String line) {
      for (int i = 0; i < count; i++) {
        String number = String.format(Locale.ROOT, "%04d", i);
        step(
            1000L * second + 20_000L * i / count + "ms",
            "on: " + node + ", docker: '" + line.replace("#", number) + "'");
      }
      second += PHASE_SECONDS;
    }

    void step(String action) {
      step(second + "s", action);
    }

    private void step(String time, String action) {
      steps.append("\n  - {at: " + time + ", " + action + "}");
    }

    void awaitRunning(int tasks) {
      second += PHASE_SECONDS;
      expectations.append("\n    - {time: " + second + "s, that: running(web) == " + tasks + "}");
      second++;
    }

    String text(int workers) {
      return String.join(
          "\n",
          "scenario: 1",
          "name: growth",
          "cluster: {managers: 3, workers: " + workers + "}",
          "ends: " + second + "s",
          "steps:" + steps,
          "expect:",
          "  at:" + (expectations.isEmpty() ? " []" : expectations));
    }
  }
}
