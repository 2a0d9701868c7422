package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.cluster.EngineClient;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.explain.Explanations;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A {@link SimStage} under its released names. */
@SuppressWarnings("deprecation")
class ReleasedStage implements ClusterStage {
  final SimStage stage;

  ReleasedStage(SimStage stage) {
    this.stage = stage;
  }

  @Override
  public long nowNanos() {
    return stage.nowNanos();
  }

  @Override
  public void runTo(long timeNanos) {
    stage.runTo(timeNanos);
  }

  @Override
  public Printed docker(String node, String line, long timeoutNanos) {
    return stage.docker(node, line, timeoutNanos);
  }

  @Override
  public void crash(List<String> nodes) {
    stage.crash(nodes);
  }

  @Override
  public void restart(List<String> nodes) {
    stage.restart(nodes);
  }

  @Override
  public Facts facts() {
    return stage.facts();
  }

  @Override
  public List<NodeView> nodes() {
    return stage.nodes();
  }

  @Override
  public long beganNanos() {
    return stage.beganNanos();
  }

  @Override
  public long nextNanos() {
    return stage.nextNanos();
  }

  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    return stage.sleep(nanos);
  }

  @Override
  public List<String> names() {
    return stage.names();
  }

  @Override
  public boolean runs(String node) {
    return stage.runs(node);
  }

  @Override
  public Optional<Engine> engine(String node) {
    return stage.engine(node);
  }

  @Override
  public long recorded() {
    return stage.recorded();
  }

  @Override
  public String traceHash() {
    return stage.traceHash();
  }

  @Override
  public Optional<String> actStrictly(Step step) {
    return stage.actStrictly(step);
  }

  @Override
  public void schedule(List<Step> steps) {
    stage.schedule(steps);
  }

  @Override
  public void afterEachEvent(Runnable listener) {
    stage.afterEachEvent(listener);
  }

  @Override
  public void watchedBy(Observer observer) {
    stage.watchedBy(new ReleasedObserver(observer));
  }

  @Override
  public BreachDesk breaches() {
    return new BreachDesk(stage.violations());
  }

  @Override
  public ClusterLook look() {
    return new ReleasedLook(stage.view());
  }

  @Override
  public Explanations explanations() {
    return new Explanations(ExplainRecorder.of(stage), beganNanos());
  }

  @Override
  public CompletableFuture<Printed> type(String node, String line, long timeoutNanos) {
    return stage.commands().type(EngineClient.NAME, node, line, timeoutNanos);
  }
}
