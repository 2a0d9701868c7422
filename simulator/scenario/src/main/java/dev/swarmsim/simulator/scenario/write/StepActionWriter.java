package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.TargetText;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;

/** Writes a step's action in the format of {@code StepActionReader}. */
final class StepActionWriter {
  private StepActionWriter() {}

  /**
   * Adds the keys of an action.
   *
   * @param namesAnyManager whether a docker command has {@code on} even if any manager may run it.
   *     Campaign results store the hash of such a text, so it must stay
   */
  static void write(Action action, FlowMap step, boolean namesAnyManager) {
    switch (action) {
      case Action.Command command -> command(command, step, namesAnyManager);
      case Action.Explain(var subject, var shows) ->
          step.text("explain", subject).texts("shows", shows);
      case Action.Request request -> request(request, step);
      case Action.Resolve(var name, var from, var on, var shows, var lacks) ->
          step.put("on", TargetText.of(on))
              .text("resolve", name)
              .text("from", from)
              .texts("shows", shows)
              .texts("lacks", lacks);
      case Action.Shuffle(var number) -> step.put("shuffle", Integer.toString(number));
      case Action.Skip(var nanos) -> step.put("skip", Durations.format(nanos));
      case Fault fault -> FaultCatalogue.kindOf(fault).write(fault, step);
    }
  }

  private static void command(Action.Command command, FlowMap step, boolean namesAnyManager) {
    boolean anyServer =
        !(command.isDocker() && namesAnyManager) && command.on() == Target.Group.A_LIVE_MANAGER;
    step.unless(anyServer, "on", TargetText.of(command.on()))
        .text(command.program(), command.command())
        .texts("shows", command.shows())
        .texts("lacks", command.lacks())
        .text("refused", command.refused())
        .text("exit", command.exit().map(code -> Integer.toString(code)))
        .text("as", command.as());
  }

  private static void request(Action.Request request, FlowMap step) {
    String protocol = request.protocol().equals("tcp") ? "" : "/" + request.protocol();
    step.put("on", TargetText.of(request.on()))
        .text("request", request.port() + protocol)
        .unless(request.times() == 1, "times", Integer.toString(request.times()))
        .texts("shows", request.shows())
        .texts("lacks", request.lacks());
  }
}
