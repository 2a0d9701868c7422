package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;
import java.util.stream.Collectors;

/** Something that a fault has done. Software adds kinds for its own faults. */
public interface FaultEffect {
  /** Returns a phrase for users. */
  String describe();

  /** Describes several effects; empty for none. */
  static String describe(List<FaultEffect> effects) {
    return effects.stream().map(FaultEffect::describe).collect(Collectors.joining(", "));
  }

  /** Formats a number with its noun: {@code 1 link}, {@code 2 links}. */
  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** A machine lost power, and with it unsynced writes and running containers. */
  record PowerLost(String machine, long writes, int containers) implements FaultEffect {
    @Override
    public String describe() {
      return "%s lost power, %s and %s"
          .formatted(machine, count(writes, "write"), count(containers, "container"));
    }
  }

  /** A process was killed. */
  record Killed(String machine, String program) implements FaultEffect {
    @Override
    public String describe() {
      return "the %s on %s killed".formatted(program, machine);
    }
  }

  /** Programs stopped in an orderly way; the list is empty if the whole machine did. */
  record ShutDown(String machine, List<String> programs) implements FaultEffect {
    @Override
    public String describe() {
      return subject() + " shut down";
    }

    /** Names what stops. */
    public String subject() {
      return programs.isEmpty()
          ? machine
          : "the %s on %s".formatted(String.join(" and the ", programs), machine);
    }
  }

  /** A machine was replaced, and its disk with it. */
  record Replaced(String machine, long lostBytes) implements FaultEffect {
    @Override
    public String describe() {
      return machine + " lost " + count(lostBytes, "byte");
    }
  }

  /** Operations waited for a paused process. */
  record Paused(String machine, long operations) implements FaultEffect {
    @Override
    public String describe() {
      return count(operations, "operation") + " waited for " + machine;
    }
  }

  /** Operations of a slow machine took longer. */
  record Slowed(String machine, long operations) implements FaultEffect {
    @Override
    public String describe() {
      return count(operations, "operation") + " took longer on " + machine;
    }
  }

  /** A machine got other resources. */
  record Resized(String machine, long nanoCpus, long memoryBytes) implements FaultEffect {
    @Override
    public String describe() {
      return "%s has %s processors and %s of memory"
          .formatted(machine, NodeFault.Shrink.decimal(nanoCpus), ByteSizes.format(memoryBytes));
    }
  }

  /** What happened to traffic. */
  enum Fate {
    STALLED("message", "held up"),
    DELAYED("message", "late"),
    LOST("message", "lost"),
    DUPLICATED("message", "duplicated"),
    REORDERED("message", "held back"),
    UNANSWERED("attempt", "to connect unanswered"),
    REJECTED("attempt", "to connect refused"),
    END_RESET("connection end", "reset"),
    RESET("connection", "reset");

    private final String noun;
    private final String rest;

    Fate(String noun, String rest) {
      this.noun = noun;
      this.rest = rest;
    }
  }

  /** Messages or connections on the links of a fault met the same fate. */
  record Traffic(Fate fate, long number) implements FaultEffect {
    @Override
    public String describe() {
      return count(number, fate.noun) + " " + fate.rest;
    }
  }

  /** A cut ran between containers, which changes names and routes without a lost message. */
  record ContainersCutOff() implements FaultEffect {
    @Override
    public String describe() {
      return "containers were cut off from other nodes";
    }
  }

  /** One bit of a file changed. */
  record BitFlipped(String machine, String path, int offset, int bit) implements FaultEffect {
    @Override
    public String describe() {
      return "bit %d of byte %d of %s on %s".formatted(bit, offset, path, machine);
    }
  }

  /** A write went to a wrong offset, as the disk reports it. */
  record Misdirected(String machine, String report) implements FaultEffect {
    @Override
    public String describe() {
      return report;
    }
  }

  /** Disk calls failed. */
  record CallsFailed(String machine, long calls) implements FaultEffect {
    @Override
    public String describe() {
      return count(calls, "call") + " failed on " + machine;
    }
  }

  /** Syncs waited for a stalled disk. */
  record SyncsStalled(String machine, long syncs) implements FaultEffect {
    @Override
    public String describe() {
      return count(syncs, "sync") + " waited on " + machine;
    }
  }

  /** Syncs of a slow disk took longer. */
  record SyncsSlowed(String machine, long syncs) implements FaultEffect {
    @Override
    public String describe() {
      return count(syncs, "sync") + " took longer on " + machine;
    }
  }

  /** A clock went ahead, or behind if the offset is negative. */
  record ClockOffset(String machine, long offsetNanos) implements FaultEffect {
    @Override
    public String describe() {
      return "the clock of %s went %s %s"
          .formatted(
              machine,
              Durations.withDays(Math.abs(offsetNanos)),
              offsetNanos > 0 ? "ahead" : "behind");
    }
  }

  /** Election timeouts expired early. */
  record TimeoutsExpired(int timeouts) implements FaultEffect {
    @Override
    public String describe() {
      return count(timeouts, "election timeout") + " expired";
    }
  }

  /** A machine has a new address. */
  record Readdressed(String machine, String ip) implements FaultEffect {
    @Override
    public String describe() {
      return "%s has the address %s".formatted(machine, ip);
    }
  }
}
