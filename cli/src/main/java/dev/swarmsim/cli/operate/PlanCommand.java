package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.PipedInput;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.input.KubectlFiles;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.operate.kube.Kustomization;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubectlErrors;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.swarm.plan.PlannedCommand;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a deployment or another docker command would do. */
@picocli.CommandLine.Command(
    header = "Shows what a deployment would do, without doing it.",
    description = {
      "Runs the command on a simulated copy of the swarm or cluster, with your files and"
          + " variables.",
      "Exit codes: 0 no changes, 6 undecided, 7 changes, 8 rejected or harmful."
    },
    footer = {
      "  swarmsim plan -c docker-stack.yml shop --on shop.swarm",
      "  swarmsim plan -c docker-stack.yml shop --on shop.swarm --failing 0.3 -o plan.md",
      "  swarmsim plan --on shop.swarm -- service update --image nginx:1.28 shop_web",
      "  swarmsim plan -f manifests/ --on shop.cluster",
      "  swarmsim plan --on shop.cluster -- kubectl rollout restart deployment/web"
    })
public final class PlanCommand extends AssumingCommand {

  private static final int FAILING_RUNS = 10;

  /** A word that ends in kubectl's option for files, and the paths that are attached to it. */
  private static final Pattern FILENAME =
      Pattern.compile("(-[RA]*f=?|--filename(?:=|$))(.*)", Pattern.DOTALL);

  private static final String STANDARD_INPUT = "standard-input.yaml";

  @Parameters(
      paramLabel = "STACK | -- COMMAND",
      hideParamSyntax = true,
      description = "With -c, the stack's name; otherwise a docker or kubectl command.")
  private List<String> words = new ArrayList<>();

