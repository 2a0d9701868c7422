package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.fault.FaultRunner;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.targets.TargetResolver;
import dev.swarmsim.simulator.scenario.targets.UnresolvedTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Runs a scenario's steps. Each resolves its targets when it runs, with its own random stream. */
public final class StepRunner {
  private final StepContext context;
  private final Infrastructure infrastructure;
  private final FaultRunner faults;
  private final CommandSteps commands;
  private final Ledger ledger;
  private final List<Runnable> waiting = new ArrayList<>();
  private final List<StepVerdict> verdicts = new ArrayList<>();
  private final Map<String, StepVerdict> byId = new HashMap<>();
  private long lastNanos;
  private Consumer<Injection> injections = _ -> {};
  private Optional<Consumer<Action.Skip>> skips = Optional.empty();
  private boolean frozen;
  private boolean takesTurns;

  public StepRunner(StepContext context, Ledger ledger) {
    this.context = context;
    this.infrastructure = context.infrastructure();
    this.faults = new FaultRunner(context.faults());
    this.commands = new CommandSteps(context);
    this.ledger = ledger;
  }

  /** Sets the consumer of each fault's result. */
  public void onInjection(Consumer<Injection> consumer) {
    injections = consumer;
  }

  /** Sets the handler of the step {@code skip}, which fails without one. */
  public void onSkip(Optional<Consumer<Action.Skip>> handler) {
    skips = handler;
  }

  /**
   * Lets each step wait for the other events of its time. Only one runner of a world may do that.
   */
  public void takeTurns() {
    takesTurns = true;
  }

  /** Returns when the last step ends, as far as that is known. */
  public long lastNanos() {
    return lastNanos;
  }

  /** Returns why the step with an id has not done what it says; empty if it has. */
  public Optional<String> whyNotSucceeded(String id) {
    return byId.containsKey(id) ? byId.get(id).whyNotSucceeded() : Optional.of("it never ran");
  }

  /** Like {@link #whyNotSucceeded}, but a fault that was harmless has been applied. */
  Optional<String> whyNotApplied(String id) {
    return byId.containsKey(id) && byId.get(id).hasApplied()
        ? Optional.empty()
        : whyNotSucceeded(id);
  }

  /** Like {@link #whyNotSucceeded}, but a command that is still at work has happened. */
  Optional<String> whyNotHappened(String id) {
    return byId.containsKey(id) && byId.get(id).isRunning()
        ? Optional.empty()
        : whyNotSucceeded(id);
  }

  public void schedule(List<Step> steps) {
    schedule(steps, (_, _) -> {});
  }

