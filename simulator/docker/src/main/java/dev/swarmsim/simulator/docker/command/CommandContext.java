package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Context of one running command: its daemon, clock, files, input and output. */
public final class CommandContext {
  private final Engine engine;
  private final Dockerd daemon;
  private final VirtualClock clock;
  private final UserFiles files;
  private final UserEnvironment environment;
  private final CommandStreams streams;
  private final TieBreak tieBreak;
  private boolean interrupted;
  private Runnable onInterrupt = () -> {};
  private boolean waitsForConvergence;
  private String watched = "";

  public CommandContext(
      Engine engine,
      VirtualClock clock,
      UserFiles files,
      UserEnvironment environment,
      CommandStreams streams,
      TieBreak tieBreak) {
    this.tieBreak = tieBreak;
    this.environment = environment;
    this.streams = streams;
    this.engine = engine;
    this.daemon = new Dockerd(engine, clock);
    this.clock = clock;
    this.files = files;
  }

  public Engine engine() {
    return engine;
  }

  public UserEnvironment environment() {
    return environment;
  }

  /** Returns the order to use where docker's is random. */
  public TieBreak tieBreak() {
    return tieBreak;
  }

  public Dockerd daemon() {
    return daemon;
  }

  /** Returns the user's files. */
  public UserFiles files() {
    return files;
  }

  /** Returns the standard input; empty if there is none. */
  public Optional<String> stdin() {
    return streams.input();
  }

  /** Returns the answer to a question, which must come from standard input. */
  public String answer() {
    if (streams.readsTerminal()) {
      throw DockerException.lacking(
          1,
          "\n"
              + "swarmsim: a command cannot read from the terminal; give it the answer through a"
              + " pipe, as in: echo ANSWER | docker ...");
    }
    return stdin().orElse("").strip();
  }

  /** Rejects a command for a container that would wait for input from the terminal. */
  public void rejectInteractive(List<String> command) {
    if (streams.readsTerminal() && InteractiveCommands.includes(command)) {
      throw DockerException.lacking(
          1,
          "swarmsim: the terminal can type only into a shell, and only at the end of a line;"
              + " give it a command, as in: sh -c 'ls /'");
    }
  }

  public CommandStreams streams() {
    return streams;
  }

  public VirtualClock clock() {
    return clock;
  }

  /** Returns the nanoseconds elapsed since a time. */
  public long age(long timeNanos) {
    return clock.nowNanos() - timeNanos;
  }

  /** Prints a line. */
  public void print(String line) {
    streams.write(line + "\n", false);
  }

  /** Prints text without adding a newline. */
  public void printText(String text) {
    streams.write(text, false);
  }

  /** Prints a line on stderr. */
  public void printError(String line) {
    streams.write(line + "\n", true);
  }

  /** Registers a callback for an interrupt. */
  public void whenInterrupted(Runnable action) {
    onInterrupt = action;
  }

  /** Prints text on stderr without adding a newline. */
  public void printErrorText(String text) {
    streams.write(text, true);
  }

  /** Marks the command as interrupted and runs the callback. */
  public void interrupt() {
    interrupted = true;
    onInterrupt.run();
  }

  /** Records that the command has sent its changes and is only waiting for convergence. */
  public void watchConvergence(String service) {
    waitsForConvergence = true;
    watched = service;
  }

  /** Returns the service whose convergence is watched, as the user named it. */
  public String watched() {
    return watched;
  }

  public boolean waitsForConvergence() {
    return waitsForConvergence;
  }

  public boolean interrupted() {
    return interrupted;
  }

  /** Returns the user's credentials for a registry; anonymous without a login. */
  public RegistryLogin login(RegistryAddress server) {
    return files.logins().getOrDefault(server.authority(), RegistryLogin.NONE);
  }

  /** Returns the user's credentials for the registry of an image. */
  public RegistryLogin login(String image) {
    return login(RegistryAddress.of(ImageName.of(image)));
  }

  /** Reports that a list of containers has an exit code that comes from a gap. */
  public void listed(List<Container> containers) {
    containers.stream()
        .flatMap(one -> engine().gapOfExit(one.id()).stream())
        .findFirst()
        .ifPresent(gap -> streams().lacks(gap.with(Gap.Effect.OMITS)));
  }

  /** Reports that the real container may have more processes and files than a command has shown. */
  public void lookedInto(String reference) {
    engine()
        .gapOfLog(engine().lifecycle().find(reference).id())
        .ifPresent(gap -> streams().lacks(gap.with(Gap.Effect.OMITS)));
  }

  /** Returns the JSON of a container, and reports an exit code in it that comes from a gap. */
  public Map<String, Object> inspect(String reference) {
    var inspected = daemon().containers().inspect(reference);
    listed(List.of(engine().lifecycle().find(reference)));
    return inspected;
  }
}
