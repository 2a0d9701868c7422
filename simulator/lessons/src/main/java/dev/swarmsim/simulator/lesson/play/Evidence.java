package dev.swarmsim.simulator.lesson.play;

import dev.swarmsim.simulator.lesson.experiment.ExperimentResult;
import dev.swarmsim.simulator.run.NodeView;
import java.util.List;

/** What an action of a lesson shows. */
public sealed interface Evidence {
  /** Returns its lines of text, which the tests of a question's options search. */
  List<String> lines();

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

  /** Log lines, elections or messages, each starting with its time. */
  record Listing(String title, List<String> lines) implements Evidence {
    public Listing {
      lines = List.copyOf(lines);
    }
  }

  /**
   * The machines at one time.
   *
   * @param lines the partition, if any, and the quorum arithmetic
   */
  record Picture(List<NodeView> nodes, List<String> lines) implements Evidence {
    public Picture {
      nodes = List.copyOf(nodes);
      lines = List.copyOf(lines);
    }
  }

  /** The result of an experiment. */
  record Chart(ExperimentResult result) implements Evidence {
    @Override
    public List<String> lines() {
      return result.table();
    }
  }
}