  /**
   * Schedules steps.
   *
   * @param problems receives the check of a step each time that it fails or is left untested
   */
  public void schedule(List<Step> steps, BiConsumer<Step, CheckResult> problems) {
    commands.prepare();
    var deferred = new ArrayList<Runnable>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      String fault = step.id().orElse("step " + (i + 1));
      RandomGenerator random = infrastructure.streams().stream("targets", fault);
      var verdict =
          new StepVerdict(
              infrastructure,
              ledger,
              step.doing(words().spelled(step.action())),
              step.mayBeUntested(),
              problem -> problems.accept(step, problem));
      verdicts.add(verdict);
      byId.put(fault, verdict);
      lastNanos = Math.max(lastNanos, step.endNanos());
      Runnable begin = () -> run(step, fault, verdict, random);
      Runnable first =
          step.when()
              .map(_ -> watch(step, fault, verdict, begin))
              .<Runnable>map(watch -> watch::start)
              .orElse(begin);
      if (takesTurns) {
        deferred.add(first);
      } else {
        infrastructure.queue().at(step.atNanos(), first);
      }
    }
    takeTurn(steps, deferred, 0);
  }

  /** Runs a step in the current event. It must have an id, and no condition to wait for. */
  void runNow(Step step) {
    String id = step.id().orElseThrow();
    var verdict =
        new StepVerdict(
            infrastructure, ledger, step.doing(words().spelled(step.action())), false, _ -> {});
    run(step, id, verdict, infrastructure.streams().stream("targets", id));
  }

  /**
   * Starts a step when no other event is due, as a served cluster does, and then schedules the
   * next.
   */
  private void takeTurn(List<Step> steps, List<Runnable> starts, int index) {
    EventQueue queue = infrastructure.queue();
    if (index < starts.size()) {
      queue.at(
          Math.max(queue.nowNanos(), steps.get(index).atNanos()),
          () -> {
            boolean quiet = queue.nextNanos() > queue.nowNanos();
            if (quiet) {
              starts.get(index).run();
            }
            takeTurn(steps, starts, quiet ? index + 1 : index);
          });
    }
  }

  private ClusterWords words() {
    return context.cluster().orchestrator().words();
  }

  private TriggerWatch watch(Step step, String fault, StepVerdict verdict, Runnable begin) {
    Trigger trigger = step.when().orElseThrow();
    var watch =
        new TriggerWatch(
            context.cluster(),
            trigger,
            delayNanos -> {
              lastNanos =
                  Math.max(lastNanos, step.at(infrastructure.nowNanos() + delayNanos).endNanos());
              infrastructure.queue().after(delayNanos, begin);
            });
    waiting.add(() -> {
      if (!watch.hasFired()) {
        infrastructure.addFinding(
            "%s never happened: %s never came true".formatted(fault, trigger.that().text()));
        verdict.skipped("its condition never came true");
      }
    });
    return watch;
  }

  /** Ends the run; steps whose condition never came true become findings. */
  public void close() {
    waiting.forEach(Runnable::run);
    context.faults().active().close();
  }

  /** Decides the unfinished steps that may fail. Call it only for a run that reached its end. */
  public void excuseUnfinished() {
    verdicts.forEach(StepVerdict::close);
  }

  /** Stops further steps from starting and active faults from expiring. */
  public void freeze() {
    frozen = true;
    context.faults().active().freeze();
  }

  private void run(Step step, String fault, StepVerdict verdict, RandomGenerator random) {
    if (frozen) {
      verdict.skipped("skipped: the liveness phase had started");
      return;
    }
    verdict.begin();
    Action action;
    try {
      ClusterFacts cluster = targets(step.action());
      action =
          ActionTargets.mapped(
              step.action(),
              target -> Target.named(TargetResolver.resolve(target, cluster, random, words())));
    } catch (UnresolvedTargetException e) {
      verdict.failed(e.getMessage());
      return;
    }
    var began = new FaultBegan(infrastructure.nowNanos(), fault, action, step.forNanos());
    context.events().faultBegan(began);
    Optional<String> refusal = refusal(step.action());
    if (refusal.isPresent()) {
      verdict.failed(refusal.get());
    } else if (action instanceof Action.Command command) {
      commands.run(command, verdict, command.on().names().getFirst());
    } else if (action instanceof Fault injected) {
      inject(injected, (Fault) step.action(), began, verdict);
    } else if (action instanceof Action.Skip skip && skips.isPresent()) {
      skips.get().accept(skip);
      verdict.checked(Optional.empty());
    } else {
      if (!(action instanceof Action.Shuffle)) {
        commands.interrupted();
      }
      new QuerySteps(context).run(action, verdict);
    }
  }

  /** A file's steps were checked when it was read; those that a program has built were not. */
  private Optional<String> refusal(Action action) {
    return ScenarioCatalogue.needs(action)
        .flatMap(needed -> context.cluster().orchestrator().refusal(needed, "\"" + action + "\""));
  }

  private void inject(Fault fault, Fault written, FaultBegan began, StepVerdict verdict) {
    if (FaultCatalogue.has(fault, Trait.NEEDS_DATAGRAMS) && !infrastructure.carriesDatagrams()) {
      verdict.failed("messages travel on streams here; it needs network: {model: datagram}");
    } else {
      Injection injection = faults.run(fault, began.id(), began.forNanos());
      injections.accept(injection);
      context.events().faultInjected(new FaultInjected(began, written, injection.misses()));
      // A recovery often has nothing to undo.
      if (FaultCatalogue.has(fault, Trait.RECOVERY)) {
        verdict.checked(Optional.empty());
      } else {
        verdict.injected(injection);
      }
    }
  }

  private ClusterFacts targets(Action action) {
    MachineSoftware software = infrastructure.installed();
    return action instanceof NodeFault.WithProcess fault && fault.only().isPresent()
        ? software.targetsOf(fault.only().get().processName())
        : software.targets();
  }
}
