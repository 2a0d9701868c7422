package dev.swarmsim.simulator.kube.node;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.ExecProcess;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.ScriptedProbes;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Runs the probes and hooks of containers. What needs a program or a response that is not simulated
 * is assumed to pass, as for Docker's health checks.
 */
record ContainerProbes(PodHost host, Timers timers) {
  private static final int MAX_OUTPUT = 1024;

  void run(
      String id, Tree handler, long timeoutNanos, BiConsumer<PodRuntime.Health, String> receiver) {
    BiConsumer<PodRuntime.Health, String> done =
        (health, text) -> timers.after(0, () -> receiver.accept(health, text));
    Optional<StandaloneContainer> container =
        host.containers()
            .standalone()
            .of(id)
            .filter(one -> one.container().state() == Container.State.RUNNING);
    if (container.isEmpty() || host.unhealthy().contains(id)) {
      done.accept(PodRuntime.Health.FAILED, "the container does not respond");
      return;
    }
    // Only a probe has a period; a scenario's health says nothing of hooks.
    Optional<ScriptedProbes.Result> scripted =
        handler.has("periodSeconds")
            ? container.get().lifecycle().scriptedProbe()
            : Optional.empty();
    Optional<PodRuntime.Health> observed = observed(container.get().container(), handler);
    if (scripted.isPresent()) {
      boolean late = scripted.get().takesNanos() > timeoutNanos;
      timers.after(
          Math.min(scripted.get().takesNanos(), timeoutNanos),
          () ->
              receiver.accept(
                  scripted.get().passes() && !late
                      ? PodRuntime.Health.PASSED
                      : PodRuntime.Health.FAILED,
                  late
                      ? "timed out after " + Times.duration(timeoutNanos)
                      : "the scenario's health says so"));
    } else if (isStarting(container.get().container(), handler)) {
      done.accept(PodRuntime.Health.FAILED, "the imported pods took longer to start");
    } else if (observed.isPresent()) {
      done.accept(
          observed.get(),
          observed.get() == PodRuntime.Health.FAILED
              ? "it failed when the cluster was imported"
              : "swarmsim does not run imported programs");
    } else if (handler.has("exec")) {
      exec(container.get(), handler.texts("exec.command"), timeoutNanos, done);
    } else {
      connect(container.get(), handler, done);
    }
  }

  private boolean isStarting(Container own, Tree handler) {
    return host.imported()
        .flatMap(node ->
            host.sandbox(PodHost.label(own, PodHost.POD_UID))
                .filter(sandbox ->
                    node.isStarting(
                        sandbox.pod(),
                        PodHost.label(own, ContainerLaunches.CONTAINER_NAME),
                        handler,
                        host.nowNanos() - own.startedAtNanos())))
        .isPresent();
  }

  private Optional<PodRuntime.Health> observed(Container own, Tree handler) {
    return host.imported()
        .flatMap(node ->
            host.sandbox(PodHost.label(own, PodHost.POD_UID))
                .flatMap(sandbox ->
                    node.health(
                        sandbox.pod(),
                        PodHost.label(own, ContainerLaunches.CONTAINER_NAME),
                        handler)));
  }

  /**
   * Returns for how long a probe that has just passed keeps passing. A result that a scenario or an
   * import gives changes only with a fault. Any other may read what anything in the cluster writes.
   *
   * @param probedNanos the virtual time
   */
  LongSupplier passesFor(String id, Tree handler, long timeoutNanos, long probedNanos) {
    Optional<StandaloneContainer> found = host.containers().standalone().of(id);
    if (found.isEmpty()) {
      return () -> 0;
    }
    Container own = found.get().container();
    Optional<Long> given =
        found
            .get()
            .lifecycle()
            .scriptedProbesPassForNanos(timeoutNanos)
            .or(() -> observed(own, handler).map(_ -> Long.MAX_VALUE));
    long nanos = given.orElseGet(() -> idleForNanos(PodHost.label(own, PodHost.POD_UID)));
    long sinceNanos = timers.monotonicNanos();
    RecentActivity activity = host.activity();
    LongSupplier changedNanos =
        given.isPresent() ? activity::disturbedNanos : activity::activeNanos;
    return () ->
        changedNanos.getAsLong() < probedNanos ? nanos - (timers.monotonicNanos() - sinceNanos) : 0;
  }

  /**
   * Returns whether a probe has its result from an import, until a fault or an Engine's operation.
   */
  boolean isSettled(String id, Tree handler, long timeoutNanos) {
    return !host.unhealthy().contains(id)
        && host.containers()
            .standalone()
            .of(id)
            .filter(one -> one.container().state() == Container.State.RUNNING)
            .filter(one -> one.lifecycle().scriptedProbesPassForNanos(timeoutNanos).isEmpty())
            .flatMap(one -> observed(one.container(), handler))
            .isPresent();
  }

