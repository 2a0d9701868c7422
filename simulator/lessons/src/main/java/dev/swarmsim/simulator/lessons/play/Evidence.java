package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.experiment.Experiment;
import dev.swarmsim.simulator.lessons.experiment.ExperimentResult;
import dev.swarmsim.simulator.run.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What an action of a lesson shows. */
public sealed interface Evidence {
  /** Returns its lines of text. */
  List<String> lines();

  /** Returns the lines that {@code shows} searches: these, and their earlier wordings. */
  default List<String> searched() {
    return lines();
  }

  /** Evidence with the virtual time at which it was complete. */
  record Timed(long atNanos, Evidence evidence) {}

  /**
   * A command or fault with its output.
   *
   * @param node where a docker command ran; empty for other actions
   */
  record Command(String node, String command, List<String> lines, boolean failed)
      implements Evidence {
    public Command {
      lines = List.copyOf(lines);
    }
  }

  /**
   * A change to a file.
   *
   * @param lines each begins with "+" if it is added, "-" if it is removed, or else a space
   */
  record Edit(String node, String path, List<String> lines) implements Evidence {
    public Edit {
      lines = List.copyOf(lines);
    }

    /** Returns the file and its machine. */
    public String title() {
      return path + " on " + node;
    }
  }

  /** Log lines, elections or messages, each starting with its time. */
  record Listing(String title, List<String> lines) implements Evidence {
    public Listing {
      lines = List.copyOf(lines);
    }
  }

  /**
   * The machines at one time.
   *
   * @param lines the partition, if any, and the quorum in words
   */
  record Picture(List<NodeView> nodes, List<String> lines, List<String> searched)
      implements Evidence {
    public Picture {
      nodes = List.copyOf(nodes);
      lines = List.copyOf(lines);
      searched = List.copyOf(searched);
    }
  }

  /** The result of an experiment. */
  record Chart(Experiment experiment, ExperimentResult result) implements Evidence {
    @Override
    public List<String> lines() {
      var lines = new ArrayList<>(result.table());
      lines.set(lines.size() - 1, result.ranking());
      return lines;
    }

    @Override
    public List<String> searched() {
      return Stream.concat(result.table().stream(), Stream.of(result.ranking())).toList();
    }
  }
}
