package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.Optional;

/** Context of one running command: its daemon, clock, files, input and output. */
public final class CommandContext {
  private final Engine engine;
  private final Dockerd daemon;
  private final VirtualClock clock;
  private final UserFiles files;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder err = new StringBuilder();
  private final Optional<String> stdin;
  private boolean interrupted;
  private Runnable onInterrupt = () -> {};
  private boolean waitsForConvergence;
  private String watched = "";

  /**
   * @param files the files that the user has
   * @param stdin what the command finds on its standard input
   */
  public CommandContext(
      Engine engine, VirtualClock clock, UserFiles files, Optional<String> stdin) {
    this.stdin = stdin;
    this.engine = engine;
    this.daemon = new Dockerd(engine, clock);
    this.clock = clock;
    this.files = files;
  }

  public Engine engine() {
    return engine;
  }

  public Dockerd daemon() {
    return daemon;
  }

  /** The files that the user has. */
  public UserFiles files() {
    return files;
  }

  /** What stands on the standard input; empty if nothing does. */
  public Optional<String> stdin() {
    return stdin;
  }

  public VirtualClock clock() {
    return clock;
  }

  /** How long ago a moment was, in nanoseconds. */
  public long age(long momentNanos) {
    return clock.nowNanos() - momentNanos;
  }

  /** Prints a line. */
  public void print(String line) {
    out.append(line).append('\n');
  }

  /** Prints a text that brings its own newlines. */
  public void printText(String text) {
    out.append(text);
  }

  /** Prints a line on stderr. */
  public void complain(String line) {
    err.append(line).append('\n');
  }

  /** What is to be done when nobody waits for the command any more. */
  public void whenInterrupted(Runnable action) {
    onInterrupt = action;
  }

  /** Prints a text on stderr that brings its own newlines. */
  public void complainText(String text) {
    err.append(text);
  }

  /** Nobody waits for the command any more. */
  public void interrupt() {
    interrupted = true;
    onInterrupt.run();
  }

  /** The command has done its work and only watches what becomes of it. */
  public void watchConvergence(String service) {
    waitsForConvergence = true;
    watched = service;
  }

  /** The service whose convergence is watched, as the user named it. */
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
}
