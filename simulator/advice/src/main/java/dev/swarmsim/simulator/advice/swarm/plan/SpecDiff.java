package dev.swarmsim.simulator.advice.swarm.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares two specs setting by setting. It walks their protobuf fields, so a new field is compared
 * without a change here.
 */
public final class SpecDiff {
  /** Levels of a spec that add nothing to the name of a setting. */
  private static final Set<String> UNNAMED =
      Set.of("spec", "annotations", "task", "container", "replicated");

  private static final Set<String> PRIVATE =
      Set.of("env", "command", "args", "test", "labels", "options", "driver_options");
  private static final Set<String> DURATIONS =
      Set.of(
          "delay",
          "monitor",
          "window",
          "interval",
          "timeout",
          "start_period",
          "start_interval",
          "stop_grace_period",
          "heartbeat_period",
          "node_certificate_expiry");
  private static final Set<String> COMMAND_LINES = Set.of("command", "args", "test");
  private static final Set<String> REDUNDANT =
      Set.of("membership_pending", "secret_id", "config_id", "ca_certificate");
  private static final Map<String, String> RENAMED =
      Map.of("nano_cpus", "cpus", "memory_bytes", "memory", "desired_role", "role");

  private final Map<String, String> networkNames = new HashMap<>();
  private final boolean withValues;

  /** A setting's value for comparison and its text for display. */
  private record Leaf(Object value, String text) {}

  /**
   * @param withValues whether to show private values, such as those of environment variables
   */
  public SpecDiff(StoreView before, StoreView after, boolean withValues) {
    this.withValues = withValues;
    for (StoreView store : List.of(before, after)) {
      store
          .all(ObjectKind.NETWORK)
          .forEach(network -> networkNames.put(network.getId(), ObjectKind.NETWORK.name(network)));
    }
  }

  /** Returns the settings that differ, ordered by name. */
  public List<ObjectChange.Setting> between(Message before, Message after) {
    SortedMap<String, Leaf> old = flatten(before, after);
    SortedMap<String, Leaf> now = flatten(after, before);
    var names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    var settings = new ArrayList<ObjectChange.Setting>();
    for (String name : names) {
      Optional<Leaf> from = Optional.ofNullable(old.get(name));
      Optional<Leaf> to = Optional.ofNullable(now.get(name));
      if (!from.map(Leaf::value).equals(to.map(Leaf::value))) {
        settings.add(new ObjectChange.Setting(name, from.map(Leaf::text), to.map(Leaf::text)));
      }
    }
    return settings;
  }

  private SortedMap<String, Leaf> flatten(Message spec, Message other) {
    var leaves = new TreeMap<String, Leaf>();
    // Node labels are what constraints name, so they are public.
    walk("", spec, other, withValues || spec instanceof NodeSpec, leaves);
    leaves.keySet().removeIf(name -> name.contains("labels.com.docker.stack."));
    return leaves;
  }

