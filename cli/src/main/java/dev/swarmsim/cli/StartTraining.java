package dev.swarmsim.cli;

import dev.swarmsim.cli.command.ExitCode;
import java.nio.file.Path;

/**
 * The commands from which the launchers' AOT cache is written. The JVM archives the classes that
 * they use, so they cover both orchestrators, advice, a campaign, and both ways into {@code run}: a
 * file, and a built-in name with an option.
 */
final class StartTraining {
  private StartTraining() {}

  /** Takes the root of the source tree. Exits with 1 if a command has another result than usual. */
  public static void main(String[] arguments) {
    String scenario = Path.of(arguments[0], "scenarios", "quorum-loss.yaml").toString();
    String cluster = Path.of(arguments[0], "docs", "examples", "shop.cluster").toString();
    boolean usual = Main.run("run", scenario) == ExitCode.SUCCESS;
    usual &= Main.run("run", "k8s-leader-lost", "--seed", "42") == ExitCode.SUCCESS;
    usual &= Main.run("fuzz", "leader-crash", "--seeds", "1..2") == ExitCode.SUCCESS;
    usual &=
        Main.run(
                "plan",
                "--runs=1",
                "--on",
                cluster,
                "--",
                "rollout",
                "restart",
                "deployment/cart",
                "--namespace=shop")
            == ExitCode.CHANGES;
    Runtime.getRuntime().exit(usual ? 0 : 1);
  }
}
