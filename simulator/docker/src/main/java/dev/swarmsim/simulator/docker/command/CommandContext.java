package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.simulator.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.Optional;

/** Context of one running command: its daemon, clock, files, input and output. */
public final class CommandContext {
  private final Engine engine;
  private final Dockerd daemon;
  private final VirtualClock clock;
  private final UserFiles files;
  private final UserEnvironment environment;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder err = new StringBuilder();
  private final Optional<String> stdin;
  private final TieBreak tieBreak;
  private boolean interrupted;
  private Runnable onInterrupt = () -> {};
  private boolean waitsForConvergence;
  private String watched = "";

  /**
   * @param files the files that the user has
   * @param stdin what the command finds on its standard input
   */
  public CommandContext(
      Engine engine,
      VirtualClock clock,
      UserFiles files,
      UserEnvironment environment,
      Optional<String> stdin,
      TieBreak tieBreak) {
    this.tieBreak = tieBreak;
    this.environment = environment;
    this.stdin = stdin;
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
    return stdin;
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
    out.append(line).append('\n');
  }

  /** Prints text without adding a newline. */
  public void printText(String text) {
    out.append(text);
  }

  /** Prints a line on stderr. */
  public void printError(String line) {
    err.append(line).append('\n');
  }

  /** Registers a callback for an interrupt. */
  public void whenInterrupted(Runnable action) {
    onInterrupt = action;
  }

  /** Prints text on stderr without adding a newline. */
  public void printErrorText(String text) {
    err.append(text);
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

  public String stdout() {
    return out.toString();
  }

  public String stderr() {
    return err.toString();
  }

  /** Returns the user's credentials for a registry; anonymous without a login. */
  public RegistryLogin login(RegistryAddress server) {
    return files.logins().getOrDefault(server.authority(), RegistryLogin.NONE);
  }

  /** Returns the user's credentials for the registry of an image. */
  public RegistryLogin login(String image) {
    return login(RegistryAddress.of(ImageName.of(image)));
  }
}
