package dev.swarmsim.cli.lesson;

import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A lesson that {@code swarmsim demo} plays.
 *
 * @param name its name on the command line; its cluster is the resource {@code NAME.yaml}
 * @param about a short description
 * @param script creates fresh steps for each playback, because scripts have state
 * @param next suggested follow-up commands
 */
public record Lesson(
    String name, String about, Supplier<List<LessonStep>> script, List<Next> next) {
  public Lesson {
    next = List.copyOf(next);
  }

  /**
   * A suggested follow-up command.
   *
   * @param arguments the arguments after the program name
   * @param about a short description
   */
  public record Next(String arguments, String about) {}

  /** All lessons, starting with the introductory one. */
  public static final List<Lesson> ALL =
      List.of(
          new Lesson(
              "quorum-loss",
              "three managers lose their majority, and find it again",
              () -> new QuorumLoss().steps(),
              QuorumLoss.NEXT),
          new Lesson(
              "leader-election",
              "managers lose their leader and vote for another",
              () -> new LeaderElection().steps(),
              LeaderElection.NEXT),
          new Lesson(
              "lost-worker",
              "a worker's tasks are replaced, and it returns",
              () -> new LostWorker().steps(),
              LostWorker.NEXT),
          new Lesson(
              "force-new-cluster",
              "a swarm is saved out of one manager's copy",
              () -> new ForceNewCluster().steps(),
              ForceNewCluster.NEXT));

  /** Finds a lesson by name. */
  public static Optional<Lesson> named(String name) {
    return ALL.stream().filter(lesson -> lesson.name().equals(name)).findFirst();
  }

  /**
   * Reads the scenario that defines the lesson's cluster.
   *
   * @param reader parses the scenario
   */
  public Scenario cluster(ScenarioReader reader) {
    String resource = name + ".yaml";
    try (InputStream bytes = Lesson.class.getResourceAsStream(resource)) {
      if (bytes == null) {
        throw new IllegalStateException("missing resource " + resource);
      }
      return reader.read(resource, new String(bytes.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read resource " + resource, e);
    } catch (ScenarioException e) {
      throw new IllegalStateException("invalid scenario in resource " + resource, e);
    }
  }
}
