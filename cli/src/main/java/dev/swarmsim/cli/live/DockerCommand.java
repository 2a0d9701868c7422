package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.PipedInput;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.StackVariables;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the in-process docker command on a served swarm. */
@picocli.CommandLine.Command(
    header = "Runs a docker command on a served node; needs no Docker.",
    description = {
      "Start the cluster with swarmsim serve first. The command runs inside the simulation on"
          + " virtual time, as it does in scenarios. Its output appears when it ends, after at most"
          + " two virtual minutes. Of a progress display, only the final state is printed.",
      "",
      "A stack file on standard input can use environment variables. Only those that it uses are"
          + " sent and recorded. To set any other variable, put NAME=VALUE before COMMAND.",
      "",
      "Exit code: that of the docker command."
    },
    footer = {
      "  swarmsim docker node ls",
      "  swarmsim docker service create --name web --replicas 3 nginx",
      "  swarmsim docker --on w1 ps  run the command on node w1",
      "  swarmsim docker stack deploy -c - shop < shop.yaml  pass a file on standard input"
    })
public final class DockerCommand extends CliCommand {
  /** Arguments that make docker read standard input. */
  private static final Set<String> READING =
      Set.of("-", "-c-", "--compose-file=-", "-i", "--interactive", "--password-stdin", "unlock");

  @Option(
      names = "--on",
      paramLabel = "NODE",
      description = "Node to run on; must come before COMMAND (default: the first node).")
  private Optional<String> node = Optional.empty();

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The docker command, with its options and arguments.")
  private List<String> words;

  @Mixin private final ControlPortClient control;

  private final CliContext context;

  public DockerCommand(CliContext context) {
    this.control = new ControlPortClient(context);
    this.context = context;
  }

  @Override
  public void configure(CommandLine parser) {
    // Everything from the first positional argument on belongs to docker, including options.
    parser.setStopAtPositional(true);
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.CONTAINERS);
  }

  @Override
  public Integer call() throws InterruptedException {
    String on = node.map(name -> "?on=" + ControlPortClient.urlEncode(name)).orElse("");
    Map<?, ?> printed =
        (Map<?, ?>) Json.parse(control.command("/docker" + on, line(), this::printError));
    String out = printed.get("out").toString();
    printData(FinalProgress.isShownBy(words) ? FinalProgress.of(out) : out, context);
    String err = printed.get("err").toString();
    err.lines().forEach(this::printError);
    words.stream()
        .filter(word -> isLocalFile(word, err))
        .findFirst()
        .ifPresent(this::suggestStandardInput);
    if (err.startsWith("unable to prepare context") || err.startsWith("lstat ")) {
      printError(
          "the served cluster cannot read local files; use the real docker command, or build - <"
              + " Dockerfile");
    }
    return ((Long) printed.get("exit")).intValue();
  }

  /** Returns whether docker failed to open a file that exists locally, outside the simulation. */
  private static boolean isLocalFile(String word, String err) {
    return err.contains("open " + word + ":") && Files.exists(Path.of(word));
  }

  private void suggestStandardInput(String file) {
    printError(
        "the served cluster cannot read local files; replace %1$s with - and append < %1$s"
            .formatted(file));
  }

  /** Returns the command line, with standard input and the variables that it uses, if needed. */
  private String line() {
    if (context.inputIsTerminal() || words.stream().noneMatch(READING::contains)) {
      return quoted(words.stream());
    }
    String input = words.contains("stack") ? PipedInput.text(context) : PipedInput.content(context);
    List<String> variables = StackVariables.assignments(words, input, context.environment());
    return quoted(Stream.concat(variables.stream(), words.stream()))
        + " <<< "
        + DockerCommandLine.quote(input);
  }

  static String quoted(Stream<String> words) {
    return words.map(DockerCommandLine::quote).collect(Collectors.joining(" "));
  }
}
