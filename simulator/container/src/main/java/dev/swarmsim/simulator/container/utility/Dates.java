package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** {@code date}, and its formats for other utilities. The zone is always UTC. */
final class Dates {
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

  private Dates() {}

  static int date(ProgramCall call) {
    List<String> operands = call.options("u,utc").operands(0, 1);
    String format = operands.isEmpty() ? "+%a %b %e %T %Z %Y" : operands.getFirst();
    ToolOptions.require(format.startsWith("+"), format);
    String zone = call.variables().getOrDefault("TZ", "");
    ToolOptions.require(zone.matches("|(Etc/)?UTC"), "TZ=" + zone);
    call.print(format(format.substring(1), call.nowNanos()) + "\n");
    return 0;
  }

  static String format(String format, long timeNanos) {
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
