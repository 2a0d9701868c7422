package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.session.SessionCopy;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The starting point that is a paused copy of the teacher's swarm. */
final class TeachersCopy {
  private static final String ID = "copy";
  private static final String TITLE = "Copy of the teacher's swarm";

  private TeachersCopy() {}

  /** Copies a world as it is now, and stores it in place of the earlier copy. */
  static CompletableFuture<StartingPoint> of(SessionWorld world, ClassStore store) {
    return world
        .live()
        .enterAsync(_ ->
            SessionCopy.of(world)
                .thenApply(copy -> {
                  Optional<Lesson> lesson = world.live().lesson().map(LessonPlay::lesson);
                  store(world, lesson, store);
                  return new StartingPoint(
                      ID, TITLE, world.header(), world.scenario(), lesson, copy::replayInto);
                }));
  }

  private static void store(SessionWorld world, Optional<Lesson> lesson, ClassStore store) {
    if (world.journal() instanceof SessionJournal journal) {
      StoredSwarm.markTime(world).join();
      Optional<ClassStore.Value> earlier = store.get(ID);
      String name = AccessCodes.token();
      try {
        Files.copy(
            journal.file(),
            Files.createDirectory(store.swarmDirectory(name)).resolve(StoredSwarm.JOURNAL));
        store.put(
            ID,
            new JsonObject()
                .put("directory", name)
                .put("lesson", lesson.map(Lesson::source).orElse("")));
        earlier.ifPresent(old -> store.delete(store.swarmDirectory(old.text("directory"))));
      } catch (IOException unwritable) {
        store.failed(unwritable);
      }
    }
  }

  /** Returns the copy that was stored last, if there is one. */
  static Optional<StartingPoint> stored(ClassStore store, ScenarioReader reader)
      throws ClassStoreException {
    Optional<ClassStore.Value> value = store.get(ID);
    if (value.isEmpty()) {
      return Optional.empty();
    }
    Path file = store.swarmDirectory(value.get().text("directory")).resolve(StoredSwarm.JOURNAL);
    String source = value.get().text("lesson");
    try {
      SessionFile past = JournalReader.read(file);
      return Optional.of(
          new StartingPoint(
              ID,
              TITLE,
              past.header(),
              reader.read("the copy", past.header().scenario()),
              source.isEmpty()
                  ? Optional.empty()
                  : Optional.of(LessonReader.read("the lesson", source, reader)),
              world -> {
                world.restore(past, past.endNanos(), () -> false);
                world
                    .endpoint("control")
                    .handle(new HttpRequest("POST", "/pause", Map.of(), Map.of(), ""))
                    .join();
              }));
    } catch (NoSuchFileException deleted) {
      return Optional.empty();
    } catch (IOException | SessionException | ScenarioException unreadable) {
      throw new ClassStoreException(
          "cannot read the teacher's copy \"%s\": %s; delete that file to continue without it"
              .formatted(file, unreadable.getMessage()));
    }
  }
}
