package dev.swarmsim.simulator.check;

import java.util.Arrays;
import java.util.function.Consumer;

/** Turns the exceptions of a {@link CustomCheck} into violations. */
record CustomCheckAdapter(CustomCheck check, Consumer<Violation> violations) implements StepCheck {
  @Override
  public String name() {
    return check.name();
  }

  @Override
  public void started(MemberStart start) {
    call(start.timeNanos(), () -> check.started(start));
  }

  @Override
  public void stepped(MemberStep step) {
    call(step.timeNanos(), () -> check.stepped(step));
  }

  @Override
  public void committed(StoreCommit commit) {
    call(commit.timeNanos(), () -> check.committed(commit));
  }

  @Override
  public void controlled(ControlCall call) {
    call(call.answeredNanos(), () -> check.controlled(call));
  }

  @Override
  public void talked(AgentTalk talk) {
    call(talk.timeNanos(), () -> check.talked(talk));
  }

  @Override
  public void worldChanged(Connectivity connectivity) {
    call(connectivity.nowNanos(), () -> check.worldChanged(connectivity));
  }

  private void call(long timeNanos, Runnable callback) {
    try {
      callback.run();
    } catch (AssertionError | RuntimeException | LinkageError thrown) {
      violations.accept(new Violation(name(), timeNanos, describe(thrown)));
    }
  }

  private String describe(Throwable thrown) {
    if (thrown instanceof AssertionError && thrown.getMessage() != null) {
      return thrown.getMessage();
    }
    String location =
        Arrays.stream(thrown.getStackTrace())
            .filter(frame -> frame.getClassName().equals(check.getClass().getName()))
            .findFirst()
            .map(frame -> " at " + frame)
            .orElse("");
    return "the check threw " + thrown + location;
  }
}
