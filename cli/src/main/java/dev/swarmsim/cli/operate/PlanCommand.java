package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.plan.Forecast;
import dev.swarmsim.simulator.plan.PlanAdvice;
import dev.swarmsim.simulator.plan.PlannedCommand;
import dev.swarmsim.simulator.plan.Planner;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a deployment or another docker command would do. */
@picocli.CommandLine.Command(
    header = "Shows what a deployment would do, without doing it.",
    description = {
      "Runs the command on a simulated copy of the swarm, with your files and variables.",
      "Exit codes: 0 no changes, 7 changes, 8 rejected, pending or failing."
    },
    footer = {
      "  swarmsim plan -c docker-stack.yml shop --on shop.swarm",
      "  swarmsim plan -c docker-stack.yml shop --on shop.swarm --failing 0.3 -o plan.md",
      "  swarmsim plan --on shop.swarm -- service update --image nginx:1.28 shop_web"
    })
public final class PlanCommand extends AdviceCommand {

  private static final int FAILING_RUNS = 10;
  private static final Pattern PRIVATE_OPTION =
      Pattern.compile(
          "-[a-z]*[el].*|--(env(-add)?|args|entrypoint|health-cmd|[a-z-]*label(-add)?|[a-z-]*opt|mount(-add)?|token)(=.*)?|.*-opt=.*|<<<",
          Pattern.DOTALL);

  @Parameters(
      paramLabel = "STACK | -- COMMAND",
      hideParamSyntax = true,
      description = "With -c, the stack's name; otherwise a docker command.")
  private List<String> words = new ArrayList<>();

  @Option(names = "--on", required = true, paramLabel = "SWARM", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      description = "Stack file, or - for standard input; later ones override earlier ones.")
  private List<String> composeFiles = new ArrayList<>();

  @Option(names = "--prune", description = "Remove the services that the file no longer has.")
  private boolean prune;

  @Option(names = "--with-registry-auth", description = "As in docker stack deploy.")
  private boolean withRegistryAuth;

  @Option(
      names = "--failing",
      paramLabel = "SHARE",
      description = "Let this share of the new tasks exit just after their start, 0 to 1.")
  private double failing;

  @Mixin private RunsOption runs;

  @Option(
      names = "--with-values",
      description = "Show the values of variables, arguments, labels and driver options.")
  private boolean withValues;

  private final CliContext context;

  public PlanCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
    this.context = context;
  }

  @Override
  int advise() throws ScenarioException {
    require(failing >= 0 && failing <= 1, "--failing must be from 0 to 1, such as 0.3");
    OptionalInt count = runs.count();
    List<String> typed = dockerWords();
    var inputs = new ArrayList<Path>();
    PlannedCommand command = new LocalWorkspace(context, inputs::add).command(typed);
    Rehearsal rehearsal = rehearse(swarm);
    Forecast forecast =
        failing > 0
            ? Forecast.of(
                Planner.planFailing(
                    rehearsal, command, withValues, failing, count.orElse(FAILING_RUNS)))
            : Forecast.of(rehearsal, command, withValues, count);
    inputs.forEach(this::protect);
    String title =
        "Plan: docker " + (mayRepeatArguments() ? StepWords.join(typed) : command.name() + " ...");
    String share =
        BigDecimal.valueOf(failing).movePointRight(2).stripTrailingZeros().toPlainString();
    present(
        PlanAdvice.of(
            failing > 0 ? title + ", if " + share + "% of new tasks fail" : title, forecast));
    if (forecast.isBlocked()) {
      return ExitCode.BLOCKED;
    }
    return forecast.changes().isEmpty() ? ExitCode.SUCCESS : ExitCode.CHANGES;
  }

  private List<String> dockerWords() {
    if (composeFiles.isEmpty()) {
      require(words.size() >= 2, "name what to plan: -c FILE STACK, or -- and a docker command");
      require(!prune, "--prune needs -c FILE STACK");
      require(!withRegistryAuth, "--with-registry-auth needs -c FILE STACK");
      return words.getFirst().equals("docker") ? words.subList(1, words.size()) : words;
    }
    require(
        words.size() == 1, "-c needs exactly one stack name, as in: plan -c docker-stack.yml shop");
    var deploy = new ArrayList<>(List.of("stack", "deploy"));
    composeFiles.forEach(file -> deploy.addAll(List.of("-c", file)));
    if (prune) {
      deploy.add("--prune");
    }
    if (withRegistryAuth) {
      deploy.add("--with-registry-auth");
    }
    deploy.addAll(words);
    return deploy;
  }

  @Override
  boolean mayRepeatArguments() {
    List<String> typed = dockerWords();
    // The words after the image of a new service are its arguments.
    boolean createsService = Collections.indexOfSubList(typed, List.of("service", "create")) == 0;
    return withValues
        || typed.getFirst().equals("node")
        || (!createsService && typed.stream().noneMatch(PRIVATE_OPTION.asMatchPredicate()));
  }
}
