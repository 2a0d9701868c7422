package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Controls the clock of a served swarm and shows its state. */
@picocli.CommandLine.Command(
    header = "Shows, pauses, steps or speeds up the served cluster.",
    description = {
      "Start the cluster with swarmsim serve first. To inject faults, use swarmsim fault. The web"
          + " page on the control port offers the same controls."
    },
    footer = {
      "  swarmsim live  show the state of each node",
      "  swarmsim live pause  stop virtual time; clients wait",
      "  swarmsim live step 500ms  advance by half a second",
      "  swarmsim live step  advance to the next event",
      "  swarmsim live resume  continue at the previous speed",
      "  swarmsim live speed 10  run ten times faster than real time",
      "  swarmsim live explain web  explain its tasks or pods"
    })
public final class LiveCommand extends CliCommand {
  private static final List<String> VERBS =
      List.of("nodes", "pause", "resume", "step", "speed", "explain");

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "nodes, pause, resume, step, speed or explain (default: nodes).")
  private String verb = "nodes";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VALUE",
      description =
          "For step: a duration, such as 500ms. For speed: virtual seconds per real second. For"
              + " explain: a service, a task, a workload, a pod, quorum or elections.")
  private Optional<String> value = Optional.empty();

  @Mixin private final ControlPortClient control;

  public LiveCommand(CliContext context) {
    this.control = new ControlPortClient(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    print(
        switch (verb) {
          case "nodes" -> control.get("/nodes");
          case "pause" -> control.post("/pause", "");
          case "resume" -> control.post("/resume", "");
          case "step" -> step();
          case "speed" ->
              control.post("/speed?to=" + ControlPortClient.urlEncode(requireValue("10")), "");
          case "explain" ->
              control.get("/explain?what=" + ControlPortClient.urlEncode(requireValue("web")));
          default ->
              throw new UserErrorException(
                  ExitCode.USAGE,
                  "unknown action \"%s\"; expected one of: %s"
                      .formatted(verb, String.join(", ", VERBS)));
        });
    return ExitCode.SUCCESS;
  }

  private String step() throws InterruptedException {
    var _ =
        control.post(
            value
                .map(time -> "/skip?for=" + ControlPortClient.urlEncode(time))
                .orElse("/skip?to=next"),
            "");
    return "time has advanced " + value.map(time -> "by " + time).orElse("to the next event");
  }

  private String requireValue(String example) {
    return value.orElseThrow(() ->
        new UserErrorException(
            ExitCode.USAGE,
            "live %s needs a value, for example: live %s %s".formatted(verb, verb, example)));
  }
}
