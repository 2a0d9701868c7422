package dev.swarmsim.simulator.run.steps;

/**
 * Removes repetitions from the text of a failed condition. Its check and its detail both quote the
 * condition, and stay as they are, because stored signatures are made of them.
 */
public final class FailureText {
  private FailureText() {}

  /** Returns a check's detail without the condition: {@code running(web) is 4}. */
  public static String observed(String check, String detail) {
    String quoted = check.substring(check.indexOf(": ") + 1).strip() + ": ";
    return detail.startsWith(quoted) ? detail.substring(quoted.length()) : detail;
  }

  /** Returns a check with its detail, or a signature, with the condition said once. */
  public static String once(String headline) {
    String[] parts = headline.split(": ", 4);
    if (parts.length < 4 || !parts[1].equals(parts[2])) {
      return headline;
    }
    boolean namedByValue = parts[3].startsWith(parts[1] + " is ");
    return parts[0] + ": " + (namedByValue ? "" : parts[1] + ": ") + parts[3];
  }
}
