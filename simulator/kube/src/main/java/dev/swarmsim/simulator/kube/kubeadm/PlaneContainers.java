package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The containers in which one machine's kubelet runs the control plane. They outlive the kubelet.
 * Each runs its program in a process of the machine, and ends when that process is killed.
 */
public final class PlaneContainers {
  private static final int KILLED = 137;
  private static final int POWER_LOST = 255;
  private static final int START_FAILED = 128;

  /** The time in which a program reads its flags and files. */
  private static final long CHECK_NANOS = Times.SECOND / 4;

  /** After SIGTERM, etcd waits for the requests of its clients for its request timeout. */
  private static final long ETCD_STOP_NANOS = 7 * Times.SECOND;

  /** After SIGTERM, an API server waits for its open watches for its request timeout. */
  private static final long API_SERVER_STOP_NANOS = 60 * Times.SECOND;

  /** The Kubernetes node on which the containers run. */
  public interface Machine {
    boolean isControlPlane();

    /** Returns whether it has run since the cluster began, without a loss of power. */
    boolean isNew();

    /** Runs the program of a process. Call it on that process. */
    void launch(SimProcess process);

    Optional<ApiServerProcess> apiServer();

    /** Called when a container has started or ended. */
    void containersChanged();
  }

  private final KubeadmFiles files;
  private final Infrastructure infrastructure;
  private final EtcdGroups etcd;
  private final Machine machine;
  private final PlaneHealth health;
  private final List<PlaneContainer> containers = new ArrayList<>();
  private final Set<PlaneProgram> hasRun = EnumSet.noneOf(PlaneProgram.class);
  private final Set<String> noted = new TreeSet<>();
  private Consumer<String> onExit = _ -> {};

  public PlaneContainers(KubeadmFiles files, EtcdGroups etcd, Machine machine) {
    this.files = files;
    this.infrastructure = files.infrastructure();
    this.etcd = etcd;
    this.machine = machine;
    this.health = new PlaneHealth(this, files, etcd, machine);
  }

  public PlaneHealth health() {
    return health;
  }

  /** Returns the containers that have not been removed, oldest first. */
  public List<PlaneContainer> all() {
    return List.copyOf(containers);
  }

  public Optional<PlaneContainer> find(String id) {
    return containers.stream().filter(one -> one.id().equals(id)).findFirst();
  }

  /** Returns the newest container of a program. */
  public Optional<PlaneContainer> newest(PlaneProgram program) {
    return containers.reversed().stream().filter(one -> one.program() == program).findFirst();
  }

  /** Returns the container in which a program has its process. */
  public Optional<PlaneContainer> running(PlaneProgram program) {
    return containers.stream()
        .filter(one -> one.program() == program && one.process().isPresent())
        .findFirst();
  }

  /** Returns whether a program has ever been started. */
  public boolean hasRun(PlaneProgram program) {
    return hasRun.contains(program);
  }

  /** Returns whether a container of a pod runs. */
  public boolean runs(String podUid) {
    return containers.stream().anyMatch(one -> one.runs() && one.pod().uid().equals(podUid));
  }

  /** Sets the listener that receives a pod's uid when its container has ended. */
  public void onExit(Consumer<String> listener) {
    onExit = listener;
  }

  /** Returns the error of pulling a control plane image; an empty string if the pull succeeds. */
  public static String pullError(String image) {
    return PlaneProgram.inImage(image).filter(program -> program.isReleased(image)).isPresent()
        ? ""
        : "rpc error: code = NotFound desc = failed to pull and unpack image \"%1$s\": failed to resolve reference \"%1$s\": %1$s: not found"
            .formatted(image);
  }

  // ---- Starting

