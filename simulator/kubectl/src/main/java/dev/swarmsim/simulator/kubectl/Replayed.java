package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.stream.Stream;

/**
 * How a command of a stored session is repeated by another build. These are the values of the flag
 * {@code --replayed}, which only the replay of a session uses.
 */
public enum Replayed {
  /** The session is from before there were users and the rare kinds, so both are rejected. */
  FIRST_FORMAT,
  /**
   * The session is from before Pod Security admission, so its writes skip that. Its kubectl also
   * rejected custom resources.
   */
  WITHOUT_POD_SECURITY,

  /**
   * The session is from before the shell of the machines. Its kubectl rejected the commands and
   * flags that came with the shell, so those that write or wait are rejected again.
   */
  FIRST_COMMANDS,
  /** Writes have the option {@link ApiRequest#ACKNOWLEDGED}. */
  ACKNOWLEDGED,
  /** Writes have the option {@link ApiRequest#PATIENT}. */
  PATIENT,
  /** Writes are dry runs, but the output does not say so. */
  REHEARSED,
  /**
   * The command succeeded in a line of the terminal. Its writes are {@link #ACKNOWLEDGED}, except
   * those of {@code edit}, whose first saves may have been rejected.
   */
  SUCCEEDED;

  /** Returns the flag, with a blank after it. */
  public String flag() {
    return "--replayed=" + name() + " ";
  }

  /** Returns whether {@link #FIRST_COMMANDS} may change what a line does. */
  public static boolean mayUseLaterCommand(String line) {
    try {
      KubectlLine parsed = KubectlLine.parse(DockerCommandLine.parse(line));
      return isLater(parsed) || parsed.command().name().equals("expose");
    } catch (KubectlException | IllegalArgumentException rejected) {
      return false;
    }
  }

  private static boolean isLater(KubectlLine line) {
    return Stream.of("kubeconfig", "server", "raw")
            .anyMatch(flag -> line.has(flag) && !line.command().name().equals("config view"))
        || line.text("output").matches("(?s)(go-)?template.*|jsonpath-file.*")
        || switch (line.command().name()) {
          case "attach", "autoscale", "replace", "wait" -> true;
          case "patch" -> line.has("subresource");
          case "run" -> Stream.of("stdin", "tty", "rm", "attach", "quiet").anyMatch(line::has);
          default -> false;
        };
  }

  static void rejectLaterCommand(KubectlLine line) {
    if (FIRST_COMMANDS.isSet(line) && isLater(line)) {
      throw KubectlException.needsServe("this form of `" + line.command().name() + "`");
    }
  }

  /** A retry after a timeout could apply a write twice. A watch needs its timeout to end. */
  static boolean waitsWithoutLimit(KubectlLine line) {
    return ACKNOWLEDGED.isSet(line)
        || (SUCCEEDED.isSet(line) && !line.command().name().matches("events|get|logs"));
  }

  boolean isSet(KubectlLine line) {
    return line.all("replayed").contains(name());
  }

  /** Returns a request as the flags of a line want it sent. */
  static ApiRequest adapt(KubectlLine line, ApiRequest given) {
    ApiRequest request = WITHOUT_POD_SECURITY.mark(line, given, ApiRequest.WITHOUT_POD_SECURITY);
    request = ACKNOWLEDGED.mark(line, request, ApiRequest.ACKNOWLEDGED);
    request = PATIENT.mark(line, request, ApiRequest.PATIENT);
    boolean edits = line.command().name().equals("edit");
    request = SUCCEEDED.mark(line, request, edits ? ApiRequest.PATIENT : ApiRequest.ACKNOWLEDGED);
    return REHEARSED.isSet(line) && !request.isRead() ? request.with("dryRun", "All") : request;
  }

  private ApiRequest mark(KubectlLine line, ApiRequest request, String option) {
    return isSet(line) ? request.with(option, "true") : request;
  }
}
