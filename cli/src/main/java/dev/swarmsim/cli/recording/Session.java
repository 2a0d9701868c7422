package dev.swarmsim.cli.recording;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.server.ServedWorld;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.saved.SavedScenario;
import dev.swarmsim.server.saved.SessionScenario;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A session of a served swarm: its initial state and the requests recorded so far.
 *
 * @param past the header and the recorded requests
 * @param scenario the parsed scenario from the header
 * @param untilNanos virtual time up to which the recording is used
 */
public record Session(SessionFile past, ScenarioSpec scenario, long untilNanos) {
  private static final long MILLISECOND = 1_000_000;

  /** Creates a session without any requests. */
  public static Session fresh(SessionHeader header, ScenarioSpec scenario) {
    return new Session(
        new SessionFile(header, List.of(), false, Optional.empty()),
        scenario,
        header.beginsNanos());
  }

  /**
   * Reads a whole recorded session.
   *
   * @throws UserErrorException if it is missing or a line was changed
   */
  public static Session read(SessionDirectory directory, ScenarioReader reader) {
    return read(directory, Optional.empty(), reader);
  }

  /**
   * Reads a recorded session up to a virtual time, ignoring damage after that time.
   *
   * @param at the virtual time since it began; empty for its end
   * @throws UserErrorException if there is none, it ends before that, or a line up to there was
   *     changed
   */
  public static Session read(SessionDirectory directory, Optional<Long> at, ScenarioReader reader) {
    Session session = readIntactPart(directory, reader);
    Optional<SessionException> damage = session.past().damage();
    long sound = session.untilNanos() - session.past().header().beginsNanos();
    if (damage.isPresent() && at.filter(nanos -> nanos <= sound).isEmpty()) {
      throw error(
          ("cannot use \"%s\": %s\n"
                  + "  to use the part before the damage, add --at %s (for report: --frame %3$s)")
              .formatted(
                  directory.journal(),
                  damage.get().getMessage(),
                  Durations.format(sound - sound % MILLISECOND)));
    }
    return at.map(session::until).orElse(session);
  }

  private static Session readIntactPart(SessionDirectory directory, ScenarioReader reader) {
    try {
      SessionFile past = JournalReader.readIntactPart(directory.journal());
      String text = past.header().scenario();
      return new Session(past, reader.read(directory.journal().toString(), text), past.endNanos());
    } catch (IOException unreadable) {
      throw error("cannot read \"%s\": %s".formatted(directory.journal(), unreadable.getMessage()));
    } catch (SessionException none) {
      throw error("cannot use \"%s\": %s".formatted(directory.journal(), none.getMessage()));
    } catch (ScenarioException errors) {
      throw error(errors.getMessage().strip());
    }
  }

  /**
   * Returns this session cut off at a virtual time.
   *
   * @param nanos the virtual time since it began
   * @throws UserErrorException if the session ends earlier
   */
  private Session until(long nanos) {
    long began = past.header().beginsNanos();
    if (nanos > untilNanos - began) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "the session ends at %s, before %s"
              .formatted(clock(untilNanos), VirtualTimes.clock(nanos)));
    }
    return new Session(past, scenario, began + nanos);
  }

  /** Returns the session header, stamped with this build. */
  public SessionHeader header() {
    return past.header().madeBy(Version.build());
  }

  /**
   * Creates the session's world and replays the recorded requests.
   *
   * @param options run options with any additional observers
   * @param journal receives every request
   * @param interrupted whether Ctrl-C was pressed
   * @param notes receives lines about what differs, if another build recorded it
   * @throws UserErrorException if the simulation fails during the replay, or on Ctrl-C
   */
  public SessionWorld replay(
      RunOptions options,
      Journal journal,
      ScenarioReader reader,
      BooleanSupplier interrupted,
      Consumer<String> notes) {
    SessionWorld world =
        ServedWorld.open(header(), scenario, options, reader, journal, /* drawn= */ true);
    try {
      RestoreResult relived = world.restore(past, untilNanos, interrupted);
      new SessionBuildNotice(past.header()).notes(relived).forEach(notes);
    } catch (CancellationException enough) {
      throw interrupted();
    } catch (RuntimeException | AssertionError failure) {
      throw new UserErrorException(
          ExitCode.INTERNAL_ERROR,
          "the simulation fails at %s in this session: %s\n  use --at with an earlier time"
              .formatted(clock(world.cluster().nowNanos()), failure.getMessage()));
    }
    return world;
  }

  /**
   * Returns the text of a scenario that repeats this session.
   *
   * @param notes receives what it leaves out, and how its run differs
   */
  public String asScenario(
      ScenarioReader reader,
      boolean withSecrets,
      BooleanSupplier interrupted,
      Consumer<String> notes) {
    return asScenario(new SessionScenario(), reader, withSecrets, interrupted, notes);
  }

  /** Returns the text of a scenario that is only run, and so keeps all values but passwords. */
  public String asUnsavedScenario(ScenarioReader reader, Consumer<String> notes) {
    var recorder = new SessionScenario();
    recorder.keepValuesOfClients();
    return asScenario(recorder, reader, false, () -> false, notes);
  }

  private String asScenario(
      SessionScenario recorder,
      ScenarioReader reader,
      boolean withSecrets,
      BooleanSupplier interrupted,
      Consumer<String> notes) {
    replay(RunOptions.DEFAULT, recorder, reader, interrupted, notes);
    if (!past.lines().isEmpty() && past.lines().getLast() instanceof SessionLine.Full) {
      recorder.omit("the rest of the session, because its recording had reached its size limit");
    }
    try {
      SavedScenario saved = recorder.save(reader, withSecrets);
      saved.notes().forEach(notes);
      return saved.text();
    } catch (IllegalArgumentException impossible) {
      throw error(impossible.getMessage());
    }
  }

  /** Returns the result so far, with the first violation of each invariant. */
  public RunResult result(SessionWorld world) {
    long began = past.header().beginsNanos();
    SortedMap<String, CheckFailure> breaches = world.live().violations().firstOfEach();
    List<CheckResult> checks =
        world.cluster().cluster().checks().stream()
            .map(
                name -> breaches.containsKey(name) ? broken(breaches.get(name), began) : held(name))
            .toList();
    WorldStage stage = world.cluster();
    return new RunResult(
        scenario.name(),
        past.header().seed(),
        breaches.isEmpty(),
        stage.traceHash(),
        stage.nowNanos() - began,
        stage.events(),
        checks,
        List.of(),
        new TreeMap<>());
  }

  private static CheckResult broken(CheckFailure breach, long began) {
    return new CheckResult(
        RunResult.title(breach.check()),
        CheckResult.Outcome.BROKEN,
        Optional.of(breach.timeNanos() - began),
        breach.text(),
        0);
  }

  private static CheckResult held(String check) {
    return new CheckResult(
        RunResult.title(check), CheckResult.Outcome.HELD, Optional.empty(), "", 0);
  }

  /** Describes the time the session has reached; empty for a new session. */
  public Optional<String> reached() {
    if (past.lines().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("at " + clock(untilNanos));
  }

  private String clock(long nanos) {
    return VirtualTimes.clock(nanos - past.header().beginsNanos());
  }

  /** Returns the error for Ctrl-C during the replay. */
  public static UserErrorException interrupted() {
    return new UserErrorException(ExitCode.INTERRUPTED, "interrupted; the recording is unchanged");
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.INVALID_SCENARIO, message);
  }
}