  /** Adds a message's settings; a zero counts as a setting where the other side has a value. */
  private void walk(
      String prefix, Message message, Message other, boolean open, Map<String, Leaf> leaves) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      String key = field.getName();
      String name =
          prefix
              + (message instanceof ContainerSpec && key.equals("labels")
                  ? "container_labels"
                  : RENAMED.getOrDefault(key, key));
      Object value = message.getField(field);
      if (REDUNDANT.contains(key)) {
        continue;
      }
      if (value instanceof List<?> items) {
        addList(name, field, items, (List<?>) other.getField(field), open, leaves);
      } else if (value instanceof Message nested) {
        if (message.hasField(field)) {
          walk(
              UNNAMED.contains(key) ? prefix : name + ".",
              nested,
              (Message) other.getField(field),
              open,
              leaves);
        }
      } else if (message.hasField(field)
          || (!field.hasPresence() && other.hasField(field) && !(value instanceof String))) {
        leaves.put(name, new Leaf(value, scalar(key, value)));
      }
    }
  }

  private void addList(
      String name,
      FieldDescriptor field,
      List<?> items,
      List<?> otherItems,
      boolean open,
      Map<String, Leaf> leaves) {
    boolean shown = open || !PRIVATE.contains(field.getName());
    if (field.isMapField()) {
      for (Object item : items) {
        Message entry = (Message) item;
        List<FieldDescriptor> parts = entry.getDescriptorForType().getFields();
        leaves.put(
            name + "." + entry.getField(parts.get(0)),
            text(entry.getField(parts.get(1)).toString(), shown));
      }
    } else if (field.getName().equals("env")) {
      int unnamed = 0;
      for (Object item : items) {
        if (!HiddenValues.isNamedVariable(item.toString())) {
          leaves.put(name + "[" + unnamed++ + "]", text(item.toString(), shown));
          continue;
        }
        String[] pair = item.toString().split("=", 2);
        leaves.put(name + "." + pair[0], text(pair.length == 2 ? pair[1] : "", shown));
      }
    } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      Map<String, Message> counterparts = byIdentity(otherItems);
      byIdentity(items)
          .forEach((identity, item) ->
              addItem(
                  name + "[" + identity + "]",
                  item,
                  Optional.ofNullable(counterparts.get(identity)),
                  open,
                  leaves));
    } else if (!items.isEmpty()) {
      List<String> words = items.stream().map(Object::toString).toList();
      leaves.put(
          name,
          new Leaf(
              words,
              text(String.join(COMMAND_LINES.contains(field.getName()) ? " " : ", ", words), shown)
                  .text()));
    }
  }

  /** Adds a mount, port or the like: field by field if it changes, in one line if it is new. */
  private void addItem(
      String name,
      Message item,
      Optional<Message> counterpart,
      boolean open,
      Map<String, Leaf> leaves) {
    if (counterpart.isPresent()) {
      walk(name + ".", item, counterpart.get(), open, leaves);
      return;
    }
    leaves.put(
        name,
        new Leaf(
            item,
            flatten(item, item).entrySet().stream()
                .map(part -> part.getKey() + "=" + part.getValue().text())
                .collect(Collectors.joining(" "))));
  }

  private Map<String, Message> byIdentity(List<?> items) {
    var named = new TreeMap<String, Message>();
    for (Object item : items) {
      String identity =
          switch (item) {
            case Mount mount -> mount.getTarget();
            case PortConfig port -> port.getTargetPort() + "/" + Prose.word(port.getProtocol());
            case SecretReference secret -> secret.getFile().getName();
            case ConfigReference config -> config.getFile().getName();
            case NetworkAttachmentConfig network -> scalar("target", network.getTarget());
            case Ulimit limit -> limit.getName();
            case GenericResource resource -> resource.getKind();
            default -> Integer.toString(named.size());
          };
      named.put(
          named.containsKey(identity) ? identity + " #" + (named.size() + 1) : identity,
          (Message) item);
    }
    return named;
  }

  private static Leaf text(String value, boolean shown) {
    return new Leaf(value, shown && !HiddenValues.isHidden(value) ? value : Advice.HIDDEN);
  }

  private String scalar(String key, Object value) {
    return switch (value) {
      case ByteString data -> Advice.HIDDEN;
      case String token when token.startsWith("SWMTKN") || token.startsWith("SWMKEY") ->
          Advice.HIDDEN;
      case EnumValueDescriptor constant -> Prose.word(constant.getName());
      case Long nanos when DURATIONS.contains(key) && nanos >= 0 -> Durations.format(nanos);
      case Long bytes when key.endsWith("_bytes") && bytes > 0 -> ByteSizes.format(bytes);
      case Long nanoCpus when key.equals("nano_cpus") -> NodeFault.Shrink.decimal(nanoCpus);
      case Integer mode when key.equals("mode") -> "0" + Integer.toOctalString(mode);
      case String id when key.equals("target") -> networkNames.getOrDefault(id, id);
      default -> value.toString();
    };
  }
}
