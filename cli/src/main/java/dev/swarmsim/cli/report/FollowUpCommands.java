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
public record FollowUpCommands(
    String program, String file, String seed, boolean failed, Optional<String> kept) {

  /** Returns the command that repeats the run. */
  public String repeat() {
    return command("run", file, " --seed " + seed);
  }

  /** Returns the most useful next command as one line. */
  public String brief() {
    return failed ? "shrink with: " + command("shrink") : "view with:   " + reportCommand();
  }

  private String reportCommand() {
    return command("report") + " -o run.html";
  }

  /** Returns the commands for investigating a failure, one per line. */
  public List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add("repeat with: " + repeat());
    kept.ifPresent(directory -> lines.add("saved in:    " + directory));
    var suggestions = new ArrayList<Suggestion>();
    if (failed) {
      suggestions.add(new Suggestion(command("explain"), "see why it happened"));
    }
    kept.ifPresent(_ -> {
      suggestions.add(new Suggestion(command("replay"), "verify that it reproduces exactly"));
      suggestions.add(new Suggestion(command("step"), "step through it event by event"));
    });
    suggestions.add(new Suggestion(reportCommand(), "write an HTML report"));
    if (failed) {
      suggestions.add(new Suggestion(command("shrink"), "reduce it to a smaller scenario"));
      suggestions.add(new Suggestion(command("cause"), "find when the failure became inevitable"));
    }
    int width =
        suggestions.stream().mapToInt(suggestion -> suggestion.command().length()).max().orElse(0);
    suggestions.forEach(suggestion ->
        lines.add(
            "  "
                + suggestion.command()
                + " ".repeat(width + 2 - suggestion.command().length())
                + suggestion.what()));
    return lines;
  }

  private record Suggestion(String command, String what) {}

  /** Returns a command for the recording if there is one, otherwise for the file and seed. */
  private String command(String name) {
    return kept.map(directory -> command(name, directory, ""))
        .orElseGet(() -> command(name, file, " --seed " + seed));
  }

  private String command(String name, String subject, String options) {
    return program + " " + name + " " + subject + options;
  }
}
