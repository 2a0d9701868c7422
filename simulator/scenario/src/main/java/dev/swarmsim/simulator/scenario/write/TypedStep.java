package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the plain words that a person types into a step in scenario syntax: {@code crash m2
 * m3}, {@code kill web.1}, {@code partition m1 m2,m3}, {@code pause leader --for 20s}, {@code
 * docker node ls} or {@code w1 docker ps}.
 */
public final class TypedStep {
  private static final Pattern DOCKER =
      Pattern.compile("(?:([\\w.-]+)\\s+(?:\\$\\s+)?)?(docker|kubectl)\\s+(.+)");

  /**
   * A tool of Kubernetes, as people type it: the node, sudo, etcdctl's variable and the command.
   */
  private static final Pattern TOOL =
      Pattern.compile(
          "(?:(?!sudo\\s|explain\\s)([\\w.-]+)\\s+(?:\\$\\s+)?)??(?:sudo\\s+)?(?:ETCDCTL_API=3\\s+)?(etcdctl|etcdutl|etcd|kubeadm)\\s+(.+)");

  private static final Pattern ON = Pattern.compile("\\s+--on[=\\s]\\s*(\\S+)");

  /** Docker knows no container of this name, but the drawing shows it. */
  private static final Pattern DOCKER_KILL = Pattern.compile("docker\\s+(kill\\s+[\\w-]+\\.\\d+)");

  /** One line whose first word, unlike a YAML key, has no colon. */
  private static final Pattern WORDS = Pattern.compile("[a-zA-Z][\\w.-]*(?:[ \\t]+[^:\\s].*)?");

  /** Ends with a comma, with the first word of a target, or inside YAML's brackets. */
  private static final Pattern UNFINISHED =
      Pattern.compile("(?:.*[,|] ?)?(?:worker-of|label)|.*,|\\{.*(?<!\\})|\\[.*(?<!\\])");

  private static final Pattern SIZE = Pattern.compile("(?i)[0-9.]+ (?:b|[kmgt]i?b?)");
  private static final Pattern OPTION_LIST = Pattern.compile(" --[a-z-]+ \\[[^\\]]*");
  private static final String EXAMPLES =
      "type a command, or a fault such as: crash w1, restart w1, isolate leader, heal";

  private TypedStep() {}

  /** Returns whether a text is plain words, and not YAML. */
  public static boolean isWords(String text) {
    return WORDS.matcher(text.strip()).matches() || TOOL.matcher(text.strip()).matches();
  }

  /**
   * Returns the step that a line means. YAML is returned unchanged.
   *
   * @param machines the names of all machines; {@code kill} with any other name means containers
   * @param dockerNode where a docker command runs unless the line names a node
   * @throws IllegalArgumentException if the words are not a command or a fault
   */
  public static String yaml(String text, List<String> machines, String dockerNode) {
    if (!isWords(text)) {
      return text;
    }
    String line = DOCKER_KILL.matcher(text.strip()).replaceFirst("$1");
    Matcher docker = DOCKER.matcher(line);
    if (docker.matches()) {
      String usual =
          docker.group(2).equals("docker") ? dockerNode : Target.Group.A_LIVE_MANAGER.toString();
      return "{on: %s, %s: '%s'}"
          .formatted(
              Objects.requireNonNullElse(docker.group(1), usual),
              docker.group(2),
              docker.group(3).replace("'", "''"));
    }
    Matcher tool = TOOL.matcher(line);
    if (tool.matches()
        && !isMaintenance(tool)
        && (tool.group(1) == null || !ScenarioCatalogue.actionNames().contains(tool.group(1)))) {
      String command = " " + tool.group(3);
      Matcher on = ON.matcher(command);
      Optional<String> node =
          on.find() ? Optional.of(on.group(1)) : Optional.ofNullable(tool.group(1));
      return "{%s%s: '%s'}"
          .formatted(
              node.map(name -> "on: " + name + ", ").orElse(""),
              tool.group(2),
              on.replaceFirst("").strip().replace("'", "''"));
    }
    var words = new ArrayDeque<>(DockerCommandLine.parse(line));
    String name = words.remove().toLowerCase(Locale.ROOT);
    var operands = new ArrayList<String>();
    var options = new LinkedHashMap<String, String>();
    while (!words.isEmpty()) {
      String word = words.remove();
      if (!word.startsWith("--")) {
        operands.add(word);
        continue;
      }
      String[] pair = word.substring(2).split("=", 2);
      if (pair.length == 2) {
        words.push(pair[1]);
      }
      if (words.isEmpty() || words.element().startsWith("--")) {
        throw new IllegalArgumentException(word + " needs a value");
      }
      options.put(pair[0], takeValue(words));
    }
    List<String> targets = targets(name, operands);
    if (name.equals("kill") && !targets.isEmpty() && areContainers(targets, machines)) {
      options.putIfAbsent("code", "137");
      return yaml("die", targets, options);
    }
    return yaml(name, targets, options);
  }

  /** Returns whether a line is the fault etcdctl, whose option --on may name several members. */
  private static boolean isMaintenance(Matcher tool) {
    String[] words = tool.group(3).split("\\s+--on[=\\s]", 2);
    return tool.group().startsWith("etcdctl") && StoreFault.Command.isNamed(words[0]);
  }

