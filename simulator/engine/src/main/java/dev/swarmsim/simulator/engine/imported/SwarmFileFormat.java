package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a swarm file: one JSON document with one Engine API object per line. Tasks refer to
 * their spec and networks instead of repeating them.
 */
final class SwarmFileFormat {
  private static final String FAMILY = "swarmsim swarm ";
  private static final String FORMAT = FAMILY + 1;
  private static final String SPEC_INDEX = "SpecIndex";

  private SwarmFileFormat() {}

  /**
   * The content of a file, with the {@link PublicParts} of its hidden values.
   *
   * @param keyId names one of the {@link HashKeys}; may be empty
   */
  record Content(SwarmCapture capture, SortedMap<String, String> publicParts, String keyId) {}

  static String write(SwarmCapture keyed, SortedMap<String, String> publicParts) {
    // For a reader who lacks the key, the file is the same as after --forget-key.
    String keyId = HashKeys.idOf(keyed.hidden());
    SwarmCapture capture = keyId.isEmpty() ? keyed : keyed.withoutKey();
    StoreSnapshot objects = capture.objects();
    var specs = new LinkedHashMap<TaskSpec, Integer>();
    objects.getTasksList().forEach(task -> specs.putIfAbsent(task.getSpec(), specs.size()));
    return Stream.of(
            field("format", FORMAT),
            field("captured", Rfc3339.text(capture.capturedNanos())),
            field("hashKey", capture.hidden().key()),
            keyId.isEmpty() ? "" : field("hashKeyId", keyId),
            publicParts.isEmpty() ? "" : field("publicParts", publicParts),
            list("notes", capture.notes(), note -> note),
            field("swarm", ClusterJson.info(objects.getClusters(0), Optional.empty())),
            list("nodes", objects.getNodesList(), NodeJson::of),
            list("networks", objects.getNetworksList(), NetworkJson::attached),
            list("secrets", objects.getSecretsList(), SwarmFileFormat::withoutData),
            list("configs", objects.getConfigsList(), ConfigJson::of),
            list("services", objects.getServicesList(), ServiceJson::of),
            list(
                "taskSpecs",
                specs.keySet(),
                spec -> TaskJson.of(Task.newBuilder().setSpec(spec).build()).get("Spec")),
            list("tasks", objects.getTasksList(), task -> task(task, specs.get(task.getSpec()))))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining(",\n", "{", "}\n"));
  }

  private static String field(String key, Object value) {
    return "\"" + key + "\": " + Json.compact(value);
  }

  private static <T> String list(String key, Collection<T> items, Function<T, Object> json) {
    return items.stream()
        .map(item -> "\n  " + Json.compact(json.apply(item)))
        .collect(Collectors.joining(",", "\"" + key + "\": [", "\n]"));
  }

  private static Object withoutData(Secret secret) {
    return SecretJson.of(
        secret.toBuilder().setSpec(secret.getSpec().toBuilder().clearData()).build());
  }

  private static Object task(Task task, int specIndex) {
    Map<String, Object> json = TaskJson.of(task.toBuilder().clearSpec().clearNetworks().build());
    json.remove("Spec");
    json.remove("Labels");
    json.put(SPEC_INDEX, specIndex);
    if (task.getNetworksCount() > 0) {
      json.put(
          "NetworksAttachments",
          task.getNetworksList().stream().map(SwarmFileFormat::attachment).toList());
    }
    return json;
  }

  private static Object attachment(NetworkAttachment attachment) {
    return new JsonObject()
        .put("Network", Map.of("ID", attachment.getNetwork().getId()))
        .putIfAny("Addresses", attachment.getAddressesList())
        .build();
  }

  static Content read(String text) {
    try {
      var file = new JsonTree(Json.parseWhole(text));
      String format = file.text("format");
      if (!format.equals(FORMAT)) {
        throw new ImportException(
            format.startsWith(FAMILY)
                ? "the format \"" + format + "\" needs a newer swarmsim"
                : "not a swarm file; swarmsim import converts the output of docker into one");
      }
      var capture =
          new SwarmCapture(
              objects(file),
              Rfc3339.nanos(file.text("captured")),
              new HiddenValues(file.text("hashKey")),
              file.items("notes").stream().map(JsonTree::text).toList());
      var publicParts = new TreeMap<String, String>();
      if (file.at("publicParts").value() instanceof Map<?, ?> parts) {
        parts.forEach((key, part) -> publicParts.put(key.toString(), String.valueOf(part)));
      }
      String keyId = file.text("hashKeyId");
      return new Content(capture.withKey(HashKeys.find(keyId)), publicParts, keyId);
    } catch (JsonException invalid) {
      throw new ImportException(
          "not a swarm file, or a damaged one ("
              + invalid.getMessage()
              + "); write it with swarmsim import");
    }
  }

  private static StoreSnapshot objects(JsonTree file) {
    List<TaskSpec> specs =
        each(
            file,
            "taskSpecs",
            spec -> TaskJson.read(Collections.singletonMap("Spec", spec)).getSpec());
    return StoreSnapshot.newBuilder()
        .addClusters(ClusterJson.read(file.at("swarm").value()))
        .addAllNodes(each(file, "nodes", NodeJson::read))
        .addAllNetworks(each(file, "networks", NetworkJson::readAttached))
        .addAllSecrets(each(file, "secrets", SecretJson::read))
        .addAllConfigs(each(file, "configs", ConfigJson::read))
        .addAllServices(each(file, "services", ServiceJson::read))
        .addAllTasks(each(file, "tasks", task -> readTask(task, specs)))
        .build();
  }

  private static Task readTask(Object json, List<TaskSpec> specs) {
    if (new JsonTree(json).at(SPEC_INDEX).value() instanceof Long index
        && index >= 0
        && index < specs.size()) {
      return TaskJson.read(json).toBuilder().setSpec(specs.get(index.intValue())).build();
    }
    throw new JsonException(SPEC_INDEX + " is not an index into taskSpecs");
  }

  private static <T> List<T> each(JsonTree file, String key, Function<Object, T> reader) {
    if (!(file.at(key).value() instanceof List<?> items)) {
      throw new JsonException("no list \"" + key + "\"");
    }
    var read = new ArrayList<T>();
    var ids = new HashSet<String>();
    for (Object item : items) {
      try {
        String id = new JsonTree(item).text("ID");
        if (!key.equals("taskSpecs") && (id.isEmpty() || !ids.add(id))) {
          throw new JsonException("its ID is missing or not unique");
        }
        read.add(reader.apply(item));
      } catch (JsonException invalid) {
        throw new JsonException(key + "[" + read.size() + "]: " + invalid.getMessage());
      }
    }
    return read;
  }
}
