package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.StoreException.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Open transaction that buffers writes on top of an unmodified store. Each written object yields
 * one change, from its stored state to its last write, ordered by first write. An object created
 * and deleted in the same transaction yields none.
 */
final class Overlay implements Transaction {
  private final StoreTables base;
  private final long nowNanos;
  private final long wallNanos;
  private final long commitIndex;

  /** Writes by kind position, then by id. The maps are created lazily. */
  private final List<Map<String, Write<?>>> byKind =
      new ArrayList<>(Collections.nCopies(ObjectKind.ALL.size(), Map.of()));

  /** All writes, in the order in which their objects were first written. */
  private final List<Write<?>> order = new ArrayList<>();

  /** Number of writes so far; {@code bytes} is their total size. */
  private int changes;

  private long bytes;

  /** Last metadata written, shared by objects that were created together. */
  private Meta stamp = Meta.getDefaultInstance();

  /** State of one object in the store and in this transaction. */
  private static final class Write<T> {
    private final ObjectKind<T> kind;
    private final String id;
    private final Optional<T> before;
    private Optional<T> after;

    Write(ObjectKind<T> kind, String id, Optional<T> before) {
      this.kind = kind;
      this.id = id;
      this.before = before;
      this.after = before;
    }

    Optional<Change<T>> change() {
      return Change.between(kind, before, after);
    }
  }

  Overlay(StoreTables base, long nowNanos, long wallNanos, long commitIndex) {
    this.base = base;
    this.nowNanos = nowNanos;
    this.wallNanos = wallNanos;
    this.commitIndex = commitIndex;
  }

  @Override
  public long nowNanos() {
    return nowNanos;
  }

  @Override
  public long wallNanos() {
    return wallNanos;
  }

  @Override
  public boolean isFull() {
    return changes >= StoreLimits.MAX_BATCH_CHANGES || bytes >= StoreLimits.MAX_BATCH_BYTES;
  }

  @Override
  public <T> Optional<T> get(ObjectKind<T> kind, String id) {
    Write<T> write = writes(kind).get(id);
    return write == null ? base.get(kind, id) : write.after;
  }

  @Override
  public <T> List<T> all(ObjectKind<T> kind) {
    return merged(kind, base.all(kind), _ -> true);
  }

  @Override
  public <T> Optional<T> named(ObjectKind<T> kind, String name) {
    String key = StoreTables.nameKey(name);
    for (Write<T> write : writes(kind).values()) {
      if (write.after.isPresent()
          && StoreTables.nameKey(kind.name(write.after.get())).equals(key)) {
        return write.after;
      }
    }
    return base.named(kind, name).filter(object -> !writes(kind).containsKey(kind.id(object)));
  }

  @Override
  public List<Task> tasksOfService(String serviceId) {
    return tasksWith(Task::getServiceId, serviceId, base.tasksOfService(serviceId));
  }

  @Override
  public List<Task> tasksOfNode(String nodeId) {
    return tasksWith(Task::getNodeId, nodeId, base.tasksOfNode(nodeId));
  }

  @Override
  public long replicas() {
    long replicas = base.replicas();
    for (Write<Service> write : writes(ObjectKind.SERVICE).values()) {
      replicas += Replicas.of(write.after) - Replicas.of(write.before);
    }
    return replicas;
  }

  private List<Task> tasksWith(Function<Task, String> key, String value, List<Task> below) {
    return value.isEmpty()
        ? List.of()
        : merged(ObjectKind.TASK, below, task -> key.apply(task).equals(value));
  }

  @Override
  public <T> void create(ObjectKind<T> kind, T object) {
    String id = kind.id(object);
    if (id.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot create a " + kind.noun() + " without an id; generate one with Ids.next");
    }
    if (get(kind, id).isPresent()) {
      throw new StoreException(Reason.EXISTS, "object already exists: " + kind.noun() + " " + id);
    }
    requireFreeName(kind, object);
    write(kind, object, wallNanos);
  }

