package dev.swarmsim.cli.text;

/** Applies ANSI colours, or none. Colour only adds emphasis: the text must be clear without it. */
public enum Paint {
  /** Leaves text as it is. */
  PLAIN,
  /** Uses the sixteen colours that every terminal has. */
  COLOURED;

  /** A regular expression for the escape sequences that this class writes. */
  static final String SEQUENCE = "\\e\\[(?:[012]|1;31|3[236])m";

  /** Green, for success. */
  public String good(String text) {
    return in("32", text);
  }

  /** Bold red, for failures. */
  public String bad(String text) {
    return in("1;31", text);
  }

  /** Yellow, for faults and undecided checks. */
  public String warning(String text) {
    return in("33", text);
  }

  /** Cyan, for commands. */
  public String typed(String text) {
    return in("36", text);
  }

  /** Bold, for emphasis. */
  public String strong(String text) {
    return in("1", text);
  }

  /** Dim, for secondary details. */
  public String faint(String text) {
    return in("2", text);
  }

  private String in(String code, String text) {
    return this == PLAIN || text.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
  }
}
