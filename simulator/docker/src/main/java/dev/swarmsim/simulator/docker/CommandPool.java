package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Pool of picocli's parsers with their command objects. It is shared by all worlds of the process.
 * Building a parser takes many times longer than parsing a line with it. Instances are
 * interchangeable, so a command with state besides its flags must reset it in {@code run}.
 */
final class CommandPool {
  private static final int KEPT = 16;
  private static final Map<String, Queue<CommandLine>> IDLE = new ConcurrentHashMap<>();

  private CommandPool() {}

  /** Returns a command for exclusive use until it is released. */
  static CommandLine take(String name, Supplier<Subcommand> maker) {
    CommandLine idle = idle(name).poll();
    return idle == null ? new CommandLine(maker.get()) : idle;
  }

  /** Returns a finished or rejected command to the pool. */
  static void release(String name, CommandLine line) {
    Queue<CommandLine> idle = idle(name);
    if (idle.size() < KEPT) {
      idle.add(line);
    }
  }

  private static Queue<CommandLine> idle(String name) {
    return IDLE.computeIfAbsent(name, _ -> new ConcurrentLinkedQueue<>());
  }
}
