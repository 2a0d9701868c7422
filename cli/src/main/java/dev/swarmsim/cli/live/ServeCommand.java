package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.ServedWorld;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a swarm in real time behind the Docker Engine API. */
@picocli.CommandLine.Command(
    header = "Serves a Swarm or Kubernetes to a browser, docker and kubectl.",
    description = {
      "Each simulated node serves the Docker Engine API on its own port, and each control plane of"
          + " Kubernetes the Kubernetes API. Only this machine can connect unless you use --host"
          + " with --expose. Clients are not authenticated unless you use --tlsverify."
    },
    footer = {
      "  swarmsim serve  3 managers, 2 workers, from port 2375",
      "  swarmsim serve --managers 5 --workers 20  a larger swarm",
      "  swarmsim serve --orchestrator kubernetes  3 control planes, 2 workers",
      "  swarmsim serve --static-pods  the same, as kubeadm installs it",
      "  swarmsim serve --control-planes 1  a smaller Kubernetes",
      "  swarmsim serve k8s-drain --kubeconfig sim.config  a scenario's cluster",
      "  swarmsim serve --nodes 3  3 Engines, for docker swarm init",
      "  swarmsim serve --seats 30  a class: a cluster for each student",
      "  swarmsim serve --seats 30 --store class  a class that survives a restart",
      "  swarmsim serve --lesson quorum-loss  with a lesson in the page",
      "  swarmsim serve --speed 10  ten times faster than real time",
      "  swarmsim serve --sockets /tmp/swarm  also on /tmp/swarm/m1.sock, ...",
      "  swarmsim serve --publish  the routing mesh at 127.0.1.1:PORT",
      "  swarmsim serve leader-crash --steps",
      "  swarmsim serve --tlsverify --tlscacert ca.pem --tlscert cert.pem --tlskey key.pem",
      "",
      "While it runs, in another shell:",
      "  docker -H tcp://127.0.0.1:2375 service create --name web --replicas 3 nginx",
      "  kubectl --kubeconfig sim.config create deployment web --image nginx",
      "  swarmsim kubectl get pods  needs no kubectl",
      "  swarmsim fault crash w1",
      "  swarmsim live pause",
      "",
      "Afterwards, with the recording:",
      "  swarmsim replay DIR  replay the session offline",
      "  swarmsim serve --resume DIR  continue where it ended",
      "  swarmsim serve --resume DIR --at 5m  continue from an earlier time"
    })
public final class ServeCommand extends CliCommand {
  private static final long POLL_MILLIS = 100;
  private static final long SHUTDOWN_SECONDS = 10;

  @Mixin private WorldOptions fresh;

  @Mixin private ListenerOptions listeners;

  @Mixin private SessionOptions recording;
  @Mixin private KubeOptions kube;

  @Option(
      names = "--stop-on-breach",
      description = "Exit with code 1 when a check breaks (default: report it and continue).")
  private boolean stopOnBreach;

  @Option(
      names = "--seats",
      paramLabel = "N",
      description =
          "Serve a class: up to N students each get a cluster of their own in a browser. They join"
              + " at --host and --port with a code; the teacher's page is at --control-port.")
  private Optional<Integer> seats = Optional.empty();

  @Option(
      names = "--store",
      paramLabel = "DIR",
      description =
          "With --seats: store the class in DIR, and continue the class that is stored there"
              + " (default: nothing is stored).")
  private Optional<Path> store = Optional.empty();

  @Spec private CommandSpec arguments;

  private final Simulator simulator;
  private final CliContext context;

  public ServeCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException, ScenarioException {
    if (seats.isPresent()) {
      ClassroomRunner.check(seats.get(), arguments.commandLine().getParseResult());
      return new ClassroomRunner(simulator.reader(), context, this::print, this::printError)
          .serve(seats.get(), fresh, listeners.classPlan(command()), store);
    }
    if (store.isPresent()) {
      throw error(
          "--store needs --seats; to keep a single cluster, use --record DIR and --resume DIR");
    }
    ListenOptions plan = listeners.plan(command(), this::printError);
    Optional<Session> resumed = recording.resumed(simulator.reader());
    if (resumed.isPresent() && fresh.areGiven()) {
      throw error(
          "--resume uses the recorded cluster and speed; omit the options that describe a new one");
    }
    Session session = resumed.isPresent() ? resumed.get() : fresh.begin(simulator.reader());
    kube.check(session.header());
    if (plan.publishes()) {
      session.scenario().orchestrator().require(Capability.PUBLISHED_PORTS, "--publish");
    }
    Instant begins = VirtualClock.EPOCH.plusNanos(session.header().beginsNanos());
    long begunNanos = System.nanoTime() - Duration.between(begins, Instant.now()).toNanos();
    var recorder = SessionRecording.begin(recording.directory(), session.header());
    try {
      var notes = new ArrayList<String>();
      SessionWorld world =
          session.replay(
              recorder.watching(RunOptions.DEFAULT),
              recorder.journal(),
              simulator.reader(),
              context.interrupted(),
              notes::add);
      fresh.lesson(simulator.reader()).ifPresent(lesson -> LessonSessions.begin(world, lesson));
      long sinceNanos = resumed.isPresent() ? System.nanoTime() : begunNanos;
      return serve(world, session, sinceNanos, plan, recorder, notes);
    } finally {
      kube.cleanUp();
      recorder.close(context.command()).forEach(this::print);
    }
  }