  private long idleForNanos(String podUid) {
    return host.sandbox(podUid).stream()
        .flatMap(sandbox -> sandbox.running().stream())
        .mapToLong(one -> one.lifecycle().idleForNanos())
        .min()
        .orElse(0);
  }

  private void connect(
      StandaloneContainer container, Tree handler, BiConsumer<PodRuntime.Health, String> done) {
    int port =
        Stream.of("httpGet.port", "tcpSocket.port", "grpc.port").mapToInt(handler::count).sum();
    Optional<PodHost.Sandbox> sandbox =
        host.sandbox(PodHost.label(container.container(), PodHost.POD_UID));
    String target = sandbox.map(PodHost.Sandbox::address).orElse("") + ":" + port;
    String path = handler.text("httpGet.path");
    String url =
        handler.has("httpGet")
            ? "Get \""
                + handler.text("httpGet.scheme").toLowerCase(Locale.ROOT)
                + "://"
                + target
                + path
                + "\": "
            : "";
    if (!(sandbox.map(one -> PodNetwork.toPod(one, port)).orElseGet(Route.Closed::new)
        instanceof Route.Open open)) {
      if (sandbox.filter(one -> one.mayListen(port)).isPresent()) {
        done.accept(PodRuntime.Health.ASSUMED, "swarmsim assumes a server on port " + port);
      } else {
        done.accept(
            PodRuntime.Health.FAILED, url + "dial tcp " + target + ": connect: connection refused");
      }
    } else if (handler.has("tcpSocket")) {
      done.accept(
          ContainerServers.isCertain(open) ? PodRuntime.Health.PASSED : PodRuntime.Health.ASSUMED,
          "swarmsim assumes a server on port " + port);
    } else {
      int status =
          ContainerServers.respond(open, new HttpCall("GET", path, Map.of(), ByteString.EMPTY))
              .map(HttpReply::status)
              .orElse(0);
      if (handler.has("httpGet") && (status == 0 || (status >= 400 && !isConfigured(container)))) {
        done.accept(
            PodRuntime.Health.FAILED,
            status == 0 ? url + "EOF" : "HTTP probe failed with statuscode: " + status);
      } else {
        boolean known =
            handler.text("httpGet.scheme").equals("HTTP")
                && path.equals("/")
                && ContainerServers.hasKnownFrontPage(open);
        done.accept(
            known ? PodRuntime.Health.PASSED : PodRuntime.Health.ASSUMED,
            "swarmsim does not simulate the responses of the server on port " + port);
      }
    }
  }

  /** Returns whether a web server has a configuration, which may answer paths that have no file. */
  private static boolean isConfigured(StandaloneContainer container) {
    ContainerSpec spec = container.container().task().getSpec().getContainer();
    return spec.getMountsList().stream()
        .anyMatch(
            mount -> mount.getTarget().matches("/etc/nginx(/.*)?|/usr/local/apache2/conf(/.*)?"));
  }

  private void exec(
      StandaloneContainer container,
      List<String> command,
      long timeoutNanos,
      BiConsumer<PodRuntime.Health, String> done) {
    var reader =
        new ExecReader() {
          private final StringBuilder output = new StringBuilder();
          private boolean over;
          private ExecProcess process;

          @Override
          public void printed(String text, boolean error) {
            output.append(text, 0, Math.clamp(MAX_OUTPUT - output.length(), 0, text.length()));
          }

          @Override
          public void ended(int exitCode) {
            // A command that ends during its start is reported below, once its process is known.
            if (process == null) {
              return;
            }
            Optional<String> assumed =
                process
                    .assumption()
                    .filter(_ -> exitCode == 0)
                    .map(unknown -> "swarmsim cannot run " + unknown);
            finish(
                assumed.isPresent()
                    ? PodRuntime.Health.ASSUMED
                    : exitCode == 0 ? PodRuntime.Health.PASSED : PodRuntime.Health.FAILED,
                assumed.orElseGet(output::toString));
          }

          void finish(PodRuntime.Health health, String text) {
            if (!over) {
              over = true;
              done.accept(health, text);
            }
          }
        };
    ExecProcess process =
        container
            .lifecycle()
            .probe(new ExecPlan(command, List.of(), false, false, true, true, "", false), reader);
    reader.process = process;
    process.exitCode().ifPresent(reader::ended);
    if (!process.exited()) {
      timers.after(
          timeoutNanos,
          () -> {
            reader.finish(
                PodRuntime.Health.FAILED,
                "command timed out: \""
                    + String.join(" ", command)
                    + "\" timed out after "
                    + Times.duration(timeoutNanos));
            process.interrupt();
          });
    }
  }
}
