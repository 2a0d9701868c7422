package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.VirtualIp;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Map;

/** JSON mapping of service endpoints and ports. */
final class EndpointShapes {
  static final Shape PORT =
      Shape.of(
          "PortConfig",
          PortConfig.getDefaultInstance(),
          ScalarParts.text("Name", "name"),
          EnumParts.anyWord("Protocol", "protocol"),
          ScalarParts.number("TargetPort", "target_port", "uint32"),
          ScalarParts.number("PublishedPort", "published_port", "uint32"),
          EnumParts.anyWord("PublishMode", "publish_mode"));

  static final Shape SPEC =
      Shape.of(
          "EndpointSpec",
          EndpointSpec.getDefaultInstance(),
          EnumParts.word("Mode", "mode", "invalid resolution mode: \"%s\""),
          NestedParts.objects("Ports", "ports", PORT));

  private static final Shape VIRTUAL_IP =
      Shape.of(
          "EndpointVirtualIP",
          VirtualIp.getDefaultInstance(),
          ScalarParts.text("NetworkID", "network_id"),
          ScalarParts.text("Addr", "address"));

  private static final Shape ALLOCATED =
      Shape.of(
          "Endpoint",
          Endpoint.getDefaultInstance(),
          NestedParts.objectOrEmpty("Spec", "spec", SPEC),
          NestedParts.objects("Ports", "ports", PORT),
          NestedParts.objects("VirtualIPs", "virtual_ips", VIRTUAL_IP));

  private EndpointShapes() {}

  /** Where neither ports nor addresses were ever allocated, Docker shows an empty spec. */
  static Part allocated() {
    Part filled = NestedParts.object("Endpoint", "endpoint", ALLOCATED);
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        Endpoint endpoint = ((Service) from).getEndpoint();
        if (endpoint.getPortsCount() == 0
            && endpoint.getVirtualIpsCount() == 0
            && !endpoint.getReleased()) {
          to.put("Endpoint", Map.of("Spec", Map.of()));
        } else {
          filled.write(from, to);
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        filled.read(from, to);
      }
    };
  }
}
