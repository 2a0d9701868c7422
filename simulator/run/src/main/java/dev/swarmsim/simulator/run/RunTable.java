package dev.swarmsim.simulator.run;

import java.util.List;
import java.util.Set;

/**
 * A table that sums up a run, such as the downtime of its workloads.
 *
 * @param rows the heading comes first
 * @param marked the positions of the rows that show a problem
 */
public record RunTable(List<List<String>> rows, Set<Integer> marked) {}
