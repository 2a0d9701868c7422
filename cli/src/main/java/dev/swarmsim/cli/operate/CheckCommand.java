package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advisor.Advisor;
import dev.swarmsim.simulator.audit.AuditReport;
import dev.swarmsim.simulator.audit.AuditRule;
import dev.swarmsim.simulator.audit.AuditedCopy;
import dev.swarmsim.simulator.audit.Auditor;
import dev.swarmsim.simulator.audit.FindingPattern;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Waiver;
import dev.swarmsim.simulator.kube.advisor.KubeAdvisor;
import dev.swarmsim.simulator.kube.audit.ManifestCheck;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.plan.Forecast;
import dev.swarmsim.simulator.plan.Plan;
import dev.swarmsim.simulator.plan.PlanAdvice;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reports what will hurt a swarm or a Kubernetes cluster, worst first. */
@picocli.CommandLine.Command(
    header = "Reports what will hurt your swarm or cluster, with fixes.",
    description = {
      "Plays everyday events on a simulated copy, names what they harm, and tries fixes.",
      "Exit codes: 0 no findings, 6 undecided, 8 -c or -f would be rejected, 9 findings."
    },
    footer = {
      "  swarmsim check shop.swarm",
      "  swarmsim check shop.swarm --waivers waivers.txt --fail-on high -o check.html",
      "  swarmsim check shop.swarm -c docker-stack.yml shop  what a deployment adds",
      "  swarmsim check shop.cluster",
      "  helm template . | swarmsim check -f -               manifests, without a cluster"
    })
public final class CheckCommand extends AdviceCommand {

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
      names = "--waive",
      paramLabel = "'FINDING REASON'",
      description = "Accept these findings for this reason.")
  private List<String> waived = new ArrayList<>();

  @Option(
      names = "--waivers",
      paramLabel = "FILE",
      description = "File with one waiver on each line.")
  private List<Path> waiverFiles = new ArrayList<>();

  @Option(
      names = "--fail-on",
      paramLabel = "SEVERITY",
      description = "Least severity for exit code 9: critical, high, medium or low (default).")
  private Severity failOn = Severity.LOW;

  @Option(
      names = "--all",
      description = "Play every event, and run and print every finding and row.")
  private boolean all;

  private final CliContext context;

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
    try (ExecutorService threads = threads()) {
      if (!manifests.isEmpty()) {
        return new OfManifests().check(threads, scenario);
      }
      return check(Advisors.of(scenario.orElseThrow().orchestrator()), scenario.get(), threads);
    }
  }

  private Auditor auditor(List<? extends AuditRule> rules, Executor threads) {
    return new Auditor(
        new Auditor.Request(
            only.stream().map(text -> new FindingPattern(text, rules)).toList(),
            waivers(rules),
            all),
        threads);
  }

  /** Apart from the command, whose methods picocli inspects at each start, also for a swarm. */
  private final class OfManifests {
    private final KubeAdvisor advisor = new KubeAdvisor();

    int check(Executor threads, Optional<ScenarioSpec> scenario) {
      Auditor auditor = auditor(advisor.rules(), threads);
      String title = "What will hurt after kubectl apply?";
      ManifestCheck applied;
      try {
        applied =
            ManifestCheck.of(
                scenario,
                ManifestInput.read(manifests, recursive, context, CheckCommand.this::protect),
                namespace.orElse("default"),
                this::open,
                zones::labels);
      } catch (ManifestCheck.RejectedManifests rejected) {
        List<String> errors = rejected.getMessage().lines().toList();
        present(
            new Advice(
                title,
                Tone.BAD,
                "kubectl would reject the manifests.",
                errors.stream().<Block>map(line -> new Block.Paragraph(Tone.BAD, line)).toList(),
                Map.of("errors", errors),
                Optional.empty()));
        return ExitCode.BLOCKED;
      }
      applied.notes().forEach(CheckCommand.this::note);
      return report(
          applied
              .before()
              .map(before -> auditor.checkChange(before, applied.after()))
              .orElseGet(() -> auditor.check(applied.after())),
          title);
    }

    private KubeRehearsal open(ScenarioSpec scenario) {
      KubeRehearsal rehearsal = openWithSpare(advisor, seeded(scenario));
      noteFailedSetup(rehearsal);
      return rehearsal;
    }
  }

  private void noteFailedSetup(SteppedRun<?> rehearsal) {
    rehearsal
        .failedSetup()
        .ifPresent(error -> note("A step of " + cluster.orElseThrow() + " failed, in " + error));
  }

  private <R extends SteppedRun<R>> int check(
      Advisor<R, ?> advisor, ScenarioSpec scenario, Executor threads) {
    Auditor auditor = auditor(advisor.rules(), threads);
    R rehearsal = open(advisor, scenario, cluster.orElseThrow());
    List<String> labels = zones.labels(rehearsal.state());
    AuditedCopy before = advisor.audit(rehearsal, labels);
    if (stack.isEmpty()) {
      return report(auditor.check(before), "What will hurt?");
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
    String title = "What will hurt after docker " + StepWords.join(words) + "?";
    if (plan.error().isPresent()) {
      present(PlanAdvice.of(title, Forecast.of(List.of(plan))));
      return ExitCode.BLOCKED;
    }
    return report(
        auditor.checkChange(before, advisor.audit(rehearsal.reopen(plan.run()), labels)), title);
  }

  private int report(AuditReport report, String title) {
    present(writesPage() ? report.page(title, this::shows) : report.advice(title, this::shows));
    if (report.hasFinding(failOn)) {
      return ExitCode.AT_RISK;
    }
    return report.isUndecided(failOn) ? ExitCode.UNDECIDED : ExitCode.SUCCESS;
  }

  /** Returns the shell command that shows the run of a finding. */
  private String shows(String id) {
    return showRunCommand(
        List.of("--only", id), List.of("--only", "--waive", "--waivers", "--fail-on"));
  }

  private List<Waiver> waivers(List<? extends AuditRule> rules) {
    var waivers = new ArrayList<Waiver>();
    waived.forEach(line -> waivers.add(Waiver.parse(line, rules)));
    for (Path file : waiverFiles) {
      try {
        waivers.addAll(
            Waiver.parseAll(file.toString(), FileLimit.COMMAND_INPUT.readText(file), rules));
      } catch (IOException unreadable) {
        throw new UserErrorException(
            ExitCode.USAGE, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
      }
      protect(file);
    }
    return waivers;
  }
}
