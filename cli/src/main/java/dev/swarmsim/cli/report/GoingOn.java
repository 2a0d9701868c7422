package dev.swarmsim.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follow-up commands to suggest after a run. All strings are already shell-quoted.
 *
 * @param program the command that starts swarmsim
 * @param file the scenario's file
 * @param seed the seed of the run
 * @param failed whether the run has a failure that shrink and cause can search for
 * @param kept the directory of the recording, if the run was saved
 */
public record GoingOn(
    String program, String file, String seed, boolean failed, Optional<String> kept) {

  /** Returns the command that repeats the run. */
  public String repeat() {
    return command("run", file, " --seed " + seed);
  }

  /** Returns the most useful next command as one line. */
  public String brief() {
    return failed ? "shrink with: " + command("shrink") : "view with:   " + look();
  }

  private String look() {
    return command("report") + " -o run.html";
  }

  /** Returns the commands for investigating a failure, one per line. */
  public List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add("repeat with: " + repeat());
    kept.ifPresent(folder -> lines.add("saved in:    " + folder));
    var ways = new ArrayList<Way>();
    kept.ifPresent(
        folder -> {
          ways.add(new Way(command("replay"), "verify that it reproduces exactly"));
          ways.add(new Way(command("step"), "step through it event by event"));
        });
    ways.add(new Way(look(), "write an HTML report"));
    if (failed) {
      ways.add(new Way(command("shrink"), "reduce it to a smaller scenario"));
      ways.add(new Way(command("cause"), "find when the failure became inevitable"));
    }
    int width = ways.stream().mapToInt(way -> way.command().length()).max().orElse(0);
    ways.forEach(
        way ->
            lines.add(
                "  "
                    + way.command()
                    + " ".repeat(width + 2 - way.command().length())
                    + way.what()));
    return lines;
  }

  private record Way(String command, String what) {}

  /** Returns a command for the recording if there is one, otherwise for the file and seed. */
  private String command(String name) {
    return kept.map(folder -> command(name, folder, ""))
        .orElseGet(() -> command(name, file, " --seed " + seed));
  }

  private String command(String name, String subject, String options) {
    return program + " " + name + " " + subject + options;
  }
}
