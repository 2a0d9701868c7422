package dev.swarmsim.bench;

/** Starts the threads of a group. An error in one ends the trial. */
final class GroupThreads {
  /** Work that may fail. */
  interface Step {
    void run() throws Exception;
  }

  private GroupThreads() {}

  /** Repeats a step on a new thread until the JVM ends. */
  static void repeat(String name, Step step) {
    Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(
            () -> {
              try {
                while (true) {
                  step.run();
                }
              } catch (Exception e) {
                e.printStackTrace();
                Runtime.getRuntime().halt(1);
              }
            });
  }
}
