package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest.CreateConfig;
import dev.swarmsim.scheduler.model.ControlRequest.ListConfigs;
import dev.swarmsim.scheduler.model.ControlRequest.RemoveConfig;
import dev.swarmsim.scheduler.model.ControlRequest.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.random.RandomGenerator;

/**
 * Creates, updates, removes and lists configs (SwarmKit, {@code controlapi/config.go}). Unlike
 * secrets, configs are listed with their data.
 */
final class ConfigControl {
  private final RandomGenerator random;

  ConfigControl(RandomGenerator random) {
    this.random = random;
  }

  /** Creates a config with 1 to 1,023,999 bytes of immutable data. */
  Write create(CreateConfig request) {
    var spec = request.getSpec();
    PayloadRules.checkName(spec.getAnnotations());
    PayloadRules.CONFIG.checkSize(spec.getData().size());
    String id = Ids.next(random);
    String name = spec.getAnnotations().getName();
    return new Write(
        "create config " + name,
        tx -> {
          PayloadRules.CONFIG.requireFree(tx.named(ObjectKind.CONFIG, name).isEmpty(), name);
          tx.create(ObjectKind.CONFIG, Config.newBuilder().setId(id).setSpec(spec).build());
        },
        view -> config(view, id));
  }

  /** Updates the labels, the only mutable part. Omitted data counts as unchanged. */
  Write update(UpdateConfig request) {
    String id = request.getId();
    ConfigSpec requested = request.getSpec();
    return new Write(
        "update config " + id,
        tx -> {
          Config stored = stored(tx, id);
          PayloadRules.requireLabelsOnly(
              stored.getSpec().getAnnotations(),
              requested.getAnnotations(),
              stored.getSpec().getData(),
              requested.getData());
          var changed = stored.toBuilder();
          changed.getMetaBuilder().setVersion(request.getVersion());
          PayloadRules.relabel(
              changed.getSpecBuilder().getAnnotationsBuilder(), requested.getAnnotations());
          tx.update(ObjectKind.CONFIG, changed.build());
        },
        view -> config(view, id));
  }

  /** Removes a config. Fails while a service uses it. */
  Write remove(RemoveConfig request) {
    String id = request.getId();
    return new Write(
        "remove config " + id,
        tx -> {
          Config stored = stored(tx, id);
          PayloadRules.CONFIG.requireUnused(
              tx, stored.getSpec().getAnnotations().getName(), spec -> uses(spec, id));
          tx.delete(ObjectKind.CONFIG, id);
        },
        _ -> Write.DONE);
  }

  ControlReply list(StoreView view, ListConfigs request) {
    var configs =
        ControlReply.Configs.newBuilder()
            .addAllConfigs(Candidates.of(view, ObjectKind.CONFIG, request.getReferencesList()));
    return ControlReply.newBuilder().setConfigs(configs).build();
  }

  private static boolean uses(ContainerSpec spec, String id) {
    for (int i = 0; i < spec.getConfigsCount(); i++) {
      if (spec.getConfigs(i).getConfigId().equals(id)) {
        return true;
      }
    }
    return false;
  }

  private static Config stored(StoreView view, String id) {
    return view.get(ObjectKind.CONFIG, id)
        .orElseThrow(() -> ControlException.notFound("config " + id + " not found"));
  }

  private static ControlReply config(StoreView view, String id) {
    return ControlReply.newBuilder().setConfig(stored(view, id)).build();
  }
}
