package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.simulator.run.CheckResult;
import java.util.ArrayList;
import java.util.List;

/** Formats failures as workflow commands, which GitHub Actions shows at the scenario's line. */
public final class GitHubAnnotations {
  private GitHubAnnotations() {}

  /** Returns an annotation for each error in an invalid file and each check that failed a run. */
  public static List<String> of(List<Outcome> outcomes) {
    var lines = new ArrayList<String>();
    for (Outcome outcome : outcomes) {
      switch (outcome) {
        case Outcome.Ran ran -> lines.addAll(ofRun(ran));
        case Outcome.Invalid invalid ->
            invalid
                .problems()
                .forEach(
                    problem ->
                        lines.add(
                            error(
                                problem.file(),
                                problem.line(),
                                "invalid scenario",
                                problem.message())));
      }
    }
    return lines;
  }

  private static List<String> ofRun(Outcome.Ran ran) {
    if (ran.result().held()) {
      return List.of();
    }
    String repeat = "\n" + ran.followUp().lines().getFirst();
    CheckResult.Outcome worst =
        ran.count(CheckResult.Outcome.BROKEN) > 0
            ? CheckResult.Outcome.BROKEN
            : CheckResult.Outcome.UNDECIDED;
    if (ran.count(worst) == 0) {
      return List.of(
          error(
              ran.file(), 1, "verdict", "the run did not end with the expected verdict" + repeat));
    }
    return ran.result().checks().stream()
        .filter(check -> check.outcome() == worst)
        .map(
            check ->
                error(
                    ran.file(),
                    check.line(),
                    check.name(),
                    String.join("\n", ran.details(check)) + repeat))
        .toList();
  }

  static String error(String file, int line, String title, String message) {
    return command("error", file, line, title, message);
  }

  static String command(String level, String file, int line, String title, String message) {
    return "::%s file=%s,line=%s,title=%s::%s"
        .formatted(level, property(file), Math.max(line, 1), property(title), data(message));
  }

  private static String data(String text) {
    return InertText.of(text).replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  private static String property(String text) {
    return data(text).replace(":", "%3A").replace(",", "%2C");
  }
}
