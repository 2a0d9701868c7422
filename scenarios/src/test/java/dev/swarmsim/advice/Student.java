package dev.swarmsim.advice;

import static dev.swarmsim.advice.BrokenCluster.MINUTE;

import dev.swarmsim.simulator.run.explain.ExplanationText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Types what {@code explain quorum} prints. It knows only the text, and which machines are gone.
 *
 * <p>It does all steps that have no condition, except those that would start a machine that is
 * gone. If that leaves none, it does the steps for machines that are gone for good.
 */
final class Student {
  private static final Pattern MACHINE = Pattern.compile(", type(?: on (\\w+))?:$");
  private static final Pattern CONDITION = Pattern.compile("^if (.*?) (is|are) gone for good");

  /**
   * The lines under one heading.
   *
   * @param ifGone the machines that its condition names
   */
  record Block(String machine, List<String> ifGone, List<String> lines) {
    boolean has(String regex) {
      return lines.stream().anyMatch(Pattern.compile(regex).asPredicate());
    }
  }

  private final BrokenCluster cluster;

  Student(BrokenCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the blocks of an advice that it will type. */
  List<Block> choose(List<String> advice) {
    List<Block> blocks = read(advice);
    List<Block> plain =
        blocks.stream().filter(one -> one.ifGone().isEmpty() && isPossible(one)).toList();
    return !plain.isEmpty()
        ? plain
        : blocks.stream()
            .filter(one -> !one.ifGone().isEmpty() && cluster.gone.containsAll(one.ifGone()))
            .toList();
  }

  private boolean isPossible(Block block) {
    return !cluster.gone.contains(block.machine());
  }

  private List<Block> read(List<String> advice) {
    var blocks = new ArrayList<Block>();
    List<String> ifGone = List.of();
    Optional<String> where = Optional.empty();
    for (String line : advice) {
      Matcher condition = CONDITION.matcher(line);
      if (condition.find()) {
        ifGone = List.of(condition.group(1).split(", | and ", -1));
      }
      Matcher machine = MACHINE.matcher(line);
      if (machine.find()) {
        where = Optional.ofNullable(machine.group(1));
        if (where.isPresent()) {
          blocks.add(new Block(where.get(), ifGone, new ArrayList<>()));
        }
      } else if (ExplanationText.isDetail(line) && where.isPresent()) {
        blocks.getLast().lines().add(line.strip());
      } else if (ExplanationText.isDetail(line)) {
        blocks.add(new Block(line.strip().split(" ", -1)[1], ifGone, List.of(line.strip())));
      }
    }
    return blocks;
  }

  /** Types a block line by line, and stops at one that fails. */
  void type(Block block) {
    for (String line : block.lines()) {
      var result = cluster.type(block.machine(), line, 8 * MINUTE);
      cluster.transcript.add(block.machine() + "$ " + line);
      if (result.exitCode() != 0) {
        List<String> output = result.output().lines().toList();
        cluster.transcript.add(
            "exit code %d: %s"
                .formatted(
                    result.exitCode(),
                    output.subList(Math.max(0, output.size() - 3), output.size())));
        return;
      } else if (line.startsWith("replace ")) {
        cluster.gone.removeAll(List.of(line.split(" ", -1)));
      }
    }
  }
}
