package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.ShellPlace;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ExecPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A running container as a line of the terminal sees it from within. The line reads and changes its
 * files directly, and uses its network.
 */
public final class EnteredContainer implements FileStore {
  /** A start time after every change of the container, so that the line sees all of them. */
  private static final long ALWAYS_LATER = Long.MAX_VALUE - 1;

  private final Processes processes;
  private final ContainerHost host;
  private final ExecPlan plan;
  private final String directory;
  private final long startedNanos;
  private FileLayer files = new FileLayer(Map.of());
  private long readNanos = -1;

  EnteredContainer(Processes processes, ContainerHost host, ExecPlan plan, String directory) {
    this.processes = processes;
    this.host = host;
    this.plan = plan;
    this.directory = directory;
    this.startedNanos = processes.container().startedAtNanos();
  }

  /** Returns whether the container still runs, and has not been restarted. */
  public boolean isAlive() {
    Container now = processes.container();
    return now.state().alive() && now.startedAtNanos() == startedNanos;
  }

  public boolean isPaused() {
    return !processes.running();
  }

  /** Returns its name, variables, user and image, for a line that starts now. */
  public ShellPlace place() {
    readNanos = -1;
    var system = new ContainerSystem(processes, ALWAYS_LATER, false);
    return new ShellPlace(
        ProcessContexts.ofExec(
            processes.configured(),
            plan,
            directory,
            Map.of(),
            host.nowNanos(),
            List.of(),
            StandardInput.NONE,
            ProcessContexts.FIRST_CHILD_PID,
            system),
        ProgramRules.ofExec(ProgramRule.Role.USER, processes, Map.of()),
        plan.command().getFirst().endsWith("bash"));
  }

  public ContainerNetwork network() {
    return host.network().inside(processes.container(), processes.hostsFile());
  }

  /** Ends the shell that is the main process. */
  public void exitMain(int code) {
    if (isAlive()) {
      processes.send(StandardInput.lines(host.nowNanos(), List.of("exit " + code)));
    }
  }

  /**
   * Returns the files, read once for each line and instant. Other processes change them only while
   * time passes, or in another line.
   */
  private FileLayer files() {
    if (readNanos != host.nowNanos()) {
      readNanos = host.nowNanos();
      files = new FileLayer(processes.files());
    }
    return files;
  }

  @Override
  public void apply(FileChange change) {
    files().apply(change);
    processes.filesChanged(List.of(change));
  }

  @Override
  public void mark(String path, Gap gap) {
    processes.undone().markFile(path, gap);
  }

  @Override
  public Optional<String> text(String path) {
    return files().text(path);
  }

  @Override
  public boolean isFile(String path) {
    return files().isFile(path);
  }

  @Override
  public boolean has(String root) {
    return files().has(root);
  }

  @Override
  public List<String> paths(String root) {
    return files().paths(root);
  }

  @Override
  public SortedMap<String, String> snapshot(String root) {
    return files().snapshot(root);
  }
}
