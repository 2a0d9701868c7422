package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts nodes to and from JSON. */
public final class NodeJson {
  private static final Shape SPEC =
      Shape.of(
          "NodeSpec",
          NodeSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          EnumParts.anyCaseWord("Role", "desired_role", "invalid Role: \"%s\""),
          EnumParts.anyCaseWord("Availability", "availability", "invalid Availability: \"%s\""));

  private static final Shape PLUGIN =
      Shape.of(
          "PluginDescription",
          NodeDescription.Plugin.getDefaultInstance(),
          ScalarParts.text("Type", "type"),
          ScalarParts.text("Name", "name"));

  private static final Shape DESCRIPTION =
      Shape.of(
          "NodeDescription",
          NodeDescription.getDefaultInstance(),
          ScalarParts.text("Hostname", "hostname"),
          NestedParts.objectAlways("Platform", "platform", CommonShapes.PLATFORM),
          NestedParts.objectAlways("Resources", "resources", CommonShapes.RESOURCES),
          NestedParts.group(
              "Engine",
              "EngineDescription",
              ScalarParts.text("EngineVersion", "engine_version"),
              NestedParts.map("Labels", "engine_labels"),
              NestedParts.objects("Plugins", "plugins", PLUGIN)));

  private static final Shape STATUS =
      Shape.of(
          "NodeStatus",
          NodeStatus.getDefaultInstance(),
          EnumParts.anyWord("State", "state"),
          ScalarParts.text("Message", "message"),
          ScalarParts.host("Addr", "address"));

  private static final Shape MANAGER =
      Shape.of(
          "ManagerStatus",
          ManagerStatus.getDefaultInstance(),
          ScalarParts.flag("Leader", "leader"),
          EnumParts.anyWord("Reachability", "reachability"),
          ScalarParts.text("Addr", "address"));

  private static final Shape NODE =
      Shape.of(
          "Node",
          Node.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          NestedParts.objectAlways("Spec", "spec", SPEC),
          NestedParts.objectAlways("Description", "description", DESCRIPTION),
          NestedParts.objectAlways("Status", "status", STATUS),
          NestedParts.object("ManagerStatus", "manager_status", MANAGER));

  private NodeJson() {}

  /** Returns a node without {@code TLSInfo}. */
  public static Map<String, Object> of(Node node) {
    return NODE.write(node);
  }

  /** Returns a node with {@code Description.TLSInfo}. */
  public static Map<String, Object> of(Node node, TlsInfo trusted) {
    Map<String, Object> json = of(node);
    Map<String, Object> description = new LinkedHashMap<>(DESCRIPTION.write(node.getDescription()));
    description.put("TLSInfo", trusted.json());
    json.put("Description", description);
    return json;
  }

  /**
   * Parses the output of {@link #of(Node)}, which lacks the current role and the network addresses.
   *
   * @throws JsonException if a field is invalid
   */
  public static Node read(Object json) {
    return (Node) NODE.readRoot(json);
  }

  /**
   * Parses the body of {@code POST /nodes/{id}/update}.
   *
   * @throws JsonException if a field is invalid, or role or availability is missing
   */
  public static NodeSpec readSpec(Object body) {
    var fields = JsonFields.root("NodeSpec", body);
    for (String name : new String[] {"Role", "Availability"}) {
      if (fields.text(name).orElse("").isEmpty()) {
        throw new JsonException("invalid " + name + ": \"\"");
      }
    }
    return (NodeSpec) SPEC.readRoot(body);
  }

  /** Returns the spec as clients send it. */
  public static Map<String, Object> spec(NodeSpec spec) {
    return SPEC.write(spec);
  }
}
