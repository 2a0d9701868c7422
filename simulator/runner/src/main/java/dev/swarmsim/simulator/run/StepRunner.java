package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.TargetResolver;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.UnresolvedTargetException;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.WorldFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** Runs a scenario's steps. Each resolves its targets when it runs, with its own random stream. */
final class StepRunner {
  private final SimWorld world;
  private final Observers observers;
  private final FaultRunner faults;
  private final DockerSteps docker;
  private final Ledger ledger;
  private final Explanations explanations;
  private final MeshSteps mesh;
  private final List<Runnable> waiting = new ArrayList<>();
  private final List<StepVerdict> verdicts = new ArrayList<>();
  private boolean frozen;

  StepRunner(
      SimWorld world,
      Observers observers,
      Ledger ledger,
      Explanations explanations,
      Workspace files) {
    this.explanations = explanations;
    this.world = world;
    this.observers = observers;
    this.mesh = new MeshSteps(world, observers);
    this.faults = new FaultRunner(world);
    this.ledger = ledger;
    this.docker = new DockerSteps(world, observers, files);
  }

  void schedule(List<Step> steps) {
    schedule(steps, (step, problem) -> {});
  }

  /**
   * @param problems receives each failure, and each expectation that is not checked, when it occurs
   */
  void schedule(List<Step> steps, BiConsumer<Step, String> problems) {
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      String fault = step.id().orElse("step " + (i + 1));
      RandomGenerator random = world.streams().stream("targets", fault);
      var verdict = new StepVerdict(world, ledger, step, problem -> problems.accept(step, problem));
      verdicts.add(verdict);
      Runnable begin = () -> run(step, fault, verdict, random);
      Runnable first =
          step.when()
              .map(trigger -> watch(trigger, fault, verdict, begin))
              .<Runnable>map(watch -> watch::poll)
              .orElse(begin);
      world.queue().at(step.atNanos(), first);
    }
  }

  private TriggerWatch watch(Trigger trigger, String fault, StepVerdict verdict, Runnable begin) {
    var watch = new TriggerWatch(world.queue(), new WorldFacts(world), trigger, begin);
    waiting.add(
        () -> {
          if (!watch.hasFired()) {
            world
                .faults()
                .ongoing()
                .find(
                    "%s never happened: %s never came true"
                        .formatted(fault, trigger.that().text()));
            verdict.untriggered();
          }
        });
    return watch;
  }

  /** Ends the run; steps whose condition never came true become findings. */
  void close() {
    waiting.forEach(Runnable::run);
    world.faults().ongoing().close();
  }

  /** Decides the unfinished steps that may fail. Call it only for a run that reached its end. */
  void excuseUnfinished() {
    verdicts.forEach(StepVerdict::close);
  }

  /** Stops further steps from starting and active faults from expiring. */
  void freeze() {
    frozen = true;
    world.faults().ongoing().freeze();
  }

  private void run(Step step, String fault, StepVerdict verdict, RandomGenerator random) {
    if (frozen) {
      verdict.frozen();
      return;
    }
    verdict.begin();
    Action action;
    try {
      action = ActionTargets.mapped(step.action(), target -> Target.named(resolve(target, random)));
    } catch (UnresolvedTargetException e) {
      verdict.failed(e.getMessage());
      return;
    }
    observers.faultBegan(new FaultBegan(world.nowNanos(), fault, action, step.forNanos()));
    switch (action) {
      case Action.Docker command -> docker.run(command, verdict, node(command.on()));
      case Action.Explain question -> explain(question, verdict);
      case Action.Request request -> mesh.request(request, node(request.on()), verdict);
      case Action.Resolve question -> mesh.resolve(question, node(question.on()), verdict);
      case Fault done ->
          run(done, fault, step.forNanos())
              .ifPresentOrElse(verdict::failed, () -> verdict.checked(Optional.empty()));
      case Action.Shuffle(var continuation) -> {
        world.shuffle(continuation);
        verdict.checked(Optional.empty());
      }
    }
  }

  /** Starts a fault; returns an error if it cannot be applied. */
  private Optional<String> run(Fault fault, String id, Optional<Long> forNanos) {
    if (FaultCatalogue.has(fault, Trait.NEEDS_DATAGRAMS) && !world.carriesDatagrams()) {
      return Optional.of("messages travel on streams here; it needs network: {model: datagram}");
    }
    faults.run(fault, id, forNanos);
    return Optional.empty();
  }

  /** Logs an explanation and checks its text. */
  private void explain(Action.Explain question, StepVerdict verdict) {
    List<String> lines;
    try {
      lines = explanations.of(question.subject());
    } catch (NoSuchSubjectException unknown) {
      verdict.failed(unknown.getMessage());
      return;
    }
    observers.log(StoryLine.Kind.COMMAND, "", question.toString());
    for (String line : lines) {
      observers.log(StoryLine.Kind.OUTPUT, "", line);
    }
    String output = String.join("\n", lines);
    verdict.checked(
        question.shows().stream()
            .filter(text -> !FirstWording.contains(output, text))
            .findFirst()
            .map(text -> "the output does not contain \"%s\": %s".formatted(text, output)));
  }

  /** Returns the nodes that a target matches now. */
  private List<String> resolve(Target target, RandomGenerator random) {
    return TargetResolver.resolve(target, world.targets(), random);
  }

  /** Returns the node of a resolved target. */
  private static String node(Target target) {
    return target.names().getFirst();
  }
}