  /** Creates and starts a container; returns the error if it cannot be created. */
  public String start(PodRuntime.Launch spec) {
    PlaneProgram program = PlaneProgram.inImage(spec.container().text("image")).orElseThrow();
    if (!machine.isControlPlane()) {
      return "swarmsim runs %s only on a control plane; use kubeadm join --control-plane"
          .formatted(program.command());
    }
    Optional<String> unmounted = mount(spec.pod());
    if (unmounted.isPresent()) {
      return unmounted.get();
    }
    boolean founds =
        hasRun.add(program)
            && infrastructure.machine(files.machine()).plan().part() == NodePlan.Part.MANAGER
            && machine.isNew();
    var container = new PlaneContainer(files, program, spec, founds);
    containers.add(container);
    String command = container.launch().words().getFirst();
    if (!command.matches("(/usr/local/bin/)?" + program.command())) {
      container.ended(
          START_FAILED,
          "StartError",
          "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: \"%s\": executable file not found in $PATH: unknown"
              .formatted(command));
    } else {
      run(container);
    }
    changed();
    return "";
  }

  /** Creates the missing paths of a pod's volumes, as far as their types ask for that. */
  private Optional<String> mount(Tree pod) {
    for (Tree volume : pod.trees("spec.volumes")) {
      String path = volume.text("hostPath.path").replaceFirst("(?<=.)/+$", "");
      String type = volume.text("hostPath.type");
      if (type.isEmpty() || files.host().store().has(path)) {
        continue;
      } else if (!type.endsWith("OrCreate")) {
        return Optional.of(
            "hostPath type check failed: %s is not a %s"
                .formatted(path, type.toLowerCase(Locale.ROOT)));
      }
      files.write(type.startsWith("File") ? path : path + "/", "");
    }
    return Optional.empty();
  }

  private void run(PlaneContainer container) {
    PlaneProgram program = container.program();
    try {
      container.launch().check();
      if (infrastructure.machine(files.machine()).process(program.command()).isPresent()) {
        throw new PlaneLaunch.Rejected(
            "listen tcp 0.0.0.0:%d: bind: address already in use".formatted(program.healthPort()),
            false);
      }
    } catch (PlaneLaunch.Rejected rejected) {
      infrastructure.queue().after(CHECK_NANOS, () -> reject(container, rejected));
      return;
    }
    for (String note : container.launch().notes()) {
      container.log().print("swarmsim: " + note);
      if (noted.size() < 100 && noted.add(note)) {
        infrastructure.addFinding("on %s, %s".formatted(files.machine(), note));
      }
    }
    if (program == PlaneProgram.ETCD) {
      etcd.pod(files.machine()).use(container.launch().etcdFlags());
      container
          .log()
          .json(
              "info",
              "starting an etcd server",
              "etcd-version",
              "3.6.5",
              "name",
              container.launch().etcdFlags().text("name"));
    } else {
      container.log().klog('I', "server.go:150", "Version: " + ApiEndpoint.VERSION);
    }
    infrastructure.start(files.machine(), program.command(), NodeSoftware.Start.AFTER_KILL);
    SimProcess process =
        infrastructure.machine(files.machine()).process(program.command()).orElseThrow();
    container.process(Optional.of(process));
    if (container.isFounding()) {
      process.run(() -> machine.launch(process));
      return;
    }
    infrastructure.log("the kubelet on %s starts %s".formatted(files.machine(), program.command()));
    process.after(
        program.startNanos(),
        () -> {
          if (program == PlaneProgram.API_SERVER) {
            new ApiServerStart(this, container, health, machine, process).begin();
          } else {
            machine.launch(process);
            changed();
          }
        });
  }

  private void reject(PlaneContainer container, PlaneLaunch.Rejected rejected) {
    boolean ofEtcd = container.program() == PlaneProgram.ETCD;
    if (!container.runs()) {
      return;
    } else if (rejected.isUsage) {
      container.log().print((ofEtcd ? "" : "Error: ") + rejected.getMessage());
    } else if (ofEtcd) {
      container.log().json("fatal", "failed to start etcd", "error", rejected.getMessage());
    } else {
      container
          .log()
          .klog('E', "run.go:72", "\"command failed\" err=" + TreeJson.of(rejected.getMessage()));
    }
    exit(container, rejected.isUsage && ofEtcd ? 2 : 1, rejected.getMessage());
  }

