package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKey;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue.ActionEntry;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code swarmsim fault}: injects or heals a fault in a served cluster. */
@picocli.CommandLine.Command(
    preprocessor = FaultCommand.ToolWords.class,
    header = "Injects or heals a fault in the cluster that swarmsim serve runs.",
    footer = {
      "  swarmsim fault crash m2  cut the machine's power",
      "  swarmsim fault restart m2  start it again",
      "  swarmsim fault kill cp1 --process etcd  on Kubernetes: end one process",
      "  swarmsim fault pause leader --for 20s  suspend the daemon for 20 s",
      "  swarmsim fault partition m1,w1 m2,m3,w2  block traffic between the groups",
      "  swarmsim fault delay m1 --by 300ms  delay the node's traffic",
      "  swarmsim fault heal  end all link faults and slowdowns",
      "  swarmsim fault etcdctl member list -w table --on cp1  on Kubernetes: run a tool of etcd,"
          + " or kubeadm",
      "  swarmsim fault lose-response POST /services/create  hit a client's next such request",
      "  swarmsim list faults  describe every fault",
      "",
      "Targets are as in scenarios: m1, cp1, leader, workers, worker-of web.1,",
      "label zone=a; on Kubernetes also worker-of prod/web.1."
    })
public final class FaultCommand extends CliCommand {
  @Parameters(
      index = "0",
      paramLabel = "FAULT",
      completionCandidates = Names.class,
      description = "One of ${COMPLETION-CANDIDATES}.")
  private String fault;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "TARGET",
      description = "What it hits; for partition the groups, each with commas between its nodes.")
  private List<String> targets = List.of();

  @Option(names = "--for", paramLabel = "TIME", description = "Ends the fault after this time.")
  private Optional<String> lasts = Optional.empty();

  private final Map<String, OptionSpec> keys = new LinkedHashMap<>();

  @Mixin private final ControlPortClient control;

  public FaultCommand(CliContext surroundings) {
    this.control = new ControlPortClient(surroundings);
  }

  /** Adds an option for every key in the fault catalogue; picocli calls it with the new model. */
  @Spec
  void addKeyOptions(CommandSpec command) {
    // A key has one line of help for each of its meanings.
    var help = new LinkedHashMap<String, List<String>>();
    for (var option : FaultCatalogue.options().entrySet()) {
      FaultKey<?> key = option.getKey();
      String faults = String.join(", ", option.getValue());
      help.computeIfAbsent(key.name(), _ -> new ArrayList<>())
          .add("%s: %s (%s).".formatted(faults, key.help(), key.syntax()));
    }
    help.forEach((key, lines) ->
        keys.put(
            key,
            OptionSpec.builder("--" + key)
                .type(String.class)
                .paramLabel("VALUE")
                .preprocessor((rest, _, _, _) -> joinValue(rest))
                .description(lines.toArray(String[]::new))
                .build()));
    keys.values().forEach(command::addOption);
  }

  @Override
  public Integer call() throws InterruptedException {
    List<String> known =
        withClientFaults(ScenarioCatalogue.actions().stream().map(ActionEntry::name));
    if (!known.contains(fault)) {
      String hint =
          Suggestions.nearest(fault, known).map(meant -> "\n  did you mean: " + meant).orElse("");
      throw error("unknown fault \"" + fault + "\"" + hint);
    }

    if (isCommand()) {
      return command();
    }
    control.step(step()).forEach(line -> print(InertText.of(line)));
    return ExitCode.SUCCESS;
  }

  /** Returns whether it runs a tool. With one of its three words, etcdctl is a fault. */
  private boolean isCommand() {
    return ScenarioCatalogue.isTool(fault)
        && !(FaultCatalogue.named(fault).isPresent()
            && StoreFault.Command.isNamed(String.join(" ", targets)));
  }

  /** Runs a tool, and ends with its exit code. */
  private int command() throws InterruptedException {
    if (targets.isEmpty() || targets.getFirst().isBlank()) {
      throw error(fault + " needs a command, as in: swarmsim fault etcdctl member list --on cp1");
    }
    String node = keys.get("on").getValue();
    String on = node == null ? "" : "?on=" + ControlPortClient.urlEncode(node);
    Map<?, ?> result =
        (Map<?, ?>)
            Json.parse(
                control.command("/" + fault + on, String.join(" ", targets), this::printError));
    result.get("out").toString().lines().forEach(line -> print(InertText.of(line)));
    result.get("err").toString().lines().forEach(line -> printError(InertText.of(line)));
    return ((Number) result.get("exit")).intValue();
  }

  /** Returns the step in scenario syntax. */
  private String step() {
    var options = new LinkedHashMap<String, String>();
    lasts.ifPresent(value -> options.put("for", value));
    keys.forEach((key, option) -> {
      String value = option.getValue();
      if (value != null) {
        options.put(key, value);
      }
    });
    if (ClientFault.named(fault).isPresent()) {
      if (!options.isEmpty()) {
        throw error(
            "%s takes no --%s, only a method and the end of a path"
                .formatted(fault, options.firstEntry().getKey()));
      }
      return fault + " " + String.join(" ", targets);
    }
    try {
      return TypedStep.yaml(fault, targets.stream().map(String::strip).toList(), options);
    } catch (IllegalArgumentException invalid) {
      throw error(invalid.getMessage());
    }
  }

  /**
   * Joins the words of an option's value, as in {@code --to worker-of web.1}.
   *
   * @param rest picocli's stack of arguments, with the next one last
   * @return false, so that picocli reads the value
   */
  private static boolean joinValue(List<String> rest) {
    if (!rest.isEmpty()) {
      var words = new ArrayDeque<>(rest.reversed());
      words.push(TypedStep.takeValue(words));
      rest.clear();
      rest.addAll(words.reversed());
    }
    return false;
  }

  private static List<String> withClientFaults(Stream<String> names) {
    return Stream.concat(names, Stream.of(ClientFault.values()).map(ClientFault::toString))
        .toList();
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }

  /** Joins the command line of a tool into one argument, so that picocli leaves its flags alone. */
  static final class ToolWords implements IParameterPreprocessor {
    private static final List<String> OWN_WITH_VALUE =
        List.of("--on", "--control", "--color", "--colour");

    @Override
    @SuppressWarnings(
        "JdkObsolete") // picocli's interface has a stack, with the next argument last.
    public boolean preprocess(
        Stack<String> rest, CommandSpec spec, ArgSpec argument, Map<String, Object> info) {
      var words = new ArrayDeque<>(rest.reversed());
      var kept = new ArrayList<String>();
      var line = new ArrayList<String>();
      while (!words.isEmpty()) {
        String word = words.remove();
        boolean own = OWN_WITH_VALUE.contains(word.split("=", 2)[0]) || word.matches("-h|--help");
        (own ? kept : line).add(word);
        if (OWN_WITH_VALUE.contains(word) && !words.isEmpty()) {
          kept.add(words.remove());
        }
      }
      if (line.size() < 2 || !ScenarioCatalogue.isTool(line.getFirst())) {
        return false;
      }
      kept.addFirst(line.removeFirst());
      // A single word may be a quoted line. The blank keeps it from being an option.
      kept.add(
          1,
          " "
              + (line.size() == 1
                  ? line.getFirst()
                  : String.join(" ", line.stream().map(DockerCommandLine::quote).toList())));
      rest.clear();
      rest.addAll(kept.reversed());
      return false;
    }
  }

  /** The names of all faults, for the help. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      Stream<String> tools =
          ScenarioCatalogue.actionNames().stream().filter(ScenarioCatalogue::isTool);
      return withClientFaults(
              Stream.concat(FaultCatalogue.kinds().stream().map(FaultKind::name), tools).distinct())
          .iterator();
    }
  }
}
