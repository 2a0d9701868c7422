package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Regular expressions. */
final class RegexPatches {
  private RegexPatches() {}

  /** Methods of Java 8 and 11. */
  @Addition("java.util.regex.Pattern")
  static class PatternPredicates {
    native Matcher matcher(CharSequence text);

    public Predicate<String> asPredicate() {
      return text -> matcher(text).find();
    }

    public Predicate<String> asMatchPredicate() {
      return text -> matcher(text).matches();
    }
  }

  /** TeaVM lacks {@code \R} and {@code \h}, and splits at an empty match at the start. */
  @Patch("java.util.regex.Pattern")
  static class PatternSyntax {
    private String source;

    native Pattern originalCompileImpl(String regex, int flags);

    native Matcher matcher(CharSequence text);

    public String pattern() {
      return source;
    }

    Pattern compileImpl(String regex, int flags) {
      source = regex;
      return originalCompileImpl((flags & Pattern.LITERAL) == 0 ? expanded(regex) : regex, flags);
    }

    private static String expanded(String regex) {
      String spaces = "\\x20\\t\\xa0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000";
      var result = new StringBuilder();
      int depth = 0;
      for (int start = 0, end; start < regex.length(); start = end) {
        end =
            regex.startsWith("\\Q", start)
                ? (regex + "\\E").indexOf("\\E", start) + 2
                : start + (regex.charAt(start) == '\\' ? 2 : 1);
        String token = regex.substring(start, Math.min(end, regex.length()));
        switch (token) {
          case "[" -> depth++;
          case "]" -> depth = Math.max(0, depth - 1);
          case "\\R" -> token = "(?:\\r\\n|[\\n-\\r\\x85\\u2028\\u2029])";
          case "\\h" -> token = depth > 0 ? spaces : "[" + spaces + "]";
          default -> {}
        }
        result.append(token);
      }
      return result.toString();
    }

    public String[] split(CharSequence text, int limit) {
      var parts = new ArrayList<String>();
      Matcher separator = matcher(text);
      int start = 0;
      while (parts.size() + 1 != limit && separator.find()) {
        if (separator.end() > 0) {
          parts.add(text.subSequence(start, separator.start()).toString());
          start = separator.end();
        }
      }
      parts.add(text.subSequence(start, text.length()).toString());
      while (limit == 0 && start > 0 && !parts.isEmpty() && parts.getLast().isEmpty()) {
        parts.removeLast();
      }
      return parts.toArray(new String[0]);
    }
  }

  /** TeaVM's replacements fail on a group that has a name, two digits or no match. */
  @Patch("java.util.regex.Matcher")
  abstract static class GroupReferences implements MatchResult {
    String processReplacement(String template) {
      var text = new StringBuilder();
      int i = 0;
      while (i < template.length()) {
        char c = template.charAt(i++);
        if (c != '$' && c != '\\') {
          text.append(c);
        } else if (c == '\\' && i < template.length()) {
          text.append(template.charAt(i++));
        } else if (template.startsWith("{", i) && template.indexOf('}', i) > 0) {
          int end = template.indexOf('}', i);
          text.append(Objects.toString(group(template.substring(i + 1, end)), ""));
          i = end + 1;
        } else if (digit(template, i) >= 0) {
          int number = digit(template, i++);
          while (digit(template, i) >= 0 && number * 10 + digit(template, i) <= groupCount()) {
            number = number * 10 + digit(template, i++);
          }
          text.append(Objects.toString(group(number), ""));
        } else {
          throw new IllegalArgumentException("malformed replacement: " + template);
        }
      }
      return text.toString();
    }

    private static int digit(String text, int index) {
      return index < text.length() ? "0123456789".indexOf(text.charAt(index)) : -1;
    }
  }

  /** Methods of Java 9, on top of those for {@code StringBuffer}. */
  @Addition("java.util.regex.Matcher")
  @SuppressWarnings("JdkObsolete")
  static class MatcherAdditions {
    public Matcher appendReplacement(StringBuilder text, String replacement) {
      var part = new StringBuffer();
      self().appendReplacement(part, replacement);
      text.append(part.toString());
      return self();
    }

    public StringBuilder appendTail(StringBuilder text) {
      return text.append(self().appendTail(new StringBuffer()).toString());
    }

    public Stream<MatchResult> results() {
      return Stream.generate(this::self).takeWhile(Matcher::find).map(Matcher::toMatchResult);
    }

    public String replaceAll(Function<MatchResult, String> replacer) {
      var text = new StringBuffer();
      Matcher matcher = self().reset();
      while (matcher.find()) {
        matcher.appendReplacement(text, replacer.apply(matcher));
      }
      return matcher.appendTail(text).toString();
    }

    private Matcher self() {
      return (Matcher) (Object) this;
    }
  }

  /** TeaVM compiles a pattern for each {@code String.split}, even for a single character. */
  @Patch("java.util.regex.Pattern")
  static class CompiledPatterns {
    private static Map<String, Pattern> cache;

    public static Pattern compile(String regex) {
      if (cache == null || cache.size() > 2000) {
        cache = new HashMap<>();
      }
      return cache.computeIfAbsent(regex, absent -> Pattern.compile(absent, 0));
    }
  }

  /** In TeaVM, {@code \G} remembers the last match of an earlier region. */
  @Patch("java.util.regex.Matcher")
  static class FreshRegion {
    native Matcher reset();

    native Matcher originalRegion(int start, int end);

    public Matcher region(int start, int end) {
      reset();
      return originalRegion(start, end);
    }
  }
}
