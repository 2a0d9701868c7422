package dev.swarmsim.simulator.kube.node;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.Typing;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.SimProcess;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The kubelet's end of {@code kubectl logs}, {@code exec}, {@code attach} and {@code port-forward}.
 */
final class KubeletStreams {
  private static final long POLL_NANOS = Times.SECOND / 5;

  private final PodHost host;
  private final MessagePort port;
  private final SimProcess process;
  private final Timers timers;
  private final Supplier<Optional<Engine>> engine;
  private final Optional<PlaneStreams.Tools> tools;
  private final Map<String, Session> sessions = new TreeMap<>();

  KubeletStreams(
      PodHost host,
      MessagePort port,
      SimProcess process,
      Timers timers,
      Supplier<Optional<Engine>> engine,
      Optional<PlaneStreams.Tools> tools) {
    this.tools = tools;
    this.host = host;
    this.port = port;
    this.process = process;
    this.timers = timers;
    this.engine = engine;
  }

  void received(String from, KubeMessage.ToKubelet message) {
    switch (message) {
      case KubeMessage.OpenStream request -> new Session(from, request).open();
      case KubeMessage.StreamInput(long id, var text) ->
          Optional.ofNullable(sessions.get(from + " " + id))
              .ifPresent(session -> session.type(text));
      case KubeMessage.CloseStream(long id) ->
          Optional.ofNullable(sessions.remove(from + " " + id)).ifPresent(Session::hangUp);
    }
  }

  void lost(String peer) {
    List.copyOf(sessions.values()).stream()
        .filter(session -> session.server.equals(peer))
        .forEach(session -> received(peer, new KubeMessage.CloseStream(session.request.id())));
  }

  private final class Session implements ExecReader {
    private final String server;
    private final KubeMessage.OpenStream request;
    private final Tree options;
    private final String containerId;

    /** The input that arrives while an exec is still starting. */
    private final List<Optional<String>> early = new ArrayList<>();

    private Consumer<Optional<String>> input = early::add;
    private Optional<Gap> gap = Optional.empty();

    Session(String server, KubeMessage.OpenStream request) {
      this.server = server;
      this.request = request;
      this.options = request.options();
      this.containerId = host.containerId(request.containerId());
    }

    private String key() {
      return server + " " + request.id();
    }

    void type(Optional<String> text) {
      try {
        input.accept(text);
      } catch (EngineException ended) {
        // The process has gone, and its end is being reported.
      }
    }

    /** An attached process keeps running, and keeps its input. */
    void hangUp() {
      if (request.kind().equals("exec")) {
        type(Optional.empty());
      }
    }

    void open() {
      sessions.put(key(), this);
      if (request.kind().equals("forward")) {
        forward();
        return;
      }
      try {
        Engine docker =
            engine
                .get()
                .orElseThrow(() -> new EngineException(500, "the container runtime is down"));
        Optional<PlaneContainer> ofPlane = host.plane().flatMap(plane -> plane.find(containerId));
        if (ofPlane.isPresent()) {
          open(ofPlane.get());
          return;
        }
        Container container = docker.lifecycle().find(containerId);
        if (request.kind().equals("log")) {
          List<LogEntry> entries = docker.logEntries(container.id());
          int lines = entries.size();
          sendLog(
              LogMark.after(
                  entries.subList(
                      0, Math.clamp(lines - options.number("tailLines", lines), 0, lines))),
              true);
        } else if (request.kind().equals("attach") && !container.state().alive()) {
          // Docker would wait for the container's next start. On this error, kubectl prints the
          // log.
          end(0, "container is in CONTAINER_EXITED state");
        } else if (request.kind().equals("attach")) {
          Typing typing = docker.lifecycle().attach(container.id(), this);
          input = text -> text.ifPresentOrElse(typing::type, typing::end);
          printed("", false);
        } else {
          exec(docker.execs());
        }
      } catch (EngineException failure) {
        end(0, failure.getMessage());
      }
    }