  @Option(names = "--on", required = true, paramLabel = "CLUSTER", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      description = "Stack file, or - for standard input; later ones override earlier ones.")
  private List<String> composeFiles = new ArrayList<>();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      description = "Manifests for kubectl apply: a file, a directory, or - for standard input.")
  private List<String> manifests = new ArrayList<>();

  @Option(
      names = {"-k", "--kustomize"},
      paramLabel = "DIR",
      description = "Kustomization to apply; your kubectl renders it.")
  private Optional<Path> kustomization = Optional.empty();

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "With -f or -k, the namespace of objects that name none.")
  private Optional<String> namespace = Optional.empty();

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
  private final List<Path> inputs = new ArrayList<>();
  private boolean repeatable;

  public PlanCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
    this.context = context;
  }

  @Override
  int advise() throws ScenarioException {
    require(failing >= 0 && failing <= 1, "--failing must be from 0 to 1, such as 0.3");
    OptionalInt count = runs.count();
    require(
        !words.isEmpty() || !composeFiles.isEmpty() || applies(),
        "name what to plan: -c FILE STACK, -f FILE, -k DIR, or -- and a docker or kubectl command");
    ScenarioSpec cluster = swarm(swarm);
    Typed typed =
        cluster.orchestrator().has(Capability.KUBERNETES_API) ? kubectlCommand() : dockerCommand();
    return decide(
        cluster,
        assumptions -> {
          Forecast forecast =
              forecast(
                  Advisors.of(cluster.orchestrator()),
                  cluster,
                  assumptions,
                  typed.request(),
                  count);
          inputs.forEach(this::protect);
          Ruling ruling =
              Ruling.of(
                  PlanAdvice.of(typed.title(), forecast), forecast.isBlocked(), ExitCode.BLOCKED);
          return ruling.exitCode() == ExitCode.SUCCESS && !forecast.changes().isEmpty()
              ? new Ruling(ruling.advice(), ExitCode.CHANGES)
              : ruling;
        });
  }

  private record Typed(String title, PlanRequest request) {}

  private <R extends SteppedRun<R>> Forecast forecast(
      Advisor<R, ?> advisor,
      ScenarioSpec cluster,
      UserAssumptions assumptions,
      PlanRequest request,
      OptionalInt count) {
    R opened = open(advisor, cluster, assumptions, swarm);
    Function<R, Plan> planner = run -> advisor.plan(run, request).under(assumptions);
    return failing > 0
        ? Forecast.of(Runs.of(opened, count.orElse(FAILING_RUNS), planner).results())
        : Forecast.of(opened, planner, count);
  }

  private boolean applies() {
    return !manifests.isEmpty() || kustomization.isPresent();
  }

  private Typed kubectlCommand() {
    require(
        composeFiles.isEmpty() && !prune && !withRegistryAuth && failing == 0,
        "-c, --prune, --with-registry-auth and --failing need a swarm; for Kubernetes use -f, -k,"
            + " or -- and a kubectl command");
    require(applies() == words.isEmpty(), "give either -f or -k, or -- and a kubectl command");
    require(
        applies() || namespace.isEmpty(),
        "--namespace needs -f or -k; put it into the kubectl command");
    var typed =
        new ArrayList<>(
            applies()
                ? List.of("apply")
                : words.subList(words.getFirst().equals("kubectl") ? 1 : 0, words.size()));
    namespace.ifPresent(name -> typed.addAll(List.of("-n", name)));
    for (String path : manifests) {
      if (!path.equals("-") && !Files.exists(Path.of(path))) {
        throw ScenarioLoader.missing(Path.of(path));
      }
      typed.addAll(List.of("-f", path));
    }
    repeatable = withValues || !KubectlErrors.hasPrivateWords(typed);
    String title =
        "Plan: kubectl "
            + (repeatable
                ? DockerCommandLine.ofStep(typed)
                : (KubectlCli.validate(DockerCommandLine.ofStep(typed)).isEmpty()
                        ? KubectlCli.command(typed)
                        : typed.getFirst())
                    + " ...")
            + kustomization
                .map(directory -> " -k " + DockerCommandLine.quote(directory.toString()))
                .orElse("");
    SortedMap<String, String> files = KubectlFiles.of(typed);
    files.keySet().forEach(path -> protect(Path.of(path)));
    if (!typed.contains("<<<") && nameStandardInput(typed)) {
      files.put(STANDARD_INPUT, PipedInput.text(context));
    }
    kustomization.ifPresent(directory -> {
      typed.addAll(List.of("-f", "kustomized.yaml"));
      files.put(typed.getLast(), Kustomization.render(directory, context));
    });
    return new Typed(title, PlanRequest.of(typed, files, withValues));
  }

  /** Replaces the path "-" in each form of kubectl's -f, and returns whether there was one. */
  private static boolean nameStandardInput(List<String> words) {
    List<String> given = List.copyOf(words);
    for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
      Matcher option = FILENAME.matcher(words.get(i));
      if (option.matches() && !option.group(2).isEmpty()) {
        words.set(i, option.group(1) + withInputFile(option.group(2)));
      } else if (option.matches() && i + 1 < words.size()) {
        words.set(i + 1, withInputFile(words.get(i + 1)));
      }
    }
    return !words.equals(given);
  }

  private static String withInputFile(String paths) {
    return paths.replaceAll("(?<=^|,)-(?=,|$)", STANDARD_INPUT);
  }

  private Typed dockerCommand() {
    require(
        !applies() && namespace.isEmpty(),
        "-f, -k and -n need a Kubernetes cluster; for a swarm use -c FILE STACK");
    List<String> typed = dockerWords();
    repeatable = isPublic(typed);

    PlannedCommand command = new LocalWorkspace(context, inputs::add).command(typed);

    String title =
        "Plan: docker "
            + (mayRepeatArguments() ? DockerCommandLine.ofStep(typed) : command.name() + " ...");
    String share =
        BigDecimal.valueOf(failing).movePointRight(2).stripTrailingZeros().toPlainString();
    return new Typed(
        failing > 0 ? title + ", if " + share + "% of new tasks fail" : title,
        command.request(withValues, failing));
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
    return repeatable;
  }

  private boolean isPublic(List<String> typed) {
    // The words after the image of a new service are its arguments.
    boolean createsService = Collections.indexOfSubList(typed, List.of("service", "create")) == 0;
    return withValues
        || typed.getFirst().equals("node")
        || (!createsService
            && typed.stream().noneMatch(SecretRules.PRIVATE_DOCKER_WORD.asMatchPredicate()));
  }

  @Override
  boolean needsSecondRun() {
    return runs.count().orElse(2) > 1;
  }
}
