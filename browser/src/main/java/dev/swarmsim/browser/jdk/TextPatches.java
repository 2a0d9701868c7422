package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.IllegalFormatConversionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Strings and format strings. */
final class TextPatches {
  private TextPatches() {}

  /** Methods of Java 11 and 12. */
  @Addition("java.lang.String")
  static class StringAdditions {
    public Object transform(Function<Object, Object> function) {
      return function.apply(this);
    }

    public Stream<String> lines() {
      String text = toString().replace("\r\n", "\n").replace('\r', '\n');
      var lines = new ArrayList<String>();
      for (int start = 0; start < text.length(); start += lines.getLast().length() + 1) {
        int end = text.indexOf('\n', start);
        lines.add(text.substring(start, end < 0 ? text.length() : end));
      }
      return lines.stream();
    }

    public String indent(int count) {
      var text = new StringBuilder();
      for (String line : lines().toList()) {
        int removed = Math.clamp(-count, 0, line.length() - line.stripLeading().length());
        text.repeat(' ', Math.max(0, count)).append(line.substring(removed)).append('\n');
      }
      return text.toString();
    }
  }

  /** A method of Java 11. */
  @Addition("java.lang.Character")
  static class CodePointText {
    public static String toString(int codePoint) {
      return new String(Character.toChars(codePoint));
    }
  }

  /** A method of Java 21. */
  @Addition("java.lang.StringBuilder")
  static class RepeatedAppend {
    native StringBuilder append(String text);

    public StringBuilder repeat(int codePoint, int count) {
      return append(Character.toString(codePoint).repeat(count));
    }
  }

  /**
   * TeaVM lacks {@code %n} and {@code %t}, and consumes an argument for {@code %%}. Its {@code %f}
   * rounds ties to even and drops the digits beyond the width, and its {@code %d} fails at the
   * smallest number.
   */
  @Patch("java.util.Formatter$FormatWriter")
  static class FormatConversions {
    Appendable out;
    String format;
    Object[] args;
    int index, flags, argumentIndex, width, precision;

    native void originalConfigureFormat();

    native void originalFormatValue(char conversion);

    native void formatGivenString(boolean upperCase, String text);

    void configureFormat() {
      if ("%n".indexOf(format.charAt(index - 1)) < 0) {
        originalConfigureFormat();
      }
    }

    void formatValue(char conversion) throws IOException {
      if (conversion == 'n') {
        out.append('\n');
      } else if (conversion == 't') {
        String pattern =
            switch (format.charAt(index++)) {
              case 'F' -> "yyyy-MM-dd";
              case 'T' -> "HH:mm:ss";
              case 'z' -> "xx";
              default ->
                  throw new UnsupportedOperationException(
                      format + " is not supported in a browser");
            };
        out.append(
            DateTimeFormatter.ofPattern(pattern).format((TemporalAccessor) args[argumentIndex]));
      } else {
        originalFormatValue(conversion);
      }
    }

    void formatDecimalInt(char conversion, boolean upperCase) {
      Object value = args[argumentIndex];
      if (!(value instanceof Number) || value instanceof Double || value instanceof Float) {
        throw new IllegalFormatConversionException(conversion, value.getClass());
      }
      writeNumber(value.toString().startsWith("-"), value.toString().replace("-", ""));
    }

    void formatFloat(char conversion, boolean upperCase) {
      Object value = args[argumentIndex];
      if (!(value instanceof Double || value instanceof Float || value instanceof BigDecimal)) {
        throw new IllegalFormatConversionException(conversion, value.getClass());
      }
      String text = value instanceof Float single ? Double.toString(single) : value.toString();
      int scale = precision < 0 ? 6 : precision;
      precision = -1;
      if (text.equals("NaN") || text.endsWith("Infinity")) {
        formatGivenString(false, text);
      } else {
        BigDecimal rounded = new BigDecimal(text).abs().setScale(scale, RoundingMode.HALF_UP);
        writeNumber(text.startsWith("-"), rounded.toPlainString());
      }
    }

    private void writeNumber(boolean negative, String digits) {
      if (hasFlag('(')) {
        throw new UnsupportedOperationException("the flag ( is not supported in a browser");
      }
      var text = new StringBuilder(digits);
      if (hasFlag(',')) {
        for (int i = (digits + ".").indexOf('.') - 3; i > 0; i -= 3) {
          text.insert(i, ',');
        }
      }
      String sign = negative ? "-" : hasFlag('+') ? "+" : hasFlag(' ') ? " " : "";
      int zeros = hasFlag('0') ? Math.max(0, width - sign.length() - text.length()) : 0;
      formatGivenString(false, sign + "0".repeat(zeros) + text);
    }

    /** TeaVM numbers the bits of the flags in this order. */
    private boolean hasFlag(char flag) {
      return (flags & (1 << "--#+ 0,(".indexOf(flag))) != 0;
    }
  }

  /**
   * TeaVM strips JavaScript's white space, counts only spaces as blank, accepts negative offsets
   * and unknown escapes, and drops the character after an octal escape.
   */
  @Patch("java.lang.String")
  abstract static class StringCorrections implements CharSequence {
    native boolean originalStartsWith(String prefix, int offset);

    public boolean isBlank() {
      return stripLeading().isEmpty();
    }

    public String strip() {
      return stripLeading().stripTrailing();
    }

    public String stripLeading() {
      int start = 0;
      while (start < length() && Character.isWhitespace(charAt(start))) {
        start++;
      }
      return toString().substring(start);
    }

    public String stripTrailing() {
      int end = length();
      while (end > 0 && Character.isWhitespace(charAt(end - 1))) {
        end--;
      }
      return toString().substring(0, end);
    }

    public boolean startsWith(String prefix, int offset) {
      return offset >= 0 && originalStartsWith(prefix, offset);
    }

    public String translateEscapes() {
      return Pattern.compile("(?s)\\\\([0-3]?[0-7]{1,2}|\r\n|.?)")
          .matcher(this)
          .replaceAll(match -> Matcher.quoteReplacement(unescaped(match.group(1))));
    }

    private static String unescaped(String code) {
      if (code.matches("[0-7]+")) {
        return Character.toString(Integer.parseInt(code, 8));
      }
      if (code.matches("[\r\n]+")) {
        return "";
      }
      int index = code.isEmpty() ? -1 : "btnfrs\"'\\".indexOf(code);
      if (index < 0) {
        throw new IllegalArgumentException("Invalid escape sequence: \\" + code);
      }
      return "\b\t\n\f\r \"'\\".substring(index, index + 1);
    }
  }

  /** TeaVM prints {@code Optional.of(1)} for {@code Optional[1]}, also within records. */
  @Patch({"java.util.Optional", "java.util.OptionalInt", "java.util.OptionalLong"})
  static class OptionalText {
    native String originalToString();

    @Override
    public String toString() {
      return originalToString()
          .replaceFirst("(?s)\\.of\\((.*)\\)", "[$1]")
          .replaceFirst("\\(\\)$", "");
    }
  }
}
