package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code docker top}: a container's processes as listed by the host's {@code ps}.
 *
 * @param titles the column headings
 * @param rows one per process, main process first
 */
public record ProcessTable(List<String> titles, List<List<String>> rows) {
  private static final int SERVER_ERROR = 500;
  private static final List<Column> FULL =
      Column.named("uname=UID,pid,ppid,c,stime,tname,time,cmd");
  private static final List<Column> BY_USER =
      Column.named("user,pid,pcpu,pmem,vsz,rss,tname,stat,start_time,bsdtime,command");

  /** A format option: {@code -o pid,args}, {@code o user}, {@code -eo pid=}. */
  private static final Pattern FORMAT = Pattern.compile("-?[a-zA-Z]*o(.*)");

  private static final Pattern ALL_BY_USER = Pattern.compile("-?(?=.*u)[aux]+");
  private static final Pattern ALL = Pattern.compile("-?[aAxefF]+");

  public ProcessTable {
    titles = List.copyOf(titles);
    rows = List.copyOf(rows);
  }

  /** A process attribute that {@code ps} can show. */
  private enum Attribute {
    USER("USER", "user|uname|euser|ruser"),
    UID("UID", "uid|euid"),
    PID("PID", "pid"),
    PPID("PPID", "ppid"),
    C("C", "c"),
    CPU("%CPU", "pcpu|%cpu"),
    MEMORY("%MEM", "pmem|%mem"),
    VIRTUAL("VSZ", "vsz|vsize"),
    RESIDENT("RSS", "rss|rssize"),
    STARTED("START", "start_time"),
    START_CLOCK("STARTED", "start"),
    SINCE("STIME", "stime"),
    TERMINAL("TTY", "tname"),
    TERMINAL_SHORT("TT", "tty|tt"),
    STATE("S", "s|state"),
    STATES("STAT", "stat"),
    TIME("TIME", "time|cputime"),
    TIME_SHORT("TIME", "bsdtime"),
    WAITS("WCHAN", "wchan"),
    NICE("NI", "ni|nice"),
    THREADS("NLWP", "nlwp|thcount"),
    COMMAND("COMMAND", "args|command"),
    COMMAND_SHORT("CMD", "cmd"),
    PROGRAM("COMMAND", "comm|ucomm");

    private final String title;
    private final String names;

    /**
     * @param names the format specifiers, separated by {@code |}
     */
    Attribute(String title, String names) {
      this.title = title;
      this.names = names;
    }

    static Optional<Attribute> named(String name) {
      return Arrays.stream(values()).filter(fact -> name.matches(fact.names)).findFirst();
    }
  }

  private record Column(String title, Attribute fact) {
    /**
     * Parses a list such as {@code pid,ppid,wchan:20,args}; {@code uname=WHO} sets a custom
     * heading.
     */
    static List<Column> named(String names) {
      return Arrays.stream(names.split("[, ]+"))
          .filter(name -> !name.isEmpty())
          .map(Column::one)
          .toList();
    }

    private static Column one(String name) {
      String[] parts = name.split("=", 2);
      String plain = parts[0].replaceFirst(":[0-9]+$", "");
      Attribute fact =
          Attribute.named(plain)
              .orElseThrow(
                  () -> refusal("error: unknown user-defined format specifier \"" + plain + "\""));
      return new Column(parts.length == 2 ? parts[1] : fact.title, fact);
    }
  }

  /**
   * Lists processes.
   *
   * @param container an id, id prefix or name
   * @param arguments for {@code ps}, such as {@code aux} or {@code -eo pid,args}; {@code -ef} if
   *     empty
   * @throws EngineException if the container is not running, or the arguments are invalid or select
   *     no PID column
   */
  public static ProcessTable of(
      EngineContainers containers, String container, List<String> arguments) {
    Container found = containers.find(container);
    if (!found.state().alive()) {
      throw ContainerErrors.notRunning(found);
    }
    return of(found, containers.processes(found.id()), columns(arguments));
  }

  private static ProcessTable of(Container container, List<String> commands, List<Column> columns) {
    if (columns.stream().noneMatch(column -> column.title().equals("PID"))) {
      throw new EngineException(SERVER_ERROR, "Couldn't find PID field in ps output");
    }
    var rows = new ArrayList<List<String>>();
    for (String command : commands) {
      int number = rows.size();
      rows.add(
          columns.stream()
              .map(column -> value(column.fact(), container, number, command))
              .toList());
    }
    return new ProcessTable(columns.stream().map(Column::title).toList(), rows);
  }

  private static List<Column> columns(List<String> arguments) {
    var requested = new ArrayList<Column>();
    List<Column> usual = FULL;
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      Matcher format = FORMAT.matcher(argument);
      if (ALL_BY_USER.matcher(argument).matches()) {
        usual = BY_USER;
      } else if (format.matches()) {
        boolean next = format.group(1).isEmpty() && i + 1 < arguments.size();
        requested.addAll(Column.named(next ? arguments.get(++i) : format.group(1)));
      } else if (!ALL.matcher(argument).matches()) {
        throw refusal("error: unsupported option " + argument);
      }
    }
    return requested.isEmpty() ? usual : List.copyOf(requested);
  }

  private static EngineException refusal(String why) {
    return new EngineException(SERVER_ERROR, "ps: " + why);
  }

  private static String value(Attribute fact, Container container, int number, String command) {
    long own = ContainerJson.pid(container);
    String since = Rfc3339.text(container.startedAtNanos());
    return switch (fact) {
      case USER -> "root";
      case UID, C, VIRTUAL, RESIDENT, NICE -> "0";
      case PID -> Long.toString(own + number);
      case PPID -> number == 0 ? "1" : Long.toString(own);
      case CPU, MEMORY -> "0.0";
      case STARTED, SINCE -> since.substring(11, 16);
      case START_CLOCK -> since.substring(11, 19);
      case TERMINAL, TERMINAL_SHORT -> "?";
      case STATE -> "S";
      case STATES -> number == 0 ? "Ss" : "S";
      case TIME -> "00:00:00";
      case TIME_SHORT -> "0:00";
      case WAITS -> "-";
      case THREADS -> "1";
      case COMMAND, COMMAND_SHORT -> command;
      case PROGRAM -> command.replaceFirst(" .*", "").replaceFirst(".*/", "");
    };
  }
}
