package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.ProgramLog;
import dev.swarmsim.simulator.machine.CommandClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Serves {@code kubectl logs} and {@code kubectl exec} for the control plane's containers. */
public final class PlaneStreams {
  private static final long POLL_NANOS = Times.SECOND / 5;

  /** Runs a command in a container. */
  public interface Tools {
    /**
     * Runs a command. The future fails with an {@link IllegalArgumentException} if the command
     * cannot be started.
     *
     * @param gaps receives each feature that the command needs and that is not simulated
     */
    CompletableFuture<CommandClient.Result> exec(
        String machine, PlaneContainer container, List<String> command, Consumer<Gap> gaps);
  }

  private PlaneStreams() {}

  /**
   * Sends a container's log to a reader, and with {@code --follow} its later lines too.
   *
   * @param options the options of {@code kubectl logs}
   * @param open whether the reader still waits
   */
  static void sendLog(
      PlaneContainer container,
      Tree options,
      Timers timers,
      BooleanSupplier open,
      Consumer<String> output,
      Runnable end) {
    List<ProgramLog.Line> lines = container.log().lines();
    int skipped =
        Math.clamp(lines.size() - options.number("tailLines", lines.size()), 0, lines.size());
    new Runnable() {
      private long sent = skipped == 0 ? 0 : lines.get(skipped - 1).number();
      private boolean first = true;

      @Override
      public void run() {
        var text = new StringBuilder();
        for (ProgramLog.Line line : container.log().lines()) {
          if (line.number() > sent && line.dateNanos() >= options.number("sinceNanos")) {
            text.append(
                    options.flag("timestamps") ? Times.formatMicros(line.dateNanos()) + " " : "")
                .append(line.text())
                .append('\n');
            sent = line.number();
          }
        }
        if (first || !text.isEmpty()) {
          output.accept(text.toString());
        }
        first = false;
        if (options.flag("follow") && container.runs() && open.getAsBoolean()) {
          timers.after(POLL_NANOS, this);
        } else {
          end.run();
        }
      }
    }.run();
  }
}
