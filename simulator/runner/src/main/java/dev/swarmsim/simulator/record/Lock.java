package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the scenario of a lock file: one run with its seed fixed, targets such as {@code leader}
 * replaced by machine names, and the files it read inlined. A lock file is an ordinary scenario
 * with a comment header, so every command accepts it.
 *
 * <p>Targets use their own random streams, so resolving them affects no other stream and the trace
 * hash stays the same. Steps that never ran or matched no node are left unchanged.
 */
public final class Lock {
  private Lock() {}

  /**
   * Returns the locked scenario of a run.
   *
   * @param began the steps that started, with resolved targets
   * @param files contents of the files that the run read, by path
   */
  static ScenarioSpec concrete(
      ScenarioSpec scenario,
      RunOptions options,
      long seed,
      List<FaultBegan> began,
      SortedMap<String, String> files) {
    var inline = new TreeMap<String, String>(scenario.files().inline());
    files.forEach((path, text) -> inline.putIfAbsent(plain(path), text));
    return scenario
        .but()
        .seed(seed)
        .network(options.wire().map(scenario.network()::over).orElse(scenario.network()))
        .files(new ScenarioFiles(inline, Optional.empty()))
        .steps(steps(scenario.steps(), began))
        .build();
  }

  private static String plain(String path) {
    return path.startsWith("./") ? path.substring(2) : path;
  }

  private static List<Step> steps(List<Step> steps, List<FaultBegan> began) {
    Map<String, List<FaultBegan>> byId = new TreeMap<>();
    began.forEach(one -> byId.computeIfAbsent(one.id(), _ -> new ArrayList<>()).add(one));
    var concrete = new ArrayList<Step>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      List<FaultBegan> times = byId.getOrDefault(step.id().orElse("step " + (i + 1)), List.of());
      concrete.add(times.size() == 1 ? resolved(step, times.getFirst()) : step);
    }
    return concrete;
  }

  private static Step resolved(Step step, FaultBegan began) {
    return step.doing(began.action());
  }
}