    private void open(PlaneContainer container) {
      input = _ -> {};
      if (request.kind().equals("log")) {
        PlaneStreams.sendLog(
            container,
            options,
            timers,
            () -> sessions.containsKey(key()),
            text -> printed(text, false),
            () -> ended(0));
      } else if (!container.runs()) {
        end(0, "container is in CONTAINER_EXITED state");
      } else if (request.kind().equals("attach")) {
        String error = "swarmsim does not attach to the control plane; use kubectl logs -f";
        lacked(new Gap(error));
        end(0, error);
      } else {
        printed("", false);
        var _ =
            tools
                .orElseThrow()
                .exec(host.name(), container, options.texts("command"), this::lacked)
                .whenComplete((result, failure) -> {
                  if (failure != null) {
                    end(0, Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
                  } else {
                    printed(result.stdout(), false);
                    printed(result.stderr(), true);
                    ended(result.exitCode());
                  }
                });
      }
    }

    private void forward() {
      int target = options.count("port");
      Optional<Route> route = host.sandbox(containerId).map(pod -> PodNetwork.toPod(pod, target));
      if (!(route.orElse(null) instanceof Route.Open open)) {
        end(
            0,
            route.isEmpty()
                ? "failed to find sandbox"
                : "dial tcp4 127.0.0.1:" + target + ": connect: connection refused");
      } else if (!options.has("method")) {
        ended(0);
      } else {
        var headers = new TreeMap<String, String>();
        options.tree("headers").forEach((name, value) -> headers.put(name, value.toString()));
        var call =
            new HttpCall(
                options.text("method"),
                options.text("target"),
                headers,
                ByteString.copyFrom(options.text("body"), StandardCharsets.ISO_8859_1));
        Optional<HttpReply> reply = ContainerServers.respond(open, call);
        reply.ifPresent(found ->
            printed(
                found.head()
                    + (call.method().equals("HEAD")
                        ? ""
                        : found.body().toString(StandardCharsets.ISO_8859_1)),
                false));
        end(
            0,
            reply.isPresent()
                ? ""
                : "the server of this image does not speak HTTP, and swarmsim simulates no other"
                    + " protocol");
      }
    }

    private void exec(EngineExecs execs) {
      var plan =
          new ExecPlan(
              options.texts("command"),
              List.of(),
              options.flag("tty"),
              options.flag("stdin"),
              true,
              true,
              "",
              false);
      var _ =
          execs
              .create(containerId, plan)
              .thenCompose(id ->
                  execs
                      .start(id, this)
                      .thenRun(() -> {
                        input =
                            text ->
                                text.ifPresentOrElse(
                                    typed -> execs.type(id, typed), () -> execs.endInput(id));
                        printed("", false);
                        early.forEach(this::type);
                      }))
              .exceptionally(failure -> {
                end(0, Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
                return null;
              });
    }

    private void sendLog(LogMark sent, boolean first) {
      Optional<Engine> docker = engine.get().filter(_ -> sessions.containsKey(key()));
      List<LogEntry> entries = docker.map(one -> one.logEntries(containerId)).orElse(List.of());
      var text = new StringBuilder();
      for (LogEntry entry : sent.newer(entries)) {
        long date = ProcessTimers.EPOCH_NANOS + entry.line().timeNanos();
        if (date >= options.number("sinceNanos")) {
          text.append(options.flag("timestamps") ? Instant.ofEpochSecond(0, date) + " " : "")
              .append(entry.text(false));
        }
      }
      if (first || !text.isEmpty()) {
        docker.flatMap(one -> one.gapOfLog(containerId)).ifPresent(this::lacked);
        printed(text.toString(), false);
      }
      if (options.flag("follow")
          && docker.stream()
              .flatMap(one -> one.containers().stream())
              .anyMatch(one -> one.id().equals(containerId) && one.state().alive())) {
        timers.after(POLL_NANOS, () -> sendLog(LogMark.after(entries), false));
      } else {
        if (options.flag("attached")) {
          // The log stands for an attachment, and a pod does not stop at a gap but assumes.
          host.containers()
              .standalone()
              .of(containerId)
              .flatMap(one -> one.lifecycle().assumption())
              .ifPresent(needed -> lacked(new Gap(needed + " is not simulated")));
        }
        ended(0);
      }
    }

    @Override
    public void printed(String text, boolean error) {
      process.run(() -> {
        if (sessions.containsKey(key())) {
          port.send(
              server,
              new KubeMessage.StreamOutput(
                  request.id(), error ? 2 : 1, text, gap.filter(found -> !found.stops())));
        }
      });
    }

    @Override
    public void notStarted(EngineException error, int exitCode) {
      end(exitCode, error.getMessage());
    }

    @Override
    public void lacked(Gap gap) {
      this.gap = gap.after(this.gap);
    }

    @Override
    public void ended(int exitCode) {
      end(exitCode, "");
    }

    private void end(int exitCode, String error) {
      process.run(() -> {
        if (sessions.remove(key()) != null) {
          port.send(server, new KubeMessage.StreamEnd(request.id(), exitCode, error, gap));
        }
      });
    }
  }
}
