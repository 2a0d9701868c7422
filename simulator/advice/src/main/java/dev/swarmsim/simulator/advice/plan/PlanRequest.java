package dev.swarmsim.simulator.advice.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A command to plan.
 *
 * @param words those after the name of the client
 * @param variables the environment variables that it reads
 * @param files the files that its words name, by path
 * @param reader reads the files that it finds only while it runs
 * @param withValues whether to show private values
 * @param failing the probability that a task with a new spec fails, 0 to 1
 */
public record PlanRequest(
    List<String> words,
    SortedMap<String, String> variables,
    Map<String, String> files,
    Function<String, Optional<String>> reader,
    boolean withValues,
    double failing) {
  /** Returns a command that reads only these files. */
  public static PlanRequest of(List<String> words, Map<String, String> files, boolean withValues) {
    return new PlanRequest(
        words, new TreeMap<>(), files, path -> Optional.ofNullable(files.get(path)), withValues, 0);
  }
}
