package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.PipedInput;
import dev.swarmsim.cli.input.KubectlFiles;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs the in-process kubectl command on a served Kubernetes. */
@picocli.CommandLine.Command(
    header = "Runs a kubectl command on served Kubernetes; needs no kubectl.",
    description = {
      "Start the cluster with swarmsim serve --orchestrator kubernetes first. The command runs"
          + " inside the simulation on virtual time, as it does in scenarios. Its output appears"
          + " when it ends, after at most two virtual minutes. swarmsim kubectl help lists the"
          + " commands; all others need the real kubectl.",
      "",
      "Files that the command names are sent and recorded.",
      "",
      "Exit code: that of the kubectl command."
    },
    footer = {
      "  swarmsim kubectl get nodes",
      "  swarmsim kubectl create deployment web --image nginx --replicas 3",
      "  swarmsim kubectl apply -f shop.yaml",
      "  swarmsim kubectl --context cp2 get pods  ask the API server of cp2"
    })
public final class KubectlCommand extends CliCommand {
  /** Arguments that make kubectl read standard input. */
  private static final Set<String> READING =
      Set.of("-", "-f-", "--filename=-", "-i", "-it", "-ti", "--stdin");

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The kubectl command, with its options and arguments.")
  private List<String> words;

  @Mixin private final ControlPortClient control;
  private final CliContext context;

  public KubectlCommand(CliContext context) {
    this.control = new ControlPortClient(context);
    this.context = context;
  }

  @Override
  public void configure(CommandLine parser) {
    // kubectl has options in front of its command too, and needs the two dashes of exec.
    parser
        .setUnmatchedOptionsArePositionalParams(true)
        .setStopAtPositional(true)
        .setEndOfOptionsDelimiter("\0");
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.KUBERNETES_API);
  }

  @Override
  public Integer call() throws InterruptedException {
    String line = DockerCommand.quoted(words.stream());
    if (!context.inputIsTerminal()
        && words.stream().takeWhile(word -> !word.equals("--")).anyMatch(READING::contains)) {
      line += " <<< " + DockerCommandLine.quote(PipedInput.text(context));
    }
    SortedMap<String, String> files = KubectlFiles.of(words);
    Map<?, ?> printed =
        (Map<?, ?>)
            Json.parse(
                control.command(
                    "/kubectl",
                    files.isEmpty()
                        ? line
                        : Json.compact(
                            new JsonObject().put("line", line).put("files", files).build()),
                    this::printError));
    printData(printed.get("out").toString(), context);
    printed.get("err").toString().lines().forEach(this::printError);
    return ((Long) printed.get("exit")).intValue();
  }
}
