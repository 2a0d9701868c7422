package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Control requests for configs. */
final class ConfigBackend extends PayloadBackend<Config, ConfigSpec> {
  private final ControlClient control;

  ConfigBackend(ControlClient control) {
    super(Lookup.CONFIGS, config -> config.getSpec().getAnnotations());
    this.control = control;
  }

  @Override
  public CompletableFuture<List<Config>> candidates(List<String> references) {
    return control
        .send(r -> r.getListConfigsBuilder().addAllReferences(references))
        .thenApply(reply -> reply.getConfigs().getConfigsList());
  }

  @Override
  public CompletableFuture<List<Config>> list(PayloadFilter filter) {
    filter.filters().allowKeys("id", "label", "name");
    return super.list(filter);
  }

  @Override
  public CompletableFuture<String> create(ConfigSpec spec) {
    return control
        .send(r -> r.getCreateConfigBuilder().setSpec(spec))
        .thenApply(reply -> reply.getConfig().getId());
  }

  @Override
  public CompletableFuture<Void> update(Config config, long version, ConfigSpec spec) {
    return control.write(
        r -> r.getUpdateConfigBuilder().setId(config.getId()).setVersion(version).setSpec(spec));
  }

  @Override
  public CompletableFuture<Void> remove(Config config) {
    return control.write(r -> r.getRemoveConfigBuilder().setId(config.getId()));
  }
}
