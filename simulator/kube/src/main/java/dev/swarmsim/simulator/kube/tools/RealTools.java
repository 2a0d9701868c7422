package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.wording.NameTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What etcd 3.6.5 and kubeadm 1.34 have beyond the table of {@link ToolCommand}. It tells a gap
 * from a typo.
 */
final class RealTools {
  private static final NameTable COMMANDS = new NameTable(RealTools.class, "real-commands.txt");
  private static final NameTable FLAGS = new NameTable(RealTools.class, "real-flags.txt");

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

  /** Returns whether a simulated command has a flag in reality. */
  static boolean hasFlag(ToolCommand command, String flag) {
    var flags = new ArrayList<>(FLAGS.get(command.name()));
    flags.addAll(FLAGS.get(command.nameWords().getFirst()));
    if (command.name().equals("etcd")) {
      flags.addAll(PlaneProgram.ETCD.flags());
    }
    return flags.contains(flag) || flags.contains(flag + "=");
  }

  /** Returns whether a flag is known to take no value. */
  static boolean isSwitch(String flag) {
    return FLAGS.get("*").contains(flag);
  }
}
