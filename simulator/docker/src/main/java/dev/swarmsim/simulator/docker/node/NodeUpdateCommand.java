package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.engine.json.NodeJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Changes a node's availability, role or labels. */
@Command(
    name = "docker node update",
    customSynopsis = "docker node update [OPTIONS] NODE",
    description = "Update a node")
final class NodeUpdateCommand extends Subcommand {
  @Option(names = "--availability", paramLabel = "WORD", description = "active, pause or drain.")
  private String availability;

  @Option(names = "--role", paramLabel = "ROLE", description = "worker or manager.")
  private String role;

  @Option(names = "--label-add", paramLabel = "KEY=VALUE", description = "Adds a label.")
  private List<String> labelAdd = new ArrayList<>();

  @Option(names = "--label-rm", paramLabel = "KEY", description = "Removes one.")
  private List<String> labelRm = new ArrayList<>();

  @Override
  public void check() {
    applyWords(NodeSpec.newBuilder());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String reference = arguments().getFirst();
    var daemon = context.daemon();
    return daemon
        .nodes()
        .find(reference)
        .thenCompose(node -> daemon.nodes().update(node, edited(node)))
        .thenAccept(_ -> context.print(reference));
  }

  private NodeSpec edited(Node node) {
    var spec = node.getSpec().toBuilder();
    applyWords(spec);
    SortedMap<String, String> labels = new TreeMap<>(spec.getAnnotations().getLabelsMap());
    labels.putAll(SpecEdits.labels(labelAdd));
    for (String label : labelRm) {
      if (labels.remove(label) == null) {
        throw DockerException.refusal("key " + label + " doesn't exist in node's labels");
      }
    }
    spec.getAnnotationsBuilder().clearLabels().putAllLabels(labels);
    return spec.build();
  }

  private void applyWords(NodeSpec.Builder spec) {
    Map<String, Object> json = NodeJson.spec(spec.build());
    if (role != null) {
      json.put("Role", role);
    }
    if (availability != null) {
      json.put("Availability", availability);
    }
    try {
      NodeSpec parsed = NodeJson.readSpec(json);
      spec.setDesiredRole(parsed.getDesiredRole()).setAvailability(parsed.getAvailability());
    } catch (JsonException invalid) {
      throw DockerException.daemon(invalid.getMessage());
    }
  }
}
