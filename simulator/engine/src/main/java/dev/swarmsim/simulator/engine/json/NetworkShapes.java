package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Map;

/** JSON mapping of networks embedded in tasks, which differs from that of {@code GET /networks}. */
final class NetworkShapes {
  private static final Shape CONFIG =
      Shape.of(
          "IPAMConfig",
          IpamConfig.getDefaultInstance(),
          ScalarParts.text("Subnet", "subnet"),
          ScalarParts.text("Range", "range"),
          ScalarParts.text("Gateway", "gateway"));

  private static final Shape IPAM =
      Shape.of(
          "IPAMOptions",
          IpamOptions.getDefaultInstance(),
          NestedParts.objectOrEmpty("Driver", "driver", CommonShapes.DRIVER),
          NestedParts.objects("Configs", "configs", CONFIG));

  private static final Shape SPEC =
      Shape.of(
          "NetworkSpec",
          NetworkSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          NestedParts.object("DriverConfiguration", "driver", CommonShapes.DRIVER),
          ScalarParts.flag("IPv6Enabled", "ipv6"),
          ScalarParts.flag("Internal", "internal"),
          ScalarParts.flag("Attachable", "attachable"),
          ScalarParts.flag("Ingress", "ingress"),
          NestedParts.object("IPAMOptions", "ipam", IPAM),
          configFrom(),
          CustomParts.constant("Scope", "swarm"));

  static final Shape NETWORK =
      Shape.of(
          "Network",
          Network.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          NestedParts.objectAlways("Spec", "spec", SPEC),
          NestedParts.object("DriverState", "driver_state", CommonShapes.DRIVER),
          NestedParts.object("IPAMOptions", "ipam", IPAM));

  private NetworkShapes() {}

  private static Part configFrom() {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        String network = ((NetworkSpec) from).getConfigFrom();
        if (!network.isEmpty()) {
          to.put("ConfigFrom", Map.of("Network", network));
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        from.object("ConfigFrom", "ConfigReference")
            .flatMap(reference -> reference.text("Network"))
            .ifPresent(((NetworkSpec.Builder) to)::setConfigFrom);
      }
    };
  }
}
