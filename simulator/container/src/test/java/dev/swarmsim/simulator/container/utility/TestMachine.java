package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.shell.ShellMachine;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A machine with the utilities and an empty home directory, without a cluster. */
final class TestMachine implements ShellMachine {
  /** The exit code and the output of a line. */
  record Ended(int status, String out, String err) {}

  final EventQueue queue = new EventQueue();
  final Map<String, MachineProgram> programs = new TreeMap<>(Utilities.ALL);
  private final FileLayer files = new FileLayer(Map.of("/root/", "", "/tmp/", ""));
  private final ShellState login = new ShellState(Map.of("HOME", "/root"), "/root");

  /** Runs a text to its end. */
  Ended run(String text) {
    return run(text, Long.MAX_VALUE / 2);
  }

  /** Runs a text, and presses Ctrl-C after some time. */
  Ended run(String text, long interruptNanos) {
    var out = new StringBuilder();
    var err = new StringBuilder();
    ShellLine line = ShellLine.start(this, text, (part, error) -> (error ? err : out).append(part));
    queue.after(interruptNanos, line::interrupt);
    while (!line.status().isDone()) {
      queue.step();
    }
    return new Ended(line.status().join(), out.toString(), err.toString());
  }

  @Override
  public String name() {
    return "m1";
  }

  @Override
  public long nowNanos() {
    return queue.nowNanos();
  }

  @Override
  public Runnable after(long delayNanos, Runnable action) {
    return queue.after(delayNanos, action)::cancel;
  }

  @Override
  public FileStore files() {
    return files;
  }

  @Override
  public ContainerNetwork network() {
    throw new IllegalArgumentException("this machine has no network");
  }

  @Override
  public Optional<MachineProgram> program(List<String> words) {
    return Optional.ofNullable(programs.get(words.getFirst()));
  }

  @Override
  public Set<String> programs() {
    return programs.keySet();
  }

  @Override
  public Optional<String> advice(List<String> words) {
    return Optional.empty();
  }

  @Override
  public Optional<String> obstacle(List<String> words) {
    return Optional.empty();
  }

  @Override
  public ShellState login() {
    return login;
  }

  @Override
  public Optional<ShellMachine> logOut() {
    return Optional.empty();
  }
}
