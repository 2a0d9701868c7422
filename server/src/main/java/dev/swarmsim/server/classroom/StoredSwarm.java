package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The journals of one seat's swarm and its branches in a {@link ClassStore}. Thread-safe.
 *
 * <p>A restored swarm records its replay in a new directory. The store names the old one until the
 * replay is complete, so a kill in between loses nothing.
 */
final class StoredSwarm {
  static final String JOURNAL = "session.jsonl";
  private static final long MAX_JOURNAL_BYTES = 16L << 20;

  /** A branch as it was stored; its {@link Branches.Branch} says what the components mean. */
  record Past(int id, String label, int parent, long atNanos, SessionFile file) {}

  private final ClassStore store;
  private final String key;
  private final String startId;
  private final Optional<ClassStore.Value> earlier;
  private final String name = AccessCodes.token();

  /** The directories that the store names: the earlier swarm's, or this one's and its branches'. */
  private List<Path> named;

  private Optional<SessionJournal> journal = Optional.empty();
  private boolean released;
  private boolean discarded;

  private StoredSwarm(
      ClassStore store, int seat, String startId, Optional<ClassStore.Value> earlier) {
    this.store = store;
    this.key = key(seat);
    this.startId = startId;
    this.earlier = earlier.filter(value -> !value.list("branches").isEmpty());
    this.named =
        this.earlier.map(value -> store.swarmDirectory(value.text("directory"))).stream().toList();
  }

  private static String key(int seat) {
    return "swarm " + seat;
  }

  /** Returns the id of the starting point of a seat's stored swarm. */
  static Optional<String> startId(ClassStore store, int seat) {
    return store.get(key(seat)).map(value -> value.text("start"));
  }

  /** Continues the swarm that is stored for a seat, if there is one. */
  static StoredSwarm of(ClassStore store, int seat, StartingPoint start) {
    return new StoredSwarm(store, seat, start.id(), store.get(key(seat)));
  }

  /** Returns whether there is an earlier swarm to restore. */
  boolean hasPast() {
    return earlier.isPresent();
  }

  /** Reads the branches to restore, the main one first. A damaged journal ends at its damage. */
  List<Past> read() throws IOException, SessionException {
    var branches = new ArrayList<Past>();
    for (Object fields : earlier.map(value -> value.list("branches")).orElse(List.of())) {
      var branch = new ClassStore.Value((Map<?, ?>) fields);
      Path file =
          store
              .swarmDirectory(earlier.orElseThrow().text("directory"))
              .resolve(branch.text("journal"));
      branches.add(
          new Past(
              branch.integer("id"),
              branch.text("label"),
              branch.integer("parent"),
              branch.number("at"),
              JournalReader.readIntactPart(file)));
    }
    return branches;
  }

  /** Begins the main branch's journal; empty if the class is not stored. */
  synchronized Optional<SessionJournal> begin(SessionHeader header) {
    if (store.directory().isEmpty() || released) {
      return Optional.empty();
    }
    try {
      Path directory = Files.createDirectory(store.swarmDirectory(name));
      journal =
          Optional.of(SessionJournal.begin(directory.resolve(JOURNAL), header, MAX_JOURNAL_BYTES));
    } catch (IOException unwritable) {
      store.failed(unwritable);
    }
    return journal;
  }

  /** Stores which branches exist, and deletes the journals of all others. */
  synchronized void save(Branches branches) {
    var rows = new ArrayList<Map<String, Object>>();
    var directories = new ArrayList<Path>();
    for (Branches.Branch branch : branches.all()) {
      if (branch.world().journal() instanceof SessionJournal own) {
        directories.add(own.file().getParent());
        rows.add(
            new JsonObject()
                .put("id", branch.id())
                .put("label", branch.label())
                .put("parent", branch.parent())
                .put("at", branch.atNanos())
                .put(
                    "journal",
                    store.swarmDirectory(name).relativize(own.file()).toString().replace('\\', '/'))
                .build());
      }
    }
    if (!released && !rows.isEmpty()) {
      store.put(
          key, new JsonObject().put("start", startId).put("directory", name).put("branches", rows));
      named.stream().filter(old -> !directories.contains(old)).forEach(store::delete);
      named = directories;
    }
  }

  /** Stops recording, and leaves the swarm stored as it is. */
  synchronized void release() {
    released = true;
    try {
      if (journal.isPresent()) {
        journal.get().close();
      }
    } catch (IOException unwritable) {
      // Nothing is lost: the journal has no buffer.
    }
  }

  /** Deletes a released swarm, so that its seat gets a new one. */
  synchronized void discard() {
    if (!discarded && store.directory().isPresent()) {
      store.remove(key);
      named.forEach(store::delete);
      store.delete(store.swarmDirectory(name));
    }
    discarded = true;
  }

  /**
   * Records a world's time, up to which it will be restored. Otherwise its journal ends at the last
   * request or checkpoint.
   */
  static CompletableFuture<?> markTime(SessionWorld world) {
    return world.journal() instanceof SessionJournal
        ? world
            .endpoint("control")
            .handle(new HttpRequest("POST", "/skip", Map.of("seconds", List.of("0")), Map.of(), ""))
        : CompletableFuture.completedFuture(null);
  }
}
