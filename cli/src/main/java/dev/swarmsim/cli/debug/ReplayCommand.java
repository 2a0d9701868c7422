package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.RecordedRun;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays a run or session and verifies that every event is identical. */
@picocli.CommandLine.Command(
    header = "Replays a recording and verifies that every event is identical.",
    description = {
      "If the replay differs, shows the first different event that the recorded trace covers."
          + " Recordings from other versions are replayed with a notice, because they may run"
          + " differently.",
      "",
      "Exit code: 0 if the replay is identical, whatever its verdict; 5 if it differs."
    },
    footer = {
      "  swarmsim run leader-crash --record run1  record a run",
      "  swarmsim replay run1  replay it",
      "  swarmsim serve --record session1  record a session",
      "  swarmsim replay session1  replay it offline",
      "  swarmsim replay failed.lock.yaml  replay a lock file",
      "  swarmsim replay my.yaml --seed 7 --hash 5d4c0a6ee2dfe2c1  verify a trace hash"
    })
public final class ReplayCommand extends CliCommand {
  @Parameters(
      paramLabel = "DIR|FILE",
      description =
          "Directory written by run --record or serve --record, a lock file, or a scenario file"
              + " with --hash.")
  private Path named;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed (default: the seed in the scenario or lock file).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--hash",
      paramLabel = "HASH",
      description = "Expected trace hash, 16 hex digits (default: from the lock file).")
  private Optional<String> hash = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public ReplayCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    if (SessionDirectory.isSession(named)) {
      return session();
    }
    RecordedRun recorded = RecordedRun.find(named);
    if (recorded.changed() && hash.isEmpty()) {
      throw changed(recorded.scenario());
    }
    String expectedHash = expectedHash(recorded);
    if (recorded.header().isPresent() && seed.isPresent() && hash.isEmpty()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "lock file \"%s\" has its own seed; omit --seed, or add the expected --hash"
              .formatted(recorded.scenario()));
    }
    ScenarioSpec scenario =
        new ScenarioLoader(simulator.reader(), this::printError).read(recorded.scenario());
    recorded.otherProgram().ifPresent(this::print);
    TraceBuffer events = TraceBuffer.whole();
    RunResult result = simulator.run(scenario, options(recorded, events), _ -> {});
    if (result.traceHash().equals(expectedHash)) {
      same(result, events);
      recorded
          .damagedTrace()
          .ifPresent(damage ->
              printError("warning: " + damage + "; the replay still matches the recorded hash"));
      return ExitCode.SUCCESS;
    }
    differs(result, events, expectedHash, recorded);
    return ExitCode.REPLAY_DIFFERED;
  }

  private int session() {
    if (seed.isPresent() || hash.isPresent()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "--seed and --hash cannot be used with a recorded session, which has its own");
    }
    var replaying =
        new SessionReplayReport(SessionDirectory.of(named), simulator, context, paint(context));
    int exitCode = replaying.run();
    replaying.lines().forEach(this::print);
    return exitCode;
  }

  private UserErrorException changed(Path lock) {
    String command = DockerCommandLine.quote(context.command());
    String file = DockerCommandLine.quote(lock.toString());
    return new UserErrorException(
        ExitCode.INVALID_SCENARIO,
        """
        lock file "%s" was edited or damaged after it was recorded: its checksum is wrong
          to run it anyway:        %s run %s
          to verify a trace hash:  %s replay %s --hash HASH\
        """
            .formatted(lock, command, file, command, file));
  }

  private String expectedHash(RecordedRun recorded) {
    String expectedHash =
        hash.or(() -> recorded.header().map(header -> header.hash()))
            .orElseThrow(() ->
                new UserErrorException(
                    ExitCode.USAGE,
                    ("\"%s\" is not a lock file and has no trace hash; add --hash, or record"
                            + " the run first with: swarmsim run FILE --record DIR")
                        .formatted(named)));
    if (!expectedHash.toLowerCase(Locale.ROOT).matches("[0-9a-f]{16}")) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "\"%s\" is not a trace hash; expected 16 hexadecimal digits".formatted(expectedHash));
    }
    return expectedHash.toLowerCase(Locale.ROOT);
  }

  private RunOptions options(RecordedRun recorded, TraceBuffer events) {
    RunOptions options = RunOptions.DEFAULT.watchedBy(events);
    return recorded.options(seed.isPresent() ? options.withSeed(seed.get()) : options);
  }

  private void same(RunResult result, TraceBuffer events) {
    print(
        String.format(
            Locale.ROOT,
            "%s  %s: all %,d traced events are identical, trace %s, %s virtual; verdict: %s",
            paint(context).good("replayed"),
            result.scenario(),
            events.length(),
            result.traceHash(),
            VirtualTimes.clock(result.virtualNanos()),
            RunVerdict.word(result)));
  }

  private void differs(
      RunResult result, TraceBuffer events, String expectedHash, RecordedRun recorded) {
    print(
        "%s   %s: trace %s instead of %s"
            .formatted(
                paint(context).bad("differs"),
                result.scenario(),
                result.traceHash(),
                expectedHash));
    recorded.difference(events).forEach(line -> print("  " + line));
  }
}
