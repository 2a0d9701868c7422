package dev.swarmsim.simulator.advice.swarm.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.advice.audit.AssumptionFile;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.ExaminedWeakness;
import dev.swarmsim.simulator.advice.audit.FindingPattern;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.swarm.advisor.SwarmAdvisor;
import dev.swarmsim.simulator.advice.swarm.audit.SwarmCopy;
import dev.swarmsim.simulator.advice.swarm.plan.Planner;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks questions of a small swarm, after an import that hides its private values. */
final class SwarmQuestions {
  private SwarmQuestions() {}

  static SwarmCapture swarm(String... commands) {
    return TestSwarms.capture(
        TestSwarms.after(
            "managers: {count: 1, host-paths: [/]}, workers: {count: 2, host-paths: [/]}",
            commands));
  }

  /** Opens a copy, with the lines of a file of assumptions. */
  static Rehearsal copy(SwarmCapture swarm, String lines) {
    var advisor = new SwarmAdvisor();
    var file =
        new AssumptionFile(advisor.rules(), line -> advisor.validate(line, Optional.empty()))
            .read("lines", lines);
    return Rehearsal.open(
        SwarmFile.hiding(swarm, new HiddenValues("key")).spec("copy"),
        file.forQuestion(),
        () -> false);
  }

  static Plan plan(Rehearsal copy, String line) {
    Plan plan =
        Planner.plan(copy, PlanRequest.of(List.of(line.split(" +", -1)), Map.of(), false))
            .under(copy.assumptions());
    assertEquals(List.of(), plan.errors());
    return plan;
  }

  static List<ExaminedWeakness> check(Rehearsal copy, String only) {
    var request =
        new Auditor.Request(
            List.of(new FindingPattern(only, new SwarmAdvisor().rules())), List.of(), false);
    return new Auditor(request, Runnable::run).check(new SwarmCopy(copy, List.of())).findings();
  }

  /** Lists the lasting harms; a doubtful one has a question mark. */
  static String brief(List<Harm> harms) {
    return harms.stream()
        .filter(harm -> !harm.is(Harm.Kind.GAP, Harm.Kind.QUORUM_GAP))
        .map(harm -> harm.key().replace(" service", "") + (harm.isCertain() ? "" : "?"))
        .collect(Collectors.joining(", "));
  }
}
