package dev.swarmsim.cli;

import dev.swarmsim.cli.text.JsonOutput;
import picocli.CommandLine.Option;

/** Shows the swarmsim version, JDK and platform. */
@picocli.CommandLine.Command(
    header = "Shows the swarmsim version, JDK and platform.",
    footer = {"  swarmsim version", "  swarmsim version --json"})
final class VersionCommand extends CliCommand {
  @Option(names = "--json", description = "Print as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    if (json) {
      print(
          JsonOutput.text(
              JsonOutput.by(Version.build())
                  .put("java", Version.ofJava())
                  .put("system", Version.ofSystem())));
    } else {
      for (String line : new Version().getVersion()) {
        print(line);
      }
    }
    return ExitCode.HELD;
  }
}
