package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.classroom.ClassStore;
import dev.swarmsim.server.classroom.ClassStoreException;
import dev.swarmsim.server.classroom.ClassroomServer;
import dev.swarmsim.server.classroom.StartingPoint;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.ParseResult;

/** Runs {@code serve --seats} until Ctrl-C. */
final class ClassroomRunner {
  private static final long POLL_MILLIS = 200;

  private final ScenarioReader reader;
  private final CliContext context;
  private final Consumer<String> out;
  private final Consumer<String> warnings;

  ClassroomRunner(
      ScenarioReader reader, CliContext context, Consumer<String> out, Consumer<String> warnings) {
    this.warnings = warnings;
    this.reader = reader;
    this.context = context;
    this.out = out;
  }

  /** Rejects the options of {@code serve} that do not apply to a class. */
  static void check(int seats, ParseResult given) {
    if (seats < 1 || seats > ClassroomServer.MAX_SEATS) {
      throw error("--seats must be from 1 to " + ClassroomServer.MAX_SEATS);
    }
    reject(given, "seats have no ports of their own", "--sockets", "--publish");
    reject(
        given, "seats are not recorded; --store DIR keeps a class", "--record", "--resume", "--at");
    reject(given, "one seat must not end the class", "--stop-on-breach");
  }

  private static void reject(ParseResult given, String reason, String... options) {
    for (String option : options) {
      if (given.hasMatchedOption(option)) {
        throw error("%s cannot be used with --seats: %s".formatted(option, reason));
      }
    }
  }

  int serve(int seats, WorldOptions world, ListenOptions listen, Optional<Path> directory)
      throws InterruptedException, ScenarioException {
    try (var store = directory.isPresent() ? ClassStore.open(directory.get()) : ClassStore.none();
        var server = ClassroomServer.open(seats, startingPoints(world), reader, listen, store)) {
      printAccess(seats, server, listen);
      if (directory.isPresent()) {
        printStore(directory.get(), store, server);
      }
      out.accept("press Ctrl-C to stop");
      boolean warned = false;
      while (!context.interrupted().getAsBoolean()) {
        server.supervise();
        if (!warned && !store.problem().isEmpty()) {
          warnings.accept("warning: " + store.problem());
          warned = true;
        }
        Thread.sleep(POLL_MILLIS);
      }
      return ExitCode.INTERRUPTED;
    } catch (ClassStoreException unusable) {
      throw new UserErrorException(ExitCode.INVALID_SCENARIO, unusable.getMessage());
    } catch (IOException taken) {
      throw error(taken.getMessage() + "; choose another --port or --control-port");
    } catch (IllegalArgumentException unusable) {
      throw error(unusable.getMessage());
    }
  }

  /**
   * Returns the swarm of the command line, with and without its lesson, and then the shipped
   * lessons.
   */
  private List<StartingPoint> startingPoints(WorldOptions options) throws ScenarioException {
    Session session = options.begin(reader);
    SessionHeader header = session.header();
    ClusterLayout cluster = session.scenario().cluster();
    Optional<Lesson> chosen = options.lesson(reader);
    var starts = new ArrayList<StartingPoint>();
    chosen.ifPresent(lesson -> starts.add(StartingPoint.of(lesson, header)));
    String title =
        "No lesson (managers: %d, workers: %d)"
            .formatted(cluster.managers().count(), cluster.workers().count());
    starts.add(new StartingPoint("swarm", title, header, session.scenario(), _ -> {}));
    for (Lesson lesson : LessonLibrary.scripts(reader)) {
      if (chosen.filter(own -> own.name().equals(lesson.name())).isEmpty()) {
        ScenarioSpec scenario = lesson.scenario();
        starts.add(
            StartingPoint.of(
                lesson,
                new SessionHeader(
                    scenario.seed(),
                    header.beginsNanos(),
                    header.speed(),
                    false,
                    header.build(),
                    ScenarioWriter.write(scenario))));
      }
    }
    return starts;
  }

  private void printAccess(int seats, ClassroomServer server, ListenOptions listen) {
    out.accept("students:  " + String.join("  ", server.joinUrls()));
    if (listen.host().isLoopbackAddress()) {
      out.accept("           open to this machine only; for a room, add --host 0.0.0.0 --expose");
    } else {
      out.accept("           open to every machine that reaches this one; a seat needs the code");
      if (listen.certificates().isEmpty()) {
        out.accept("           not encrypted: the network can read codes and commands (see --tls)");
      }
    }
    out.accept("join code: " + server.joinCode());
    out.accept("teacher:   " + server.teacherUrl());
    out.accept("           open to this machine only; this link controls all seats");
    out.accept("seats:     " + seats + ", without Engine ports or access to your files");
  }

  private void printStore(Path directory, ClassStore store, ClassroomServer server) {
    out.accept(
        "stored:    %s, with names, guesses and keys; the same command continues it"
            .formatted(directory));
    if (store.isContinued()) {
      out.accept(
          "continued: seats taken: %d; at \"%s\""
              .formatted(server.takenSeats(), server.startTitle()));
      out.accept("           another lesson or swarm applies when you choose Start for all");
    }
    if (server.lessonChanged()) {
      out.accept("new round: the lesson has changed since this class was stored");
      out.accept("           the earlier guesses are in the CSV file on the teacher's page");
      out.accept("           students keep the old lesson until you choose Start for all");
    }
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
