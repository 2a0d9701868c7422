package dev.swarmsim.simulator.swarm.clients;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.run.history.ObjectModel;
import java.util.Optional;

/**
 * Maps keys to configs. The current value is a label; the config's immutable data is the initial
 * value.
 */
final class Registers {
  private static final String LABEL = "value";

  private Registers() {}

  /**
   * The state of a key as a client read it.
   *
   * @param id the config's id
   * @param version the version it had
   */
  record Entry(String id, long version, ObjectModel.Held held) {}

  static ControlRequest list(String key) {
    return ControlRequest.newBuilder()
        .setListConfigs(ControlRequest.ListConfigs.newBuilder().addReferences(key))
        .build();
  }

  /** Finds a key in a list of configs; empty if it does not exist. */
  static Optional<Entry> find(ControlReply reply, String key) {
    return reply.getConfigs().getConfigsList().stream()
        .filter(config -> config.getSpec().getAnnotations().getName().equals(key))
        .findFirst()
        .map(Registers::entry);
  }

  /** Extracts the state of a key from its config. */
  static Entry entry(Config config) {
    return new Entry(
        config.getId(),
        config.getMeta().getVersion(),
        new ObjectModel.Held(
            config.getSpec().getData().toStringUtf8(),
            config.getSpec().getAnnotations().getLabelsOrDefault(LABEL, "")));
  }

  static ControlRequest create(String key, String value) {
    return ControlRequest.newBuilder()
        .setCreateConfig(
            ControlRequest.CreateConfig.newBuilder()
                .setSpec(spec(key, value).setData(ByteString.copyFromUtf8(value))))
        .build();
  }

  static ControlRequest replace(String key, Entry seen, String value) {
    return ControlRequest.newBuilder()
        .setUpdateConfig(
            ControlRequest.UpdateConfig.newBuilder()
                .setId(seen.id())
                .setVersion(seen.version())
                .setSpec(spec(key, value)))
        .build();
  }

  static ControlRequest remove(Entry seen) {
    return ControlRequest.newBuilder()
        .setRemoveConfig(ControlRequest.RemoveConfig.newBuilder().setId(seen.id()))
        .build();
  }

  private static ConfigSpec.Builder spec(String key, String value) {
    return ConfigSpec.newBuilder()
        .setAnnotations(Annotations.newBuilder().setName(key).putLabels(LABEL, value));
  }
}