  @Override
  public <T> void update(ObjectKind<T> kind, T object) {
    Meta stored = kind.meta(stored(kind, kind.id(object)));
    if (stored.getVersion() != kind.meta(object).getVersion()) {
      throw new StoreException(Reason.OUT_OF_SEQUENCE, "update out of sequence");
    }
    requireFreeName(kind, object);
    write(kind, object, stored.getCreatedAt());
  }

  @Override
  public <T> void delete(ObjectKind<T> kind, String id) {
    count(kind, stored(kind, id));
    touch(kind, id).after = Optional.empty();
  }

  /** Returns this transaction's changes as one Raft entry. */
  StoreActions actions() {
    if (order.isEmpty()) {
      return StoreActions.getDefaultInstance();
    }
    var actions = StoreActions.newBuilder();
    for (Write<?> write : order) {
      write.change().map(Change::toAction).ifPresent(actions::addActions);
    }
    return actions.build();
  }

  private <T> T stored(ObjectKind<T> kind, String id) {
    return get(kind, id)
        .orElseThrow(
            () -> new StoreException(Reason.NOT_FOUND, kind.noun() + " " + id + " not found"));
  }

  private <T> void requireFreeName(ObjectKind<T> kind, T object) {
    if (!kind.isUniquelyNamed()) {
      return;
    }
    String name = kind.name(object);
    var holder = named(kind, name).map(kind::id);
    if (holder.isPresent() && !holder.get().equals(kind.id(object))) {
      throw new StoreException(
          Reason.NAME_CONFLICT,
          "name conflicts with an existing object: "
              + kind.noun()
              + " "
              + name
              + " already exists");
    }
  }

  private <T> void write(ObjectKind<T> kind, T object, long createdAt) {
    if (stamp.getUpdatedAt() != wallNanos
        || stamp.getCreatedAt() != createdAt
        || stamp.getVersion() != commitIndex) {
      stamp =
          Meta.newBuilder()
              .setVersion(commitIndex)
              .setCreatedAt(createdAt)
              .setUpdatedAt(wallNanos)
              .build();
    }
    T stamped = kind.withMeta(object, stamp);
    count(kind, stamped);
    touch(kind, kind.id(object)).after = Optional.of(stamped);
  }

  private <T> void count(ObjectKind<T> kind, T written) {
    changes++;
    bytes += kind.bytes(written);
  }

  private <T> Write<T> touch(ObjectKind<T> kind, String id) {
    Map<String, Write<T>> writes = writes(kind);
    Write<T> known = writes.get(id);
    if (known != null) {
      return known;
    }
    var write = new Write<>(kind, id, base.get(kind, id));
    if (writes.isEmpty()) {
      byKind.set(kind.position(), new LinkedHashMap<>());
    }
    this.<T>writes(kind).put(id, write);
    order.add(write);
    return write;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Only writes of the kind are put at its position.
  private <T> Map<String, Write<T>> writes(ObjectKind<T> kind) {
    return (Map) byKind.get(kind.position());
  }

  /** Merges this transaction's writes into the stored objects that satisfy the condition. */
  private <T> List<T> merged(ObjectKind<T> kind, List<T> below, Predicate<T> condition) {
    List<Write<T>> relevant = new ArrayList<>();
    for (Write<T> write : writes(kind).values()) {
      if (write.before.filter(condition).isPresent() || write.after.filter(condition).isPresent()) {
        relevant.add(write);
      }
    }
    if (relevant.isEmpty()) {
      return below;
    }
    relevant.sort(Comparator.comparing(write -> write.id));
    List<T> merged = new ArrayList<>(below.size() + relevant.size());
    int at = 0;
    for (Write<T> write : relevant) {
      while (at < below.size() && kind.id(below.get(at)).compareTo(write.id) < 0) {
        merged.add(below.get(at++));
      }
      if (at < below.size() && kind.id(below.get(at)).equals(write.id)) {
        at++;
      }
      write.after.filter(condition).ifPresent(merged::add);
    }
    merged.addAll(below.subList(at, below.size()));
    return Collections.unmodifiableList(merged);
  }
}
