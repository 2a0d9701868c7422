package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Kind of stored object, with accessors for the fields that all kinds share.
 *
 * @param <T> the protobuf class of the objects
 */
public final class ObjectKind<T> {
  /** Nodes; their name is the hostname they reported, and need not be unique. */
  public static final ObjectKind<Node> NODE =
      new ObjectKind<>(
          0,
          "node",
          Node::getId,
          node -> node.getSpec().getAnnotations().getName(),
          Node::getMeta,
          (node, meta) -> node.toBuilder().setMeta(meta).build(),
          Node::getSerializedSize);

  /** Services; names are unique and case-insensitive. */
  public static final ObjectKind<Service> SERVICE =
      new ObjectKind<>(
          1,
          "service",
          Service::getId,
          service -> service.getSpec().getAnnotations().getName(),
          Service::getMeta,
          (service, meta) -> service.toBuilder().setMeta(meta).build(),
          Service::getSerializedSize);

  /** Tasks. */
  public static final ObjectKind<Task> TASK =
      new ObjectKind<>(
          2,
          "task",
          Task::getId,
          _ -> "",
          Task::getMeta,
          (task, meta) -> task.toBuilder().setMeta(meta).build(),
          Task::getSerializedSize);

  /** The cluster; there is one, named "default". */
  public static final ObjectKind<Cluster> CLUSTER =
      new ObjectKind<>(
          3,
          "cluster",
          Cluster::getId,
          cluster -> cluster.getSpec().getAnnotations().getName(),
          Cluster::getMeta,
          (cluster, meta) -> cluster.toBuilder().setMeta(meta).build(),
          Cluster::getSerializedSize);

  /** Networks; names are unique and case-insensitive. */
  public static final ObjectKind<Network> NETWORK =
      new ObjectKind<>(
          4,
          "network",
          Network::getId,
          network -> network.getSpec().getAnnotations().getName(),
          Network::getMeta,
          (network, meta) -> network.toBuilder().setMeta(meta).build(),
          Network::getSerializedSize);

  /** Secrets; names are unique and case-insensitive. */
  public static final ObjectKind<Secret> SECRET =
      new ObjectKind<>(
          5,
          "secret",
          Secret::getId,
          secret -> secret.getSpec().getAnnotations().getName(),
          Secret::getMeta,
          (secret, meta) -> secret.toBuilder().setMeta(meta).build(),
          Secret::getSerializedSize);

  /** Configs; names are unique and case-insensitive. */
  public static final ObjectKind<Config> CONFIG =
      new ObjectKind<>(
          6,
          "config",
          Config::getId,
          config -> config.getSpec().getAnnotations().getName(),
          Config::getMeta,
          (config, meta) -> config.toBuilder().setMeta(meta).build(),
          Config::getSerializedSize);

  /** All kinds, in the order in which snapshots keep them. */
  public static final List<ObjectKind<?>> ALL =
      List.of(NODE, SERVICE, TASK, CLUSTER, NETWORK, SECRET, CONFIG);

  private final int position;
  private final String noun;
  private final Function<T, String> id;
  private final Function<T, String> name;
  private final Function<T, Meta> meta;
  private final BiFunction<T, Meta, T> withMeta;
  private final ToIntFunction<T> bytes;

  private ObjectKind(
      int position,
      String noun,
      Function<T, String> id,
      Function<T, String> name,
      Function<T, Meta> meta,
      BiFunction<T, Meta, T> withMeta,
      ToIntFunction<T> bytes) {
    this.position = position;
    this.noun = noun;
    this.id = id;
    this.name = name;
    this.meta = meta;
    this.withMeta = withMeta;
    this.bytes = bytes;
  }

  /** Returns the kind's index in {@link #ALL}. */
  int position() {
    return position;
  }

  /** Returns whether names must be unique within this kind. */
  boolean isUniquelyNamed() {
    return this == SERVICE || this == NETWORK || this == SECRET || this == CONFIG;
  }

  /** Returns the kind's lower-case name for error messages. */
  public String noun() {
    return noun;
  }

  /** Returns the object's id. */
  public String id(T object) {
    return id.apply(object);
  }

  /** Returns the object's name; empty if it has none. */
  public String name(T object) {
    return name.apply(object);
  }

  /** Returns the object's version and timestamps. */
  public Meta meta(T object) {
    return meta.apply(object);
  }

  /** Returns a copy of the object with the given version and timestamps. */
  public T withMeta(T object, Meta meta) {
    return withMeta.apply(object, meta);
  }

  /** Returns the object's serialized size. */
  int bytes(T object) {
    return bytes.applyAsInt(object);
  }

  @Override
  public String toString() {
    return noun;
  }
}
