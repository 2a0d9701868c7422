package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.simulator.base.gap.NameTable;

/**
 * The commands and flags of kubectl 1.34 beyond the {@link KubectlTable}. They distinguish a
 * feature that is not simulated from a typo.
 */
final class RealKubectl {
  /** A pattern for the values of {@code --output}. */
  static final String FORMATS =
      "(?s)(json|k?yaml|name|wide|(go-)?template|templatefile|jsonpath|custom-columns)"
          + "(-file|-as-json)?(=.*)?";

  private static final NameTable COMMANDS = new NameTable(RealKubectl.class, "real-commands.txt");
  private static final NameTable FLAGS = new NameTable(RealKubectl.class, "real-flags.txt");

  private RealKubectl() {}

  /** Returns whether a group has a command; the empty name stands for kubectl itself. */
  static boolean hasCommand(String group, String word) {
    return COMMANDS.get(group.isEmpty() ? "kubectl" : group).contains(word);
  }

  /** Returns whether a command has a flag; {@code *} stands for any command. */
  static boolean hasFlag(String command, String flag) {
    return FLAGS.get(command).contains(flag) || FLAGS.get("any").contains(flag);
  }

  /** Returns the formats of a command, as its error lists them. */
  static String formatsOf(String command) {
    String all =
        "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,";
    return command.equals("get")
        ? "custom-columns,custom-columns-file," + all + "wide,yaml"
        : all + "yaml";
  }
}