  private int serve(
      SessionWorld world,
      Session session,
      long sinceNanos,
      ListenOptions plan,
      SessionRecording recorder,
      List<String> notes)
      throws InterruptedException {
    ClusterLayout cluster = session.scenario().cluster();
    try (LiveWorld live = world.live();
        EngineServer server = EngineServer.open(world, world.cluster().names(), plan)) {
      List<String> access =
          live.orchestrator().has(Capability.KUBERNETES_API)
              ? kube.serve(server, world, cluster, plan)
              : List.of();
      if (stopOnBreach) {
        live.stopAtViolation();
      }
      Optional<Path> replaced = recorder.settle(!notes.isEmpty());
      ServedWorld.start(world, fresh.isLockstep(), sinceNanos);
      if (access.isEmpty()) {
        printAddresses(cluster, server);
      } else {
        print("page:    http://%s/".formatted(text(server.control())));
        print("");
        access.forEach(this::print);
        printFaults(cluster, server);
      }
      print("metrics: http://%s/metrics".formatted(text(server.control())));
      recorder.place().ifPresent(place -> print("record:  " + place));
      session.reached().ifPresent(reached -> print("resumed: " + reached));
      recording.otherBranches().ifPresent(this::printError);
      notes.forEach(this::printError);
      replaced.ifPresent(old -> printError("the earlier recording is kept: " + old));
      if (fresh.isLockstep()) {
        print("time passes only for requests, and with: %s live step 10s".formatted(command()));
      } else if (live.speed() == 0) {
        print(
            "the %s is paused; continue with: %s live resume"
                .formatted(live.orchestrator().words().cluster(), command()));
      }
      print("press Ctrl-C to stop");
      return untilInterrupted(world, recorder);
    } catch (IOException taken) {
      throw error(taken.getMessage() + "; choose another --port or --control-port");
    } catch (IllegalArgumentException unusable) {
      throw error(unusable.getMessage());
    }
  }

  private int untilInterrupted(SessionWorld world, SessionRecording recorder)
      throws InterruptedException {
    WorldStage stage = world.cluster();
    var warnings = new ServeWarnings(world.live(), stage.beganNanos(), recorder, this::printError);
    while (!context.interrupted().getAsBoolean()) {
      warnings.poll();
      Throwable failure = world.live().failure();
      if (failure instanceof BrokenInvariantException breach) {
        recorder.failed(stage, breach);
        printError(breach.getMessage());
        return ExitCode.CHECK_FAILED;
      }
      if (failure != null) {
        recorder.failed(stage, failure);
        throw new IllegalStateException("the simulated world failed", failure);
      }
      Thread.sleep(POLL_MILLIS);
    }
    try {
      ServedWorld.end(world).get(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException late) {
      printError("warning: cannot finish the recording: " + late.getMessage());
    }
    return ExitCode.INTERRUPTED;
  }

  private void printAddresses(ClusterLayout cluster, EngineServer server) {
    Map<String, InetSocketAddress> addresses = server.addresses();
    int width = cluster.names().stream().mapToInt(String::length).reduce(5, Math::max);
    print("page:    http://%s/".formatted(text(server.control())));
    print("");
    cluster.nodes().forEach(node -> print(line(node, width, server)));
    print("");
    print("export DOCKER_HOST=tcp://" + text(addresses.get(cluster.names().getFirst())));
    printFaults(cluster, server);
  }

  /** Returns the machines that are outside the cluster until they join. */
  static List<String> spares(ClusterLayout cluster) {
    return cluster.nodes().stream()
        .filter(node -> node.part() == NodePlan.Part.SPARE)
        .map(NodePlan::name)
        .toList();
  }

  private void printFaults(ClusterLayout cluster, EngineServer server) {
    var members = new ArrayList<>(cluster.names());
    members.removeAll(new HashSet<>(spares(cluster)));
    String example = (members.isEmpty() ? cluster.names() : members).getLast();
    print("faults:  %s fault crash %s".formatted(command(), example));
    if (server.control().getPort() != ListenerOptions.CONTROL_PORT) {
      print("         with --control %s".formatted(text(server.control())));
    }
  }

  private static String line(NodePlan node, int nameWidth, EngineServer server) {
    String part =
        switch (node.part()) {
          case MANAGER -> "manager";
          case WORKER -> "worker";
          case SPARE -> "no swarm";
        };
    String socket =
        Optional.ofNullable(server.sockets().get(node.name()))
            .map(path -> "  unix://" + path.toAbsolutePath())
            .orElse("");
    String published =
        server
            .publishedAt(node.name())
            .map(address -> "  published ports at " + address.getHostAddress())
            .orElse("");
    return ("%-" + nameWidth + "s %-8s tcp://%s%s%s")
        .formatted(node.name(), part, text(server.addresses().get(node.name())), socket, published);
  }

  static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }

  /** Returns the shell-quoted command that starts swarmsim. */
  private String command() {
    return DockerCommandLine.quote(context.command());
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
