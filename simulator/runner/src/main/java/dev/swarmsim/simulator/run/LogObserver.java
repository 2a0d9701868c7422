package dev.swarmsim.simulator.run;

import java.util.function.Consumer;

/** Observer that passes on the lines of the log. */
record LogObserver(Consumer<RunLogLine> log) implements Observer {
  @Override
  public void logged(RunLogLine line) {
    log.accept(line);
  }
}
