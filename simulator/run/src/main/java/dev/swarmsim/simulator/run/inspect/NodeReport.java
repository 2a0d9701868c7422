package dev.swarmsim.simulator.run.inspect;

import java.util.List;
import java.util.Map;

/**
 * The state of one node in the words of its orchestrator, as {@code inspect} prints it.
 *
 * @param lines the text
 * @param tree ordered maps, lists, strings and numbers, for JSON
 */
public record NodeReport(List<String> lines, Map<String, Object> tree) {}
