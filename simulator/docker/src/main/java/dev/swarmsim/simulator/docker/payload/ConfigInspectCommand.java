package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Prints configs as API JSON. */
@Command(
    name = "docker config inspect",
    customSynopsis = "docker config inspect [OPTIONS] CONFIG [CONFIG...]",
    description = "Display detailed information on one or more configs")
final class ConfigInspectCommand extends PayloadInspectCommand<Config> {
  ConfigInspectCommand() {
    super(Lookup.CONFIGS);
  }

  @Override
  CompletableFuture<List<Config>> candidates(Dockerd daemon) {
    return daemon.configs().candidates(arguments());
  }

  @Override
  Map<String, Object> json(Config config) {
    return ConfigJson.of(config);
  }

  @Override
  String text(Config config) {
    return PayloadText.of(config);
  }
}
