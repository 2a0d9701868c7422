package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.json.SecretJson;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints secrets as API JSON. */
@Command(
    name = "docker secret inspect",
    customSynopsis = "docker secret inspect [OPTIONS] SECRET [SECRET...]",
    description = "Display detailed information on one or more secrets")
final class SecretInspectCommand extends PayloadInspectCommand<Secret> {
  SecretInspectCommand() {
    super(Lookup.SECRETS);
  }

  @Override
  CompletableFuture<List<Secret>> candidates(Dockerd daemon) {
    return daemon.secrets().candidates(arguments());
  }

  @Override
  Map<String, Object> json(Secret secret) {
    return SecretJson.of(secret);
  }

  @Override
  String text(Secret secret) {
    return PayloadText.of(secret);
  }
}
