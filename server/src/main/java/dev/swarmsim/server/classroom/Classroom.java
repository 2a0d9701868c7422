package dev.swarmsim.server.classroom;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Lesson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The seats of a class, its join code, and what the teacher has set for all. Thread-safe. */
final class Classroom implements AutoCloseable {
  /** Number of the teacher's own seat, which does not count towards the capacity. */
  static final int TEACHER_SEAT = 0;

  private static final String KEY = "class";
  private static final long MARK_SECONDS = 5;

  private final ClassStore store;
  private final Guesses guesses;
  private final int capacity;
  private final List<StartingPoint> starts;
  private final Seat.SwarmFactory swarms;
  private final LongSupplier clock;
  private final boolean lessonChanged;
  private final SortedMap<Integer, Seat> seats = new TreeMap<>();

  /** Seats by token; never iterated. */
  private final Map<String, Seat> byToken = new HashMap<>();

  private StartingPoint start;
  private String joinCode = AccessCodes.joinCode();
  private boolean paused;

  /**
   * Begins a class, or continues the stored one.
   *
   * @throws IllegalArgumentException if a stored seat lies beyond the capacity
   */
  Classroom(
      int capacity,
      List<StartingPoint> starts,
      ClassStore store,
      Guesses guesses,
      Seat.SwarmFactory swarms,
      LongSupplier clock) {
    this.capacity = capacity;
    this.starts = new ArrayList<>(starts);
    this.store = store;
    this.guesses = guesses;
    this.start = starts.getFirst();
    this.swarms = swarms;
    this.clock = clock;
    int highest =
        store.all("seat").stream().mapToInt(seat -> seat.integer("number")).max().orElse(0);
    if (highest > capacity) {
      throw new IllegalArgumentException(
          "seat %d of the stored class is taken; use --seats %d or more"
              .formatted(highest, highest));
    }
    store
        .get(KEY)
        .ifPresent(stored -> {
          joinCode = stored.text("code");
          paused = stored.flag("paused");
          start = start(stored.text("start")).orElse(start);
        });
    save();
    this.lessonChanged = guesses.resume(start.lesson());
    store
        .all("seat")
        .forEach(seat -> seat(seat.integer("number"), seat.text("name"), seat.text("token")));
    seats.put(TEACHER_SEAT, new Seat(TEACHER_SEAT, "", "", startOf(TEACHER_SEAT), swarms, clock));
  }

  private Optional<StartingPoint> start(String id) {
    return starts.stream().filter(known -> known.id().equals(id)).findFirst();
  }

  private StartingPoint startOf(int seat) {
    return StoredSwarm.startId(store, seat).flatMap(this::start).orElse(start);
  }

  private Seat seat(int number, String name, String token) {
    var seat = new Seat(number, name, token, startOf(number), swarms, clock);
    seat.pause(paused);
    seats.put(number, seat);
    byToken.put(token, seat);
    return seat;
  }

  private void save() {
    store.put(
        KEY, new JsonObject().put("code", joinCode).put("paused", paused).put("start", start.id()));
  }

  /** Assigns the free seat with the lowest number. */
  synchronized Seat join(String code, String name) {
    if (!AccessCodes.sameCode(joinCode, code)) {
      throw new ClassroomException(
          403, "Wrong join code. It has 8 letters and digits; ask your teacher.");
    }
    int number =
        IntStream.rangeClosed(1, capacity)
            .filter(n -> !seats.containsKey(n))
            .findFirst()
            .orElseThrow(() ->
                new ClassroomException(409, "All seats are taken. Ask your teacher to free one."));
    String token = AccessCodes.token();
    store.put(
        "seat " + number,
        new JsonObject().put("number", number).put("name", name).put("token", token));
    return seat(number, name, token);
  }

  /** Deletes a student's swarm and guesses, and invalidates the token. */
  synchronized void free(int number) {
    if (number == TEACHER_SEAT) {
      throw new ClassroomException(400, "The teacher's seat cannot be freed.");
    }
    Seat seat = seat(number);
    seats.remove(number);
    byToken.remove(seat.token());
    seat.free();
    guesses.forget(number);
    store.remove("seat " + number);
  }

  synchronized Seat seat(int number) {
    Seat seat = seats.get(number);
    if (seat == null) {
      throw new ClassroomException(404, "Seat " + number + " is not taken.");
    }
    return seat;
  }

  synchronized Optional<Seat> seatWithToken(String token) {
    return Optional.ofNullable(byToken.get(token));
  }

  synchronized List<Seat> seats() {
    return List.copyOf(seats.values());
  }

  /** Pauses or resumes all students. The teacher's seat keeps running. */
  synchronized void pause(boolean pause) {
    paused = pause;
    save();
    seats.tailMap(TEACHER_SEAT + 1).values().forEach(seat -> seat.pause(pause));
  }

  /** Resets all seats to a starting point, which also applies to students who join later. */
  synchronized void startAll(String id) {
    start =
        start(id)
            .orElseThrow(
                () -> new ClassroomException(404, "Unknown starting point \"" + id + "\"."));
    save();
    guesses.begin(start.lesson());
    seats.values().forEach(seat -> seat.reset(start));
  }

  /** Resets all students to a copy of the teacher's swarm, which replaces the earlier copy. */
  CompletableFuture<Void> copyTeachersSwarm() {
    return TeachersCopy.of(seat(TEACHER_SEAT).world(), store).thenAccept(this::startStudents);
  }

  private synchronized void startStudents(StartingPoint added) {
    starts.removeIf(known -> known.id().equals(added.id()));
    starts.add(added);
    start = added;
    save();
    // Within the same lesson, a copy only brings everybody to the teacher's step.
    if (!added.lesson().map(Lesson::source).equals(guesses.lesson().map(Lesson::source))) {
      guesses.begin(added.lesson());
    }
    seats.tailMap(TEACHER_SEAT + 1).values().forEach(seat -> seat.reset(added));
  }

  /** Returns where students start. */
  synchronized StartingPoint start() {
    return start;
  }

  /** Returns whether a stored class began a new round at this start, as its lesson had changed. */
  boolean lessonChanged() {
    return lessonChanged;
  }

  /** Returns the students' names by seat. */
  synchronized SortedMap<Integer, String> names() {
    var names = new TreeMap<Integer, String>();
    seats.tailMap(TEACHER_SEAT + 1).forEach((number, seat) -> names.put(number, seat.name()));
    return names;
  }

  synchronized String joinCode() {
    return joinCode;
  }

  /** Replaces the join code. Students who have joined keep their seats. */
  synchronized void changeJoinCode() {
    joinCode = AccessCodes.joinCode();
    save();
  }

  synchronized JsonObject json() {
    return guesses
        .into(new JsonObject())
        .put("stored", store.directory().isPresent())
        .putIfAny("problem", store.problem())
        .put("code", joinCode)
        .put("capacity", capacity)
        .put("paused", paused)
        .put("start", start.id())
        .put(
            "starts",
            starts.stream()
                .map(known ->
                    new JsonObject().put("id", known.id()).put("title", known.title()).build())
                .toList());
  }

  @Override
  public void close() {
    List<Seat> all = seats();
    CompletableFuture.allOf(
            all.stream().map(seat -> seat.swarm().markTime()).toArray(CompletableFuture<?>[]::new))
        .exceptionally(_ -> null)
        .completeOnTimeout(null, MARK_SECONDS, TimeUnit.SECONDS)
        .join();
    all.forEach(Seat::close);
  }
}
