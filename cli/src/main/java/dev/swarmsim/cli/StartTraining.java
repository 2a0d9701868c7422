package dev.swarmsim.cli;

/**
 * The run from which the launchers' AOT cache is written. The JVM archives the classes that it
 * uses, so it covers both ways into {@code run}: a file, and a built-in name with an option.
 */
final class StartTraining {
  private StartTraining() {}

  /** Takes the path of a scenario, and exits with the highest exit code of the runs. */
  public static void main(String[] arguments) {
    int ofFile = Main.run("run", arguments[0]);
    int ofName = Main.run("run", "quorum-loss", "--seed", "42");
    Runtime.getRuntime().exit(Math.max(ofFile, ofName));
  }
}
