package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.Escapes;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.time.VirtualClock;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table of utilities, and those of them that only print. */
public final class Utilities {
  /** The programs by name. */
  public static final Map<String, MachineProgram> ALL =
      Map.ofEntries(
          instant("base64", Utilities::base64),
          instant("basename", Utilities::basename),
          instant("cat", FileUtilities::cat),
          instant("chmod", FileUtilities::changeAttributes),
          instant("chown", FileUtilities::changeAttributes),
          instant("clear", Utilities::clear),
          instant("cp", call -> Copy.run(call, false)),
          instant("date", Utilities::date),
          instant("dirname", Utilities::dirname),
          instant("echo", Utilities::echo),
          instant("envsubst", Utilities::envsubst),
          instant("id", Utilities::id),
          instant("less", FileUtilities::cat),
          instant("ls", Listing::run),
          instant("mkdir", FileUtilities::mkdir),
          instant("mktemp", FileUtilities::mktemp),
          instant("more", FileUtilities::cat),
          instant("mv", call -> Copy.run(call, true)),
          instant("rm", FileUtilities::remove),
          instant("sed", Sed::run),
          instant("tar", TarUtility::run),
          instant("tee", FileUtilities::tee),
          instant("touch", FileUtilities::touch),
          instant("tr", Tr::run),
          Map.entry("egrep", Launchers::egrep),
          Map.entry("timeout", Launchers::timeout),
          Map.entry("watch", Launchers::watch),
          Map.entry("xargs", Launchers::xargs));

  /** What {@code clear} prints, as for any terminal. */
  public static final String CLEAR = "\033[H\033[2J";

  private static final int BASE64_COLUMNS = 76;
  private static final Pattern REFERENCE =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)})");

  /** The conversions of {@code date}, as patterns of {@link DateTimeFormatter}. */
  private static final Map<String, String> DATE_FIELDS =
      Map.ofEntries(
          Map.entry("%Y", "yyyy"),
          Map.entry("%y", "yy"),
          Map.entry("%m", "MM"),
          Map.entry("%d", "dd"),
          Map.entry("%H", "HH"),
          Map.entry("%M", "mm"),
          Map.entry("%S", "ss"),
          Map.entry("%F", "yyyy-MM-dd"),
          Map.entry("%T", "HH:mm:ss"),
          Map.entry("%a", "EEE"),
          Map.entry("%b", "MMM"),
          Map.entry("%e", "ppd"),
          Map.entry("%Z", "'UTC'"),
          Map.entry("%z", "'+0000'"),
          Map.entry("%%", "'%'"));

  private Utilities() {}

  private static Map.Entry<String, MachineProgram> instant(
      String name, ToIntFunction<ProgramCall> run) {
    return Map.entry(name, MachineProgram.instant(run));
  }

  private static int print(ProgramCall call, String text) {
    call.print(text);
    return 0;
  }

  private static int clear(ProgramCall call) {
    new ToolOptions(call.arguments(), "").operands(0, 0);
    return print(call, CLEAR);
  }

  private static int echo(ProgramCall call) {
    String flags = "";
    List<String> words = call.arguments();
    while (!words.isEmpty() && words.getFirst().matches("-[neE]+")) {
      flags += words.getFirst();
      words = words.subList(1, words.size());
    }
    String text = String.join(" ", words);
    boolean escapes = flags.lastIndexOf('e') > flags.lastIndexOf('E');
    return print(
        call,
        (escapes ? Escapes.translate(text, false) : text) + (flags.contains("n") ? "" : "\n"));
  }

  private static int id(ProgramCall call) {
    var options = new ToolOptions(call.arguments(), "u g n");
    options.operands(0, 0);
    boolean one = options.has("u") || options.has("g");
    return print(
        call,
        one ? (options.has("n") ? "root\n" : "0\n") : "uid=0(root) gid=0(root) groups=0(root)\n");
  }

  private static int base64(ProgramCall call) {
    var options = new ToolOptions(call.arguments(), "d,decode w,wrap=");
    String content = call.read(options.operands(0, 1).stream().findFirst().orElse("-"));
    ToolOptions.require(!FileContent.isOmitted(content), "a file whose bytes are not simulated");
    if (options.has("d")) {
      return decode(call, content.replace("\n", ""));
    }
    String text = Base64.getEncoder().encodeToString(FileContent.bytes(content));
    int columns = options.text("w").map(ToolOptions::count).orElse(BASE64_COLUMNS);
    var lines = new StringBuilder(columns == 0 ? text : "");
    for (int at = 0; columns > 0 && at < text.length(); at += columns) {
      lines.append(text, at, Math.min(text.length(), at + columns)).append('\n');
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
    call.print(FileContent.of(bytes.toByteArray()));
    return valid ? 0 : call.fail("invalid input");
  }

  private static int basename(ProgramCall call) {
    List<String> operands = new ToolOptions(call.arguments(), "").operands(1, 2);
    String name =
        operands.getFirst().replaceFirst("(?<=.)/+$", "").replaceFirst("(?s).*/(?=.)", "");
    String suffix =
        operands.size() > 1 && !name.equals(operands.getLast()) ? operands.getLast() : "";
    return print(
        call,
        name.substring(0, name.length() - (name.endsWith(suffix) ? suffix.length() : 0)) + "\n");
  }

  private static int dirname(ProgramCall call) {
    String path = new ToolOptions(call.arguments(), "").operands(1, 1).getFirst();
    String parent = path.replaceFirst("/*[^/]*/*$", "");
    return print(call, (parent.isEmpty() ? (path.startsWith("/") ? "/" : ".") : parent) + "\n");
  }

  private static int envsubst(ProgramCall call) {
    new ToolOptions(call.arguments(), "").operands(0, 0);
    Map<String, String> variables = call.variables();
    String text = call.input();
    int from = 0;
    for (Matcher found = REFERENCE.matcher(text); found.find(); from = found.end()) {
      call.print(text.substring(from, found.start()));
      call.print(variables.getOrDefault(found.group(found.group(1) == null ? 2 : 1), ""));
    }
    return print(call, text.substring(from));
  }

  private static int date(ProgramCall call) {
    List<String> operands = new ToolOptions(call.arguments(), "u,utc").operands(0, 1);
    String format = operands.isEmpty() ? "+%a %b %e %T %Z %Y" : operands.getFirst();
    ToolOptions.require(format.startsWith("+"), format);
    String zone = call.variables().getOrDefault("TZ", "");
    ToolOptions.require(zone.matches("|(Etc/)?UTC"), "TZ=" + zone);
    return print(call, formatTime(format.substring(1), call.machine().nowNanos()) + "\n");
  }

  static String formatTime(String format, long timeNanos) {
    Instant time = VirtualClock.EPOCH.plusNanos(timeNanos);
    return Pattern.compile("%.?")
        .matcher(format)
        .replaceAll(field -> {
          if (field.group().equals("%s")) {
            return Long.toString(time.getEpochSecond());
          }
          ToolOptions.require(DATE_FIELDS.containsKey(field.group()), field.group());
          return DateTimeFormatter.ofPattern(DATE_FIELDS.get(field.group()), Locale.ROOT)
              .withZone(ZoneOffset.UTC)
              .format(time);
        });
  }
}
