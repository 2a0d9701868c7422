package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.machine.CommandClient;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One running command: where it runs, its line, and its output so far. */
final class ToolRun {
  private final KubeSoftware cluster;
  private final String machine;
  private final ToolLine line;
  private final ToolSite site;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder err = new StringBuilder();
  private final CompletableFuture<CommandClient.Result> result = new CompletableFuture<>();

  /** Those before the command, which the next one ends. */
  private final int powerCuts;

  ToolRun(KubeSoftware cluster, String machine, ToolLine line, ToolSite site) {
    this.site = site;
    this.cluster = cluster;
    this.machine = machine;
    this.line = line;
    this.powerCuts = node().powerCuts();
  }

  /** Returns the result of a command that has already done all its work. */
  static CompletableFuture<Void> done() {
    return CompletableFuture.completedFuture(null);
  }

  KubeSoftware cluster() {
    return cluster;
  }

  EtcdGroups etcd() {
    return cluster.etcd();
  }

  String machine() {
    return machine;
  }

  KubeNode node() {
    return cluster.node(machine);
  }

  ToolLine line() {
    return line;
  }

  ToolSite site() {
    return site;
  }

  /** Returns whether it needs certificates and tokens, as on a real cluster. */
  boolean checksCredentials() {
    return site.isTyped() && cluster.hasStaticPods();
  }

  /** Returns where a path is on the machine. Without static pods, a path is only a name. */
  String hostPath(String path) {
    return cluster.hasStaticPods() ? site.hostPath().apply(path) : path;
  }

  long nowNanos() {
    return cluster.nowNanos();
  }

  void print(String text) {
    out.append(text).append('\n');
  }

  void warn(String text) {
    err.append(text).append('\n');
  }

  /** Prints what the real program would not: a difference of the simulation. */
  void note(String text) {
    warn("swarmsim: " + text);
  }

  /** Prints what to do, where the real program would not. An exercise holds that back. */
  void advise(String text) {
    if (cluster.infrastructure().allowsAdvice()) {
      note(text);
    }
  }

  /** Returns a future that completes after a time, unless the command has ended by then. */
  CompletableFuture<Void> sleep(long nanos) {
    var slept = new CompletableFuture<Void>();
    cluster
        .infrastructure()
        .queue()
        .after(
            nanos,
            () -> {
              if (node().powerCuts() != powerCuts) {
                end(255, "Connection to %s closed by remote host.".formatted(machine));
              } else if (!result.isDone()) {
                slept.complete(null);
              }
            });
    return slept;
  }

  /**
   * Repeats an attempt every half second until it succeeds or the time is over; then its last error
   * counts.
   */
  <T> CompletableFuture<T> retry(long nanos, Supplier<CompletableFuture<T>> attempt) {
    var outcome = new CompletableFuture<T>();
    retryUntil(nowNanos() + nanos, attempt, outcome);
    return outcome;
  }

  private <T> void retryUntil(
      long endNanos, Supplier<CompletableFuture<T>> attempt, CompletableFuture<T> outcome) {
    var _ =
        done()
            .thenCompose(_ -> attempt.get())
            .whenComplete((value, failure) -> {
              if (failure == null) {
                outcome.complete(value);
              } else if (nowNanos() >= endNanos
                  || !(ToolException.cause(failure) instanceof ToolException)) {
                outcome.completeExceptionally(ToolException.cause(failure));
              } else {
                var _ =
                    sleep(Times.SECOND / 2).thenRun(() -> retryUntil(endNanos, attempt, outcome));
              }
            });
  }

  /** Ends the command, with a last line of standard error unless that is empty. */
  void end(int exitCode, String error) {
    if (!error.isEmpty()) {
      warn(error);
    }
    result.complete(new CommandClient.Result(exitCode, out.toString(), err.toString()));
  }

  CompletableFuture<CommandClient.Result> result() {
    return result;
  }
}
