package dev.swarmsim.server.observed;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the effects of changes in a cluster's store, by rules that both orchestrators share.
 *
 * <p>An <em>id</em> identifies one instance of an object: one that is created again has another.
 */
public final class EffectLog {
  /** The kinds that hold only text, and so can be replaced without a loss. */
  private static final Set<String> TEXTS = Set.of("config", "configmap", "secret");

  private final Map<ObjectEffect, ObjectEffect.Count> counts = new LinkedHashMap<>();

  /** The ids of what was created or restarted since the last rest. */
  private final Set<String> fresh = new HashSet<>();

  /** The hashes of each secret's values. They outlast a deletion until the next rest. */
  private final Map<ObjectName, Map<String, Integer>> secrets = new HashMap<>();

  /** The secrets that still have their values from the last rest. */
  private final Set<ObjectName> oldSecrets = new HashSet<>();

  private final Set<ObjectName> deletedSecrets = new HashSet<>();
  private final Set<ObjectName> usedSecrets = new HashSet<>();
  private Optional<ObjectName> suspended = Optional.empty();

  /** Notes a new object, which is no effect by itself. */
  public void appeared(String id) {
    fresh.add(id);
  }

  public void created(ObjectName workload) {
    add(ObjectEffect.Type.CREATED, workload, false);
  }

  public void ran(ObjectName job) {
    add(ObjectEffect.Type.RUN, job, true);
  }

  public void scaledDown(ObjectName workload) {
    add(ObjectEffect.Type.SCALED_DOWN, workload, false);
  }

  /**
   * Notes a restart.
   *
   * @param id that of the workload, or of its one pod that restarts
   */
  public void restarted(ObjectName workload, String id) {
    add(ObjectEffect.Type.RESTARTED, workload, fresh.add(id));
  }

  /** Notes a deletion. A retry may replace a text that the first attempt has just created. */
  public void deleted(ObjectName object, String id) {
    boolean old = !fresh.contains(id);
    boolean text = TEXTS.contains(object.kind());
    if (old || !text) {
      add(ObjectEffect.Type.DELETED, object, old && !text);
    }
    if (secrets.containsKey(object)) {
      deletedSecrets.add(object);
    }
  }

  /** Notes the values of a secret by key. A further key changes nothing that is in use. */
  public void secretWritten(ObjectName secret, Map<String, ?> values) {
    var hashes = new HashMap<String, Integer>();
    values.forEach((key, value) -> hashes.put(key, value.hashCode()));
    boolean kept = hashes.entrySet().containsAll(secrets.getOrDefault(secret, Map.of()).entrySet());
    secrets.put(secret, hashes);
    deletedSecrets.remove(secret);
    if (!kept && usedSecrets.remove(secret)) {
      add(ObjectEffect.Type.SECRET_CHANGED, secret, oldSecrets.remove(secret));
    }
  }

  /** Notes a new pod or task that reads a secret. */
  public void secretUsed(ObjectName secret) {
    usedSecrets.add(secret);
  }

  /** Notes that the program is at rest. From now on, any client may have read any secret. */
  public void rested() {
    fresh.clear();
    secrets.keySet().removeAll(deletedSecrets);
    usedSecrets.removeAll(deletedSecrets);
    deletedSecrets.clear();
    usedSecrets.addAll(secrets.keySet());
    oldSecrets.clear();
    oldSecrets.addAll(secrets.keySet());
  }

  /** Counts nothing for an object until {@link #resume}, because the sweep itself writes it. */
  public void suspend(ObjectName object) {
    suspended = Optional.of(object);
  }

  public void resume() {
    suspended = Optional.empty();
  }

  public void clearCounts() {
    counts.clear();
  }

  /** Returns a copy of the counts, in the order of their first occurrence. */
  public Map<ObjectEffect, ObjectEffect.Count> counts() {
    return new LinkedHashMap<>(counts);
  }

  private void add(ObjectEffect.Type type, ObjectName object, boolean needed) {
    if (!suspended.equals(Optional.of(object))) {
      counts.merge(
          new ObjectEffect(type, object),
          new ObjectEffect.Count(1, needed ? 1 : 0),
          ObjectEffect.Count::plus);
    }
  }
}
