package dev.swarmsim.raftbench;

/** Starts the threads of a member. An error in one ends the trial. */
final class MemberThreads {
  /** Work that may fail. */
  interface Step {
    void run() throws Exception;
  }

  private MemberThreads() {}

  /** Repeats a step on a new thread until the JVM ends. */
  static void repeat(String name, Step step) {
    Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(() -> {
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
