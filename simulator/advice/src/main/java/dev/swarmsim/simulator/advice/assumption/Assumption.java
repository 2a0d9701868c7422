package dev.swarmsim.simulator.advice.assumption;

import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.base.text.Wildcards;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One statement of the user. */
public record Assumption(AssumptionForm form, List<String> arguments) {
  private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z]+");

  /** Returns whether a line is meant as an assumption, and not as a waiver. */
  public static boolean isOne(String line) {
    return plain(line).matches("(?is)(assume|tolerate)( .*)?");
  }

  private static String plain(String line) {
    return line.replaceAll("\\h+", " ").replaceFirst(" #.*", "").strip();
  }

  /**
   * Parses a line, which may end with a comment.
   *
   * @throws RehearsalException if it has none of the forms
   */
  public static Assumption parse(String line) {
    String text = plain(line);
    for (AssumptionForm form : AssumptionForm.values()) {
      Matcher found = form.pattern().matcher(text);
      if (found.matches()) {
        var assumption =
            new Assumption(
                form, IntStream.rangeClosed(1, found.groupCount()).mapToObj(found::group).toList());
        var _ = assumption.gapNanos();
        assumption.checkPaths();
        return assumption;
      }
    }
    List<String> forms = Stream.of(AssumptionForm.values()).map(AssumptionForm::template).toList();
    String start = text.toLowerCase(Locale.ROOT).replaceFirst("^(\\w+ \\w{1,3}).*", "$1");
    List<String> near = forms.stream().filter(form -> form.startsWith(start)).toList();
    throw new RehearsalException(
        "cannot read \"%s\"; write it as:\n  %s"
            .formatted(text, String.join("\n  ", near.isEmpty() ? forms : near)));
  }

  private void checkPaths() {
    for (String subject : subjects()) {
      if (form.namesDirectories() && !subject.matches("[^:]+:[/*].*")) {
        throw new RehearsalException(
            "\"%s\" names no directory; write the workload and the path in its container, as in db:/data or db:*"
                .formatted(subject));
      }
      if (form == AssumptionForm.SHARED_PATH && !subject.matches("[/*].*")) {
        throw new RehearsalException(
            "\"%s\" is no absolute path, such as /mnt/nfs".formatted(subject));
      }
    }
  }

  /** Returns what it is about; {@code *} matches any text. */
  public List<String> subjects() {
    return form.takesNames()
        ? List.of(arguments.getFirst().split(" ?, ?", -1))
        : List.of(form == AssumptionForm.GAP ? "*" : arguments.getFirst());
  }

  /** Returns whether one of its subjects matches a name, in any case. */
  public boolean names(String name) {
    return subjects().stream()
        .anyMatch(
            one -> Wildcards.match(one.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT)));
  }

  /** Returns the longest gap that it tolerates; 0 if it is about something else. */
  long gapNanos() {
    try {
      return form == AssumptionForm.GAP || form == AssumptionForm.GAP_IN
          ? Durations.parse(arguments.getLast())
          : 0;
    } catch (TextException invalid) {
      throw new RehearsalException(invalid.getMessage());
    }
  }

  /** Returns the line that states it. */
  public String line() {
    Iterator<String> next = arguments.iterator();
    return PLACEHOLDER
        .matcher(form.template())
        .replaceAll(_ -> Matcher.quoteReplacement(next.next()));
  }
}
