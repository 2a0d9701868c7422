package dev.swarmsim.simulator.scenario;

import java.util.List;

/** A goal of an exercise. */
public sealed interface Goal permits Criterion, Goal.Healthy, Goal.Keeps, Goal.Reads {
  /** Returns the goal as the student sees it. */
  String text();

  /** Returns its line in the file, from 1. */
  int line();

  /** Returns whether it must hold all the time, and not only in the end. */
  default boolean always() {
    return false;
  }

  /** Returns what it demands, without its wording and its position, for comparing two goals. */
  List<Object> demand();

  /** Returns the names under {@code except}. */
  default List<String> except() {
    return List.of();
  }

  /** {@code ends: healthy}: all nodes, programs, replicas and ports of the cluster work. */
  record Healthy(String text, List<String> except, int line) implements Goal {
    public Healthy {
      except = List.copyOf(except);
    }

    @Override
    public List<Object> demand() {
      return List.of("healthy", except);
    }
  }

  /** {@code keeps: all}: nothing that existed at the start is lost, recreated or changed. */
  record Keeps(String text, List<String> except, int line) implements Goal {
    public Keeps {
      except = List.copyOf(except);
    }

    @Override
    public List<Object> demand() {
      return List.of("keeps", except);
    }
  }

  /**
   * A read-only command that must succeed, and whose output must contain the texts of {@code shows}
   * and none of {@code lacks}.
   *
   * @param client {@code docker} or {@code kubectl}
   * @param command the line without the name of the client
   */
  record Reads(
      String text, String client, String command, List<String> shows, List<String> lacks, int line)
      implements Goal {
    public Reads {
      shows = List.copyOf(shows);
      lacks = List.copyOf(lacks);
    }

    @Override
    public List<Object> demand() {
      return List.of(client, command, shows, lacks);
    }
  }
}
