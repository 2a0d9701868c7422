package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.Settlement;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.AssumptionFile;
import dev.swarmsim.simulator.advice.audit.AuditReport;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.FindingPattern;
import dev.swarmsim.simulator.advice.audit.ReportedFinding;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.kube.advisor.KubeAdvisor;
import dev.swarmsim.simulator.advice.kube.audit.ManifestCheck;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.kube.imported.ManifestSet;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reports what will hurt a swarm or a Kubernetes cluster, worst first. */
@picocli.CommandLine.Command(
    header = "Reports what will hurt your swarm or cluster, with fixes.",
    description = {
      "Simulates everyday events on a copy, names what they harm, and tries fixes.",
      "Exit codes: 0 no findings, 6 undecided, 8 -c or -f would be rejected, 9 findings."
    },
    footer = {
      "  swarmsim check shop.swarm",
      "  swarmsim check shop.swarm --waivers waivers.txt --fail-on high -o check.html",
      "  swarmsim check shop.swarm -c docker-stack.yml shop  what a deployment adds",
      "  swarmsim check shop.cluster",
      "  helm template . | swarmsim check -f -               manifests, without a cluster"
    })
public final class CheckCommand extends AssumingCommand {

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CLUSTER",
      description = "An imported swarm or cluster, or a scenario whose steps build one.")
  private Optional<Path> cluster = Optional.empty();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "STACK",
      description = "With -c, the stack's name.")
  private Optional<String> stack = Optional.empty();

  @Option(
      names = {"-c", "--compose-file"},
      paramLabel = "FILE",
      description = "Deploy this stack file on the copy first, and report only what is new.")
  private List<String> composeFiles = new ArrayList<>();

  @Option(
      names = "--prune",
      description = "With -c, remove the services that the file no longer has.")
  private boolean prune;

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "PATH",
      description =
          "Apply these manifests first: a file, a directory, or - for standard input. Without"
              + " CLUSTER, to a default cluster of three zones.")
  private List<Path> manifests = new ArrayList<>();

  @Option(
      names = {"-R", "--recursive"},
      description = "With -f, also read the directories in a directory.")
  private boolean recursive;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "With -f, the namespace of the objects that name none (default: default).")
  private Optional<String> namespace = Optional.empty();

  @Mixin private ZoneOption zones;

  @Option(
      names = "--only",
      paramLabel = "FINDING",
      description = "Examine only RULE or RULE:SUBJECT; * matches any text.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--fail-on",
      paramLabel = "SEVERITY",
      description = "Least severity for exit code 9: critical, high, medium or low (default).")
  private Severity failOn = Severity.LOW;

  @Option(
      names = "--all",
      description = "Simulate every event, and run and print every finding and row.")
  private boolean all;

  private final CliContext context;

  /** The manifests, by the name of their file. */
  private Map<String, String> texts = Map.of();

  public CheckCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
    this.context = context;
  }

  @Override
  int advise() throws ScenarioException {
    require(
        composeFiles.isEmpty() == stack.isEmpty(),
        "-c and a stack's name go together, as in: check shop.swarm -c docker-stack.yml shop");
    require(!prune || stack.isPresent(), "--prune needs -c FILE STACK");
    require(
        cluster.isPresent() || !manifests.isEmpty(),
        "name an imported swarm or cluster, or manifests with -f");
    require(!manifests.isEmpty() || (!recursive && namespace.isEmpty()), "-R and -n need -f PATH");
    Optional<ScenarioSpec> scenario =
        cluster.isPresent() ? Optional.of(swarm(cluster.get())) : Optional.empty();
    if (stack.isPresent()) {
      scenario.orElseThrow().orchestrator().require(Capability.SWARM_API, "check -c");
    }
    if (!manifests.isEmpty()) {
      scenario.ifPresent(own -> own.orchestrator().require(Capability.KUBERNETES_API, "check -f"));
    }
    Advisor<?, ?> advisor =
        scenario.isPresent()
            ? Advisors.of(scenario.get().orchestrator())
            : new OfManifests().advisor;
    AssumptionFile lines = lines(advisor, scenario);
    var auditor =
        new Auditor(
            new Auditor.Request(
                only.stream().map(text -> new FindingPattern(text, advisor.rules())).toList(),
                lines.waivers(),
                all),
            threads());
    texts = ManifestInput.read(manifests, recursive, context, this::protect);
    return decide(
        lines,
        scenario.filter(AdviceCommand::isLarge).isPresent(),
        assumptions ->
            manifests.isEmpty()
                ? check(advisor, scenario.orElseThrow(), assumptions, auditor)
                : new OfManifests().check(scenario, assumptions, auditor));
  }

  @Override
  boolean namesItsRuns(Advice advice) {
    return advice.data().containsKey("findings");
  }

  @Override
  boolean hasFindings() {
    return true;
  }

  @Override
  Optional<CiResult> forCi(
      List<ReportedFinding> findings, Settlement settlement, List<String> remarks) {
    var inputs = new ArrayList<>(composeFiles);
    inputs.addAll(texts.keySet());
    if (inputs.isEmpty()) {
      inputs.add(cluster.orElseThrow().toString());
    }
    Optional<String> template =
        texts.isEmpty() ? Optional.empty() : ManifestSet.templateOfOnlyChart(texts.values());
    return Optional.of(
        new CheckResults(Checkout.of(context), failOn, inputs, template)
            .of(findings, settlement, remarks));
  }

  /** Apart from the command, whose methods picocli inspects at each start, also for a swarm. */
  private final class OfManifests {
    private final KubeAdvisor advisor = new KubeAdvisor();

    Ruling check(Optional<ScenarioSpec> scenario, UserAssumptions assumptions, Auditor auditor) {
      String title = "What will hurt after kubectl apply?";
      ManifestCheck applied;
      try {
        applied =
            ManifestCheck.of(
                scenario,
                texts,
                namespace.orElse("default"),
                own -> open(own, assumptions),
                zones::labels);
      } catch (ManifestCheck.RejectedManifests rejected) {
        List<String> errors = rejected.getMessage().lines().toList();
        return new Ruling(
            new Advice(
                title,
                Tone.BAD,
                "kubectl would reject the manifests.",
                errors.stream().<Block>map(line -> new Block.Paragraph(Tone.BAD, line)).toList(),
                Map.of("errors", errors),
                Optional.empty()),
            ExitCode.BLOCKED,
            rejected.errors());
      }
      applied.notes().forEach(CheckCommand.this::note);
      return report(
          advisor,
          applied
              .before()
              .map(before -> auditor.checkChange(before, applied.after(), applied.harms()))
              .orElseGet(() -> auditor.check(applied.after())),
          title);
    }

    private KubeRehearsal open(ScenarioSpec scenario, UserAssumptions assumptions) {
      KubeRehearsal rehearsal = openWithSpare(advisor, seeded(scenario), assumptions);
      noteFailedSetup(rehearsal);
      return rehearsal;
    }
  }

  private void noteFailedSetup(SteppedRun<?> rehearsal) {
    rehearsal
        .failedSetup()
        .ifPresent(error -> note("A step of " + cluster.orElseThrow() + " failed, in " + error));
  }

  private <R extends SteppedRun<R>> Ruling check(
      Advisor<R, ?> advisor, ScenarioSpec scenario, UserAssumptions assumptions, Auditor auditor) {
    R rehearsal = open(advisor, scenario, assumptions, cluster.orElseThrow());
    List<String> labels = zones.labels(rehearsal.state());
    AuditedCopy before = advisor.audit(rehearsal, labels);
    if (stack.isEmpty()) {
      return report(advisor, auditor.check(before), "What will hurt?");
    }
    var words = new ArrayList<>(List.of("stack", "deploy"));
    composeFiles.forEach(file -> words.addAll(List.of("-c", file)));
    words.addAll(prune ? List.of("--prune", stack.get()) : List.of(stack.get()));
    var inputs = new ArrayList<Path>();
    Plan plan =
        advisor.plan(
            rehearsal.fresh(),
            new LocalWorkspace(context, inputs::add).command(words).request(false, 0));
    inputs.forEach(this::protect);
    String title = "What will hurt after docker " + DockerCommandLine.ofStep(words) + "?";
    if (plan.error().isPresent()) {
      return new Ruling(
          PlanAdvice.of(title, Forecast.of(List.of(plan))),
          ExitCode.BLOCKED,
          plan.errors().stream()
              .map(error -> ReportedFinding.rejection(Optional.empty(), error))
              .toList());
    }
    return report(
        advisor,
        auditor.checkChange(
            before, advisor.audit(rehearsal.reopen(plan.run()), labels), plan.harms()),
        title);
  }

  private Ruling report(Advisor<?, ?> advisor, AuditReport report, String title) {
    return new Ruling(
        writesPage()
            ? report.page(title, this::shows, advisor.rules())
            : report.advice(title, this::shows),
        report.hasFinding(failOn)
            ? ExitCode.AT_RISK
            : report.isUndecided(failOn) ? ExitCode.UNDECIDED : ExitCode.SUCCESS,
        report.reported());
  }

  /** Returns the shell command that shows the run of a finding. */
  private String shows(String id) {
    String command =
        showRunCommand(List.of("--only", id), List.of("--only", "--waive", "--fail-on"));
    return texts.containsKey(ManifestInput.STANDARD_INPUT)
        ? command + "  # pipe the manifests in again"
        : command;
  }
}