  // ---- Ending

  /** Ends the container of etcd because of a fatal error. */
  public void etcdExits(String error) {
    running(PlaneProgram.ETCD)
        .ifPresent(container -> {
          container.log().json(error.startsWith("panic") ? "panic" : "fatal", error);
          end(container, error.startsWith("panic") ? 2 : 1, error);
        });
  }

  /** Ends the container of a scheduler or controller manager that has lost its lease. */
  public void leaseLost(PlaneProgram program) {
    running(program)
        .ifPresent(container -> {
          container.log().klog('E', "server.go:319", "\"Leaderelection lost\"");
          end(container, 1, "it could not renew its lease");
        });
  }

  /** Ends a container whose program has failed. The same error is logged only once for a pod. */
  void exit(PlaneContainer container, int code, String error) {
    boolean repeats =
        containers.stream()
            .anyMatch(
                one -> one.pod().uid().equals(container.pod().uid()) && one.error().equals(error));
    if (!repeats) {
      infrastructure.log(
          "%s on %s exits: %s".formatted(container.program().command(), files.machine(), error));
    }
    end(container, code, error);
  }

  /** Sends SIGTERM, and SIGKILL after a grace period. The program stops serving at SIGTERM. */
  public void stop(PlaneContainer container, long graceNanos) {
    if (!container.runs()) {
      return;
    }
    long nanos =
        switch (container.program()) {
          case ETCD -> ETCD_STOP_NANOS;
          case API_SERVER -> machine.apiServer().isPresent() ? API_SERVER_STOP_NANOS : 0;
          case CONTROLLER_MANAGER, SCHEDULER -> 0;
        };
    boolean paused = container.process().filter(SimProcess::paused).isPresent();
    if (!container.isStopping() && container.process().isPresent()) {
      infrastructure.log(
          "the kubelet on %s stops %s".formatted(files.machine(), container.program().command()));
    }
    container.stopping();
    killProcess(container);
    boolean killed = paused || nanos > graceNanos;
    infrastructure
        .queue()
        .after(killed ? graceNanos : nanos, () -> end(container, killed ? KILLED : 0, ""));
    changed();
  }

  /** Kills a container, and removes it with its log. */
  public void remove(PlaneContainer container) {
    end(container, KILLED, "");
    containers.remove(container);
    container.removeLog();
  }

  /**
   * Called when a process of the machine ends. Acts only on a kill from outside, since this class
   * detaches a process from its container before killing it.
   */
  public void processEnded(SimProcess process) {
    for (PlaneContainer container : containers) {
      if (container.process().equals(Optional.of(process))) {
        container.process(Optional.empty());
        container.ended(KILLED, "Error", "");
        machine.containersChanged();
        onExit.accept(container.pod().uid());
      }
    }
  }

  /** Ends all containers without notifying the kubelet, which has ended too. */
  public void powerOff() {
    long nowNanos = infrastructure.nowNanos();
    for (PlaneContainer container : containers) {
      if (container.runs() || container.hasEndedAt(nowNanos)) {
        container.ended(POWER_LOST, "Unknown", "");
      }
    }
  }

  /** Removes all containers. Their processes have already ended. */
  public void clear() {
    all().forEach(this::remove);
  }

  private void killProcess(PlaneContainer container) {
    Optional<SimProcess> process = container.process();
    container.process(Optional.empty());
    process.ifPresent(own -> infrastructure.kill(files.machine(), own));
  }

  private void end(PlaneContainer container, int code, String error) {
    if (container.runs()) {
      killProcess(container);
      container.ended(code, code == 0 ? "Completed" : "Error", error);
      onExit.accept(container.pod().uid());
      changed();
    }
  }

  void changed() {
    machine.containersChanged();
    infrastructure.changed();
  }
}
