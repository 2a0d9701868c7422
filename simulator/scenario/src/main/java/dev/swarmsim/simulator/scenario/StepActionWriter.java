package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.text.Durations;
import java.util.ArrayList;
import java.util.List;

/** Writes a step's action in the format of {@link StepActionReader}. */
final class StepActionWriter {
  private StepActionWriter() {}

  /** Adds the keys of an action. */
  static void write(Action action, FlowMap step) {
    switch (action) {
      case Action.Command command -> command(command, step);
      case Action.Explain(var subject, var shows) ->
          step.text("explain", subject).texts("shows", shows);
      case Action.Request request -> request(request, step);
      case Action.Resolve(var name, var from, var on, var shows, var lacks) ->
          step.put("on", target(on))
              .text("resolve", name)
              .text("from", from)
              .texts("shows", shows)
              .texts("lacks", lacks);
      case Action.Shuffle(var number) -> step.put("shuffle", Integer.toString(number));
      case Action.Skip(var nanos) -> step.put("skip", Durations.format(nanos));
      case Fault fault -> FaultCatalogue.kindOf(fault).write(fault, step);
    }
  }

  private static void command(Action.Command command, FlowMap step) {
    boolean anyServer =
        !(command instanceof Action.Docker) && command.on() == Target.Group.A_LIVE_MANAGER;
    step.unless(anyServer, "on", target(command.on()))
        .text(command.program(), command.command())
        .texts("shows", command.shows())
        .texts("lacks", command.lacks())
        .text("refused", command.refused())
        .text("exit", command.exit().map(code -> Integer.toString(code)))
        .text("as", command.as());
  }

  private static void request(Action.Request request, FlowMap step) {
    String protocol = request.protocol().equals("tcp") ? "" : "/" + request.protocol();
    step.put("on", target(request.on()))
        .text("request", request.port() + protocol)
        .unless(request.times() == 1, "times", Integer.toString(request.times()))
        .texts("shows", request.shows())
        .texts("lacks", request.lacks());
  }

  /** Formats a target as a word or a flat list of words. */
  static String target(Target target) {
    List<String> words = words(target);
    return target instanceof Target.Several
        ? YamlScalars.list(words)
        : YamlScalars.oneOrList(words);
  }

  private static List<String> words(Target target) {
    if (!(target instanceof Target.Several several)) {
      return List.of(target.toString());
    }
    var words = new ArrayList<String>();
    several.targets().forEach(part -> words.addAll(words(part)));
    return words;
  }
}
