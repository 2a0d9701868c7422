package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ShellState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The shells that are open in the terminal of one machine. {@code exit} ends the newest. */
final class ShellLogins {
  static final String HOME = "/root";
  private static final int MAX_LOGINS = 8;

  /** A shell, and the machine on which the user had been before. */
  private record Login(
      ShellState state, Optional<String> from, Optional<ContainerShell.Opened> container) {}

  private final String machine;
  private final Deque<Login> logins = new ArrayDeque<>();

  ShellLogins(String machine) {
    this.machine = machine;
    logins.push(new Login(fresh(), Optional.empty(), Optional.empty()));
  }

  /** Returns the variables with which a shell begins. */
  Map<String, String> environment() {
    return Map.of(
        "HOME",
        HOME,
        "LANG",
        "C.UTF-8",
        "LOGNAME",
        "root",
        "USER",
        "root",
        "SHELL",
        "/bin/bash",
        "PATH",
        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  }

  ShellState fresh() {
    return fresh(Map.of(), HOME);
  }

  /** Returns the state of a new shell with further exported variables. */
  ShellState fresh(Map<String, String> variables, String directory) {
    var all = new TreeMap<>(environment());
    all.putAll(variables);
    var state = new ShellState(all, directory);
    state.set("HOSTNAME", machine);
    state.set("UID", "0");
    state.set("EUID", "0");
    return state;
  }

  ShellState current() {
    return logins.element().state();
  }

  /** Returns the container in which the newest shell is. */
  Optional<ContainerShell.Opened> container() {
    return logins.element().container();
  }

  /** Opens another shell. Above {@link #MAX_LOGINS}, the oldest shell is dropped. */
  void logIn(ShellState state, String from, Optional<ContainerShell.Opened> container) {
    logins.push(new Login(state, Optional.of(from), container));
    if (logins.size() > MAX_LOGINS) {
      logins.removeLast();
    }
  }

  /**
   * Ends the newest shell unless it is the only one, and returns the machine it was opened from.
   */
  Optional<String> logOut() {
    return logins.size() > 1 ? logins.pop().from() : Optional.empty();
  }
}
