package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.Escapes;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The utilities that only compute a text from their arguments or their input. */
final class Printing {
  private static final int BASE64_COLUMNS = 76;
  private static final Pattern REFERENCE =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)})");

  private Printing() {}

  static int print(ProgramCall call, String text) {
    call.print(text);
    return 0;
  }

  static int clear(ProgramCall call) {
    call.options("").operands(0, 0);
    return print(call, Utilities.CLEAR);
  }

  static int echo(ProgramCall call) {
    // The sh of Debian is dash, which has only -n and always reads escapes.
    boolean dash = call.isGnu() && !call.isInBash() && call.isInShell();
    String flags = dash ? "e" : "";
    List<String> words = call.arguments();
    while (!words.isEmpty() && words.getFirst().matches(dash ? "-n" : "-[neE]+")) {
      flags += words.getFirst();
      words = words.subList(1, words.size());
    }
    String text = String.join(" ", words);
    boolean escapes = flags.lastIndexOf('e') > flags.lastIndexOf('E');
    return print(
        call,
        (escapes ? Escapes.translate(text, false) : text) + (flags.contains("n") ? "" : "\n"));
  }

  static int seq(ProgramCall call) {
    List<String> words = call.arguments();
    // Only GNU's seq reads a negative first number as an operand, and not as an option.
    List<String> operands =
        call.isGnu() && String.join(" ", words).matches("-\\d.*")
            ? words
            : call.options(words, "", true).operands();
    if (operands.isEmpty()) {
      return call.misused("missing operand");
    }
    ToolOptions.require(
        operands.size() <= 3
            && operands.stream().allMatch(word -> word.matches("-?(0|[1-9]\\d{0,14})")),
        "anything but whole numbers");
    long first = operands.size() > 1 ? Long.parseLong(operands.getFirst()) : 1;
    long step = operands.size() > 2 ? Long.parseLong(operands.get(1)) : 1;
    long last = Long.parseLong(operands.getLast());
    ToolOptions.require(step != 0, "the step 0");
    ChargedText text = call.newText();
    for (long next = first; step > 0 ? next <= last : next >= last; next += step) {
      text.line(Long.toString(next));
    }
    return print(call, text.toString());
  }

  static int printenv(ProgramCall call) {
    List<String> names = call.options("").operands();
    Map<String, String> variables = call.variables();
    ChargedText text = call.newText();
    if (names.isEmpty()) {
      variables.forEach((name, value) -> text.line(name + "=" + value));
    }
    Optional<String> unset =
        names.stream().filter(name -> !variables.containsKey(name)).findFirst();
    if (!call.knowsVariables() && (names.isEmpty() || unset.isPresent())) {
      ToolOptions.require(call.isTyped() || names.isEmpty(), "a variable that the image may set");
      call.omits(
          new Gap(
              "the real image may also set " + unset.orElse("other variables"), Gap.Effect.OMITS));
    }
    names.stream().filter(variables::containsKey).forEach(name -> text.line(variables.get(name)));
    call.print(text.toString());
    return unset.isEmpty() ? 0 : 1;
  }

  static int base64(ProgramCall call) {
    ToolOptions options = call.options("d,decode w,wrap=");
    var read = new StringBuilder();
    if (Operands.read(
            call,
            options.operands(0, 1),
            "%s",
            call.isGnu() || !options.has("d") ? "read error: Is a directory" : "",
            (_, text) -> read.append(text))
        != 0) {
      return 1;
    }
    String content = read.toString();
    ToolOptions.require(!FileContent.isOmitted(content), "a file whose bytes are not simulated");
    if (options.has("d")) {
      return decode(call, content.replace("\n", ""));
    }
    String text = Base64.getEncoder().encodeToString(FileContent.bytes(content));
    int columns = options.text("w").map(ToolOptions::count).orElse(BASE64_COLUMNS);
    ChargedText lines = call.newText().add(columns == 0 ? text : "");
    for (int at = 0; columns > 0 && at < text.length(); at += columns) {
      lines.line(text.substring(at, Math.min(text.length(), at + columns)));
    }
    return print(call, lines.toString());
  }

  /** Prints the bytes up to the first error, as GNU's base64 does. */
  private static int decode(ProgramCall call, String text) {
    var bytes = new ByteArrayOutputStream();
    boolean valid = true;
    for (int at = 0; valid && at < text.length(); at += 4) {
      String group = text.substring(at, Math.min(text.length(), at + 4));
      String digits = group.replaceFirst("(?s)[^A-Za-z0-9+/].*", "");
      valid = digits.length() > 1 && group.equals(digits + "=".repeat(4 - digits.length()));
      if (digits.length() > 1) {
        bytes.writeBytes(Base64.getDecoder().decode(digits + "=".repeat(4 - digits.length())));
      }
    }
    ToolOptions.require(valid || call.isGnu(), "input that is not base64");
    call.print(FileContent.of(bytes.toByteArray()));
    return valid ? 0 : call.fail("invalid input");
  }

  static int basename(ProgramCall call) {
    List<String> operands = call.options(call.arguments(), "", true).operands(1, 2);
    String name = Operands.baseName(operands.getFirst());
    String suffix =
        operands.size() > 1 && !name.equals(operands.getLast()) ? operands.getLast() : "";
    return print(
        call,
        name.substring(0, name.length() - (name.endsWith(suffix) ? suffix.length() : 0)) + "\n");
  }

  static int dirname(ProgramCall call) {
    String path = call.options("").operands(1, 1).getFirst();
    String parent = path.replaceFirst("/*[^/]*/*$", "");
    return print(call, (parent.isEmpty() ? (path.startsWith("/") ? "/" : ".") : parent) + "\n");
  }

  static int envsubst(ProgramCall call) {
    call.options("").operands(0, 0);
    Map<String, String> variables = call.variables();
    String text = call.input();
    int from = 0;
    for (Matcher found = REFERENCE.matcher(text); found.find(); from = found.end()) {
      call.print(text.substring(from, found.start()));
      call.print(variables.getOrDefault(found.group(found.group(1) == null ? 2 : 1), ""));
    }
    return print(call, text.substring(from));
  }
}
