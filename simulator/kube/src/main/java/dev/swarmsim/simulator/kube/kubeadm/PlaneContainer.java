package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.Optional;

/** One run of a program of the control plane, with its log. */
public final class PlaneContainer {
  /**
   * The age with which the containers of a new cluster begin: the initial delay of their probes.
   */
  private static final long FOUNDING_AGE_NANOS = 10 * Times.SECOND;

  /** The time in which a new cluster counts as forming. It elects its first leader sooner. */
  private static final long FORMING_NANOS = 2 * Times.SECOND;

  private final KubeadmFiles files;
  private final PodRuntime.Launch spec;
  private final String id;
  private final PlaneLaunch launch;
  private final ProgramLog log;
  private final long startedNanos;
  private final long formedNanos;
  private Optional<SimProcess> process = Optional.empty();
  private long finishedNanos;
  private long endedAtNanos = -1;
  private int exitCode;
  private String reason = "";
  private String startError = "";
  private String error = "";
  private boolean stopping;

  PlaneContainer(KubeadmFiles files, PlaneProgram program, PodRuntime.Launch spec, boolean founds) {
    this.files = files;
    this.spec = spec;
    this.id = hash(spec.pod().uid() + name() + files.infrastructure().nowNanos());
    this.launch = new PlaneLaunch(files, program, spec.pod(), spec.container(), root());
    this.log =
        new ProgramLog(files.infrastructure().network().clock(files.machine()), this::writeLog);
    this.startedNanos = log.dateNanos() - (founds ? FOUNDING_AGE_NANOS : 0);
    this.formedNanos = founds ? files.infrastructure().nowNanos() + FORMING_NANOS : 0;
  }

  /** Returns an id of 64 hexadecimal digits. */
  public static String hash(String text) {
    return FileContent.digest(text).replace("sha256:", "");
  }

  public String id() {
    return id;
  }

  public String name() {
    return spec.container().text("name");
  }

  public Tree pod() {
    return spec.pod();
  }

  public PlaneProgram program() {
    return launch.program();
  }

  public PlaneLaunch launch() {
    return launch;
  }

  public ProgramLog log() {
    return log;
  }

  /**
   * Returns whether it belongs to a cluster that is just forming. Such a container starts without
   * delay and passes its probes, so that a scenario begins as it does without static pods.
   */
  public boolean isFounding() {
    return files.infrastructure().nowNanos() < formedNanos;
  }

  public boolean runs() {
    return finishedNanos == 0;
  }

  /** Returns the error with which its program has exited; an empty string if there is none. */
  public String error() {
    return error;
  }

  /** Returns the command line of its program. */
  public String commandLine() {
    return String.join(" ", launch.words());
  }

  /** Returns its process. When the container is stopped, the process ends before the container. */
  Optional<SimProcess> process() {
    return process;
  }

  void process(Optional<SimProcess> current) {
    process = current;
  }

  /** Returns whether it has received SIGTERM. */
  public boolean isStopping() {
    return stopping;
  }

  void stopping() {
    stopping = true;
  }

  /** Returns the directory on the machine that holds the container's files outside volumes. */
  private String root() {
    return "/run/containers/" + id;
  }

  public PodRuntime.Instance instance() {
    String image = spec.container().text("image");
    return new PodRuntime.Instance(
        id,
        name(),
        spec.attempt(),
        image,
        "sha256:" + hash(image),
        startError.isEmpty() ? startedNanos : 0,
        finishedNanos,
        exitCode,
        reason,
        startError,
        true);
  }

  /** Records that the container has ended, and deletes its files outside volumes. */
  void ended(int code, String why, String lastError) {
    finishedNanos = log.dateNanos();
    endedAtNanos = files.infrastructure().nowNanos();
    exitCode = code;
    reason = why;
    error = lastError;
    startError = why.equals("StartError") ? lastError : "";
    files.host().removeAll(root());
  }

  /** Returns whether it ended at exactly this virtual time. */
  boolean hasEndedAt(long timeNanos) {
    return endedAtNanos == timeNanos;
  }

  private List<String> logFiles() {
    return List.of(
        "%s/%s/%d.log".formatted(logDirectory(pod()), name(), spec.attempt()),
        "/var/log/containers/%s_%s_%s-%s.log"
            .formatted(pod().name(), pod().namespace(), name(), id));
  }

  private static String logDirectory(Tree pod) {
    return "/var/log/pods/%s_%s_%s".formatted(pod.namespace(), pod.name(), pod.uid());
  }

  private void writeLog() {
    var text = new StringBuilder();
    for (ProgramLog.Line line : log.lines()) {
      text.append(Times.formatMicros(line.dateNanos()))
          .append(" stderr F ")
          .append(line.text())
          .append('\n');
    }
    logFiles().forEach(path -> files.write(path, text.toString()));
  }

  void removeLog() {
    logFiles().forEach(files.host()::removeAll);
  }
}
