package dev.swarmsim.scenarios;

import com.sun.management.ThreadMXBean;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.why.Chronicle;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * The cost of one large world with all checks, from boot. The benchmark scripts run this file with
 * the jar of any checkout, so it uses nothing but the simulator.
 *
 * @param cpuSeconds CPU time of the simulation thread and of the collector
 * @param allocatedBytes a measure of work that does not depend on the machine's speed
 */
record GrowthRun(double cpuSeconds, long allocatedBytes, String traceHash) {
  /** What happens once the swarm has formed. */
  enum Work {
    /** One service starts. */
    START,
    /** Services of ten tasks each start. */
    SERVICES,
    /** Global services start. */
    GLOBAL,
    /** A service starts on an overlay; then a drain, an election, scaling to half, and removal. */
    CHURN,
    /** A service starts and is updated, a tenth at a time. */
    UPDATE,
    /** The same while explanations are collected, as in a served swarm. */
    EXPLAINED
  }

  /**
   * Arguments: work, workers, tasks. Prints CPU seconds, allocated megabytes and the trace hash.
   */
  public static void main(String[] args) throws ScenarioException {
    GrowthRun run =
        measure(
            Work.valueOf(args[0].toUpperCase(Locale.ROOT)),
            Integer.parseInt(args[1]),
            Integer.parseInt(args[2]));
    System.out.printf(
        Locale.ROOT, "%.1f %d %s%n", run.cpuSeconds, run.allocatedBytes >> 20, run.traceHash);
  }

  static GrowthRun measure(Work work, int workers, int tasks) throws ScenarioException {
    var scenario = ScenarioRunner.reader().read("growth", scenario(work, workers, tasks));
    RunOptions options =
        work == Work.EXPLAINED
            ? RunOptions.DEFAULT.withChronicle(new Chronicle())
            : RunOptions.DEFAULT;
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    double seconds = cpuSeconds(thread);
    long bytes = thread.getCurrentThreadAllocatedBytes();
    RunResult result = ScenarioRunner.run(scenario, options, line -> {});
    if (!result.held()) {
      throw new IllegalStateException("the run failed: " + result.failure());
    }
    return new GrowthRun(
        cpuSeconds(thread) - seconds,
        thread.getCurrentThreadAllocatedBytes() - bytes,
        result.traceHash());
  }

  private static double cpuSeconds(ThreadMXBean thread) {
    long collectedMillis =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .sum();
    return thread.getCurrentThreadCpuTime() / 1e9 + collectedMillis / 1e3;
  }

  private static String scenario(Work work, int workers, int tasks) {
    // Each join is one commit of about 5 ms.
    var script = new Script(5 + workers / 200);
    String create = "service create -d --constraint node.role==worker --name ";
    int ofWeb = tasks;
    switch (work) {
      case START, UPDATE, EXPLAINED -> script.docker(create + "web --replicas " + tasks + " nginx");
      case SERVICES, GLOBAL -> {
        String mode = work == Work.GLOBAL ? " --mode global nginx" : " --replicas 10 nginx";
        ofWeb = work == Work.GLOBAL ? workers : 10;
        for (int i = 1; i < tasks / ofWeb; i++) {
          script.docker(create + "web" + i + mode);
          if (i % 3000 == 0) {
            // More requests at one time would exceed the Engine's timeout.
            script.second += Script.PHASE_SECONDS;
          }
        }
        script.docker(create + "web" + mode);
      }
      case CHURN -> {
        script.docker("network create -d overlay --subnet 10.64.0.0/14 net");
        script.second++;
        script.docker(create + "web --network net --replicas " + tasks + " nginx");
      }
    }
    script.awaitRunning(ofWeb);
    if (work == Work.UPDATE || work == Work.EXPLAINED) {
      script.docker("service update -d --force --update-parallelism " + tasks / 10 + " web");
      // Each replaced task takes several commits.
      script.second += Math.max(60, tasks / 150);
      script.awaitRunning(tasks);
    } else if (work == Work.CHURN) {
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
    return script.text(workers);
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

    void step(String action) {
      steps.append("\n  - {at: " + second + "s, " + action + "}");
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
          "  at:" + expectations);
    }
  }
}
