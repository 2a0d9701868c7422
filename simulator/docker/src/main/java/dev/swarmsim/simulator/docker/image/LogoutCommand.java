package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.RegistryAddress;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Removes the user's credentials for a registry. */
@Command(
    name = "docker logout",
    customSynopsis = "docker logout [SERVER]",
    description = "Log out from a registry")
final class LogoutCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    RegistryAddress server = RegistryAddress.parse(String.join("", arguments()));
    context.files().logins().remove(server.authority());
    context.print(
        "Removing login credentials for "
            + (server.equals(RegistryAddress.HUB)
                ? "https://index.docker.io/v1/"
                : server.authority()));
    return Futures.done();
  }
}
