package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Verifies credentials and keeps them for the user's later commands, on any node. */
@Command(
    name = "docker login",
    customSynopsis = "docker login [OPTIONS] [SERVER]",
    description = "Authenticate to a registry")
final class LoginCommand extends Subcommand {
  @Option(
      names = {"-u", "--username"},
      paramLabel = "NAME",
      description = "User name.")
  private String username = "";

  @Option(
      names = {"-p", "--password"},
      paramLabel = "PASSWORD",
      description = "Password. Scenario and lock files keep it, so do not use a real one.")
  private String password = "";

  @Option(names = "--password-stdin", description = "Reads the password from standard input.")
  private boolean fromInput;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String secret = fromInput ? context.stdin().orElse("").replaceFirst("\r?\n\\z", "") : password;
    if (username.isEmpty() || secret.isEmpty()) {
      throw context.streams().readsTerminal()
          ? DockerException.lacking(
              1,
              "swarmsim: a command cannot read from the terminal; use: echo PASSWORD | docker"
                  + " login -u USER --password-stdin")
          : DockerException.refusal(
              "Error: Cannot perform an interactive login from a non TTY device");
    }
    if (!fromInput) {
      context.printError(
          "WARNING! Using --password via the CLI is insecure. Use --password-stdin.");
    }
    var login =
        new RegistryLogin(RegistryAddress.parse(String.join("", arguments())), username, secret);
    return context
        .daemon()
        .images()
        .login(login)
        .thenRun(() -> {
          context.files().logins().put(login.server().authority(), login);
          context.print("Login Succeeded");
        });
  }
}