  /**
   * Returns a fault in scenario syntax.
   *
   * @param operands the words of the targets; for a partition the groups, each with commas between
   *     its nodes
   * @param options further keys with their values, in the order in which they are written
   * @throws IllegalArgumentException if the fault is unknown or lacks its target
   */
  public static String yaml(String fault, List<String> operands, Map<String, String> options) {
    List<String> known = ScenarioCatalogue.actionNames();
    if (!known.contains(fault)) {
      throw new IllegalArgumentException(
          "unknown command \"%s\"; %s"
              .formatted(
                  fault,
                  Suggestions.nearest(fault, known)
                      .map(meant -> "did you mean: " + meant)
                      .orElse(EXAMPLES)));
    }
    var step =
        new StringBuilder("{")
            .append(fault)
            .append(": ")
            .append(subject(fault, targets(fault, operands)));
    options.forEach((key, value) -> step.append(", ").append(key).append(": ").append(list(value)));
    return step.append('}').toString();
  }

  /** Returns a step as the words that {@link #yaml} reads, or in braces if it has none. */
  public static String words(Step step) {
    if (step.action() instanceof Action.Command command) {
      if (command.isShell()) {
        return command.command();
      }
      // What a tool does depends on its machine.
      return ScenarioCatalogue.isTool(command.program()) && command.on() instanceof Target.Node node
          ? node.name() + " " + command
          : command.toString();
    }
    String yaml =
        ScenarioWriter.untimed(new Step(Optional.empty(), 0, step.action(), step.forNanos(), 0));
    if (!(step.action() instanceof Fault) || yaml.lastIndexOf('{') > 0 || yaml.contains("\"")) {
      return yaml;
    }
    return yaml.replaceAll(", ([a-z-]+): ", " --$1 ")
        .replaceFirst(": ", " ")
        .transform(text ->
            OPTION_LIST
                .matcher(text)
                .replaceAll(list -> Matcher.quoteReplacement(list.group().replace(", ", ","))))
        .replace("], [", " ")
        .replace(", ", yaml.contains("[[") ? "," : " ")
        .replaceAll("[\\[\\]{}]", "")
        .replaceFirst("^die (\\S+)$", "kill $1")
        .replaceFirst("^heal all$", "heal");
  }

  /** Removes and returns the first value, which may have several words: {@code worker-of web.1}. */
  public static String takeValue(Deque<String> words) {
    var value = new StringBuilder(words.remove());
    while (!words.isEmpty() && continues(value.toString(), words.element())) {
      value.append(' ').append(words.remove());
    }
    return value.toString();
  }

  private static boolean continues(String value, String next) {
    return !next.startsWith("--")
        && (next.startsWith(",")
            || UNFINISHED.matcher(value).matches()
            || SIZE.matcher(value + " " + next).matches());
  }

  /** Joins the words of each target. The groups of a partition keep their commas. */
  private static List<String> targets(String fault, List<String> operands) {
    var targets = new ArrayList<String>();
    for (var words = new ArrayDeque<>(operands); !words.isEmpty(); ) {
      targets.add(takeValue(words));
    }
    if (!splits(fault)) {
      return targets.stream().flatMap(TypedStep::names).toList();
    }
    String all = String.join(",", targets);
    return (all.contains("|") ? Stream.of(all.split("\\|", -1)) : targets.stream())
        .map(group -> String.join(",", names(group).toList()))
        .toList();
  }

  private static Stream<String> names(String text) {
    return isYaml(text)
        ? Stream.of(text)
        : Stream.of(text.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty());
  }

  private static boolean isYaml(String value) {
    return value.startsWith("{") || value.startsWith("[");
  }

  /** A mistyped machine, such as m9, stays a machine, so that the error lists the machines. */
  private static boolean areContainers(List<String> targets, List<String> machines) {
    return targets.stream()
        .noneMatch(target ->
            machines.contains(target)
                || target.matches("(cp|[mwn])[0-9]+|.* .*")
                || Stream.of(Target.Group.values())
                    .anyMatch(group ->
                        group.toString().equals(target.replace("control-plane", "manager"))));
  }

  private static boolean splits(String fault) {
    return FaultCatalogue.named(fault).filter(row -> row.has(FaultKind.Trait.SPLITS)).isPresent();
  }

  private static String subject(String fault, List<String> targets) {
    if (targets.isEmpty()) {
      return FaultCatalogue.named(fault)
          .flatMap(row -> row.subject().defaultText())
          .orElseThrow(() ->
              new IllegalArgumentException(
                  fault + ": missing target, such as w1, leader, workers or worker-of web.1"));
    }
    if (targets.contains("worker-of")) {
      throw new IllegalArgumentException("worker-of needs a task or a pod, as in worker-of web.1");
    }
    if (splits(fault)) {
      return targets.stream().map(TypedStep::list).toList().toString();
    }
    return targets.size() == 1 ? list(targets.getFirst()) : targets.toString();
  }

  /** Converts {@code m1,m2} to a YAML list; returns any other value unchanged. */
  private static String list(String names) {
    return names.contains(",") && !isYaml(names) ? names(names).toList().toString() : names;
  }
}
