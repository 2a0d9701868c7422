package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.gap.NameTable;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The real commands and flags of etcd 3.6.5 and kubeadm 1.34 beyond the table of {@link
 * ToolCommand}, and the flags of crictl and journalctl. They distinguish a feature that is not
 * simulated from a typo.
 */
final class RealTools {
  private static final NameTable COMMANDS = new NameTable(RealTools.class, "real-commands.txt");
  private static final NameTable FLAGS = new NameTable(RealTools.class, "real-flags.txt");
  private static final NameTable NODE_FLAGS = new NameTable(RealTools.class, "node-flags.txt");

  private RealTools() {}

  /** Returns the name of the command that is not simulated, if the words begin with one. */
  static Optional<String> command(List<String> words) {
    for (int last = 1; last < words.size(); last++) {
      String above = String.join(" ", words.subList(0, last));
      if (COMMANDS.get(above).contains(words.get(last))) {
        return Optional.of(above + " " + words.get(last));
      }
    }
    return Optional.empty();
  }

  /** Returns whether the real counterpart of a simulated command has a flag. */
  static boolean hasFlag(ToolCommand command, String flag) {
    var flags = new ArrayList<>(FLAGS.get(command.name()));
    flags.addAll(FLAGS.get(command.nameWords().getFirst()));
    if (command.name().equals("etcd")) {
      flags.addAll(PlaneProgram.ETCD.flags());
    }
    return flags.contains(flag) || flags.contains(flag + "=");
  }

  /** Returns whether journalctl has an option. A long one may be abbreviated. */
  static boolean isOfJournalctl(String option) {
    return NODE_FLAGS.get("journalctl").stream().anyMatch(real -> real.startsWith(option));
  }

  /**
   * Returns the first flag that the real crictl or one of its commands does not have. As in Go's
   * package {@code flag}, one dash equals two, and the flags end at the first operand.
   */
  static Optional<String> inventedOfCrictl(String command, List<String> words) {
    List<String> real = NODE_FLAGS.get(command);
    for (int at = 0; at < words.size() && words.get(at).matches("--?\\w.*"); at++) {
      String word = words.get(at);
      String name = word.replaceAll("^--?|=.*", "");
      boolean isCombined =
          !command.equals("crictl")
              && word.matches("-\\w+")
              && Stream.of(name.split(""))
                  .allMatch(letter -> real.contains(letter) || real.contains(letter + "="));
      if (real.contains(name + "=")) {
        at += word.contains("=") ? 0 : 1;
      } else if (!real.contains(name) && !isCombined) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a flag is known to take no value. */
  static boolean isSwitch(String flag) {
    return FLAGS.get("*").contains(flag);
  }
}
