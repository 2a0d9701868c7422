package dev.swarmsim.api;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the public members of a supported type whose Javadoc declares them internal. */
final class InternalMembers {
  static final String MARK = "Internal: not a supported API.";

  /** The declaration after a comment with the mark, up to its body or initializer. */
  private static final Pattern MARKED =
      Pattern.compile(Pattern.quote(MARK) + "(?:(?!\\*/).)*\\*/([^{;=]*)");

  private static final Pattern NAME = Pattern.compile("(\\w+)(\\(|$)");

  private InternalMembers() {}

  /**
   * Returns whether a marked declaration has the member's name and mentions all its types. A marked
   * nested type includes its members.
   *
   * @param source the file of the top-level type, as one line
   */
  static boolean in(String source, String type, Signature member) {
    Matcher name = NAME.matcher(member.text());
    String declared =
        !name.find() || name.group(1).equals("new") ? simpleName(type) : name.group(1);
    return MARKED
        .matcher(source)
        .results()
        .map(match -> match.group(1))
        .anyMatch(
            declaration -> {
              List<String> words = List.of(declaration.split("\\W+", -1));
              return declaration.matches(
                      ".*\\b(class|interface|record|enum) %s\\b.*".formatted(simpleName(type)))
                  || (words.contains(declared)
                      && SignatureReader.typesIn(member).stream()
                          .map(InternalMembers::simpleName)
                          .allMatch(words::contains));
            });
  }

  private static String simpleName(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}
