package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.AssumptionBlocks;
import dev.swarmsim.simulator.advice.assumption.Settlement;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.AssumptionFile;
import dev.swarmsim.simulator.advice.audit.ReportedFinding;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that take the user's assumptions and waivers, and that propose the
 * lines for an undecided answer.
 */
abstract class AssumingCommand extends AdviceCommand {
  private static final String DEFAULT_FILE = "swarmsim-assumptions.txt";

  @Option(
      names = "--assume",
      paramLabel = "LINE",
      description =
          "What is true of your cluster, such as 'webhook NAME admits' or 'tolerate gaps of 30s'.")
  private List<String> assumed = new ArrayList<>();

  @Option(
      names = "--waive",
      paramLabel = "'FINDING REASON'",
      description = "Accept these findings for this reason.")
  private List<String> waived = new ArrayList<>();

  @Option(
      names = {"--assumptions", "--waivers"},
      paramLabel = "FILE",
      description =
          "File with an assumption or waiver on each line (default: "
              + DEFAULT_FILE
              + ", if it exists).")
  private List<Path> files = new ArrayList<>();

  /** The advice on a question, with its exit code, and the findings of {@code check}. */
  record Ruling(Advice advice, int exitCode, List<ReportedFinding> findings) {
    Ruling(Advice advice, int exitCode) {
      this(advice, exitCode, List.of());
    }

    /** A harm that depends on nothing unknown outweighs what is undecided. */
    static Ruling of(Advice advice, boolean harmful, int harmCode) {
      return new Ruling(
          advice,
          harmful
              ? harmCode
              : advice.undecided().isEmpty() ? ExitCode.SUCCESS : ExitCode.UNDECIDED);
    }
  }

  AssumingCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
  }

  /** Returns the result for build servers; empty for a command that has no findings. */
  Optional<CiResult> forCi(
      List<ReportedFinding> findings, Settlement settlement, List<String> remarks) {
    return Optional.empty();
  }

  /** Reads the user's lines for a cluster, or for the default one. */
  final AssumptionFile lines(Advisor<?, ?> advisor, Optional<ScenarioSpec> cluster) {
    var lines =
        new AssumptionFile(advisor.rules(), assumption -> advisor.validate(assumption, cluster));
    waived.forEach(lines::add);
    for (Path file :
        files.isEmpty() ? Stream.of(Path.of(DEFAULT_FILE)).filter(Files::exists).toList() : files) {
      try {
        lines.read(file.toString(), FileLimit.COMMAND_INPUT.readText(file));
      } catch (IOException unreadable) {
        throw new UserErrorException(
            ExitCode.USAGE, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
      }
      protect(file);
    }
    assumed.forEach(line -> lines.add(Assumption.isOne(line) ? line : "assume " + line));
    return lines;
  }

  /** Asks a question about a cluster, presents the advice, and returns the exit code. */
  final int decide(ScenarioSpec cluster, Function<UserAssumptions, Ruling> question) {
    return decide(
        lines(Advisors.of(cluster.orchestrator()), Optional.of(cluster)),
        isLarge(cluster),
        question);
  }

  /**
   * @param large whether the question takes so long that it is repeated only on a copy that differs
   */
  final int decide(
      AssumptionFile lines, boolean large, Function<UserAssumptions, Ruling> question) {
    UserAssumptions assumptions = lines.forQuestion();
    Ruling ruling = question.apply(assumptions);
    boolean undecided = ruling.exitCode() == ExitCode.UNDECIDED;
    Predicate<Collection<Assumption>> repeats =
        more -> undecided && (!large || more.stream().anyMatch(one -> one.form().changesCopy()));
    Settlement settlement =
        Settlement.of(ruling.advice(), assumptions, repeats, more -> question.apply(more).advice());
    if (undecided && settlement.likely().isEmpty() && !repeats.test(settlement.lines().values())) {
      settlement =
          new Settlement(
              settlement.lines(),
              Optional.of("As shown above, since these lines would not change the copy."));
    }
    Advice advice =
        AssumptionBlocks.addTo(
            ruling.advice(),
            assumptions,
            settlement,
            files.isEmpty() ? DEFAULT_FILE : files.getFirst().toString());
    var remarks = new ArrayList<>(List.of(advice.verdict()));
    remarks.addAll(assumptions.used().keySet());
    remarks.addAll(notes());
    present(advice, forCi(ruling.findings(), settlement, remarks));
    return ruling.exitCode();
  }
}
