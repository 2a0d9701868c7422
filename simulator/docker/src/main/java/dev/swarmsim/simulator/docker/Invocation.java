package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A command line split into environment, command and standard input: {@code [NAME=VALUE...] COMMAND
 * [<<< TEXT]}.
 *
 * <p>All three travel in one line, so that scenarios and recordings need no other field. Unlike in
 * bash, {@code <<<} adds no newline.
 */
record Invocation(SortedMap<String, String> variables, List<String> words, Optional<String> stdin) {
  static Invocation of(List<String> line) {
    boolean hasInput = line.size() >= 2 && line.get(line.size() - 2).equals("<<<");
    int end = hasInput ? line.size() - 2 : line.size();
    var variables = new TreeMap<String, String>();
    int start = 0;
    while (start < end && DockerCommandLine.isAssignment(line.get(start))) {
      String[] pair = line.get(start++).split("=", 2);
      variables.put(pair[0], pair[1]);
    }
    return new Invocation(
        variables,
        List.copyOf(line.subList(start, end)),
        hasInput ? Optional.of(line.getLast()) : Optional.empty());
  }
}
