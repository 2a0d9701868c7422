package dev.swarmsim.server.classroom;

import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The seats of a class, its join code, and what the teacher has set for all. Thread-safe. */
final class Classroom implements AutoCloseable {
  /** Number of the teacher's own seat, which does not count towards the capacity. */
  static final int TEACHER_SEAT = 0;

  private final int capacity;
  private final List<StartingPoint> starts;
  private final Seat.SwarmFactory swarms;
  private final LongSupplier clock;
  private final SortedMap<Integer, Seat> seats = new TreeMap<>();

  /** Seats by token; never iterated. */
  private final Map<String, Seat> byToken = new HashMap<>();

  private StartingPoint start;
  private String joinCode = AccessCodes.joinCode();
  private boolean paused;

  Classroom(
      int capacity, List<StartingPoint> starts, Seat.SwarmFactory swarms, LongSupplier clock) {
    this.capacity = capacity;
    this.starts = new ArrayList<>(starts);
    this.start = starts.getFirst();
    this.swarms = swarms;
    this.clock = clock;
    seats.put(TEACHER_SEAT, new Seat(TEACHER_SEAT, "", start, swarms, clock));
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
            .orElseThrow(
                () ->
                    new ClassroomException(
                        409, "All seats are taken. Ask your teacher to free one."));
    var seat = new Seat(number, name, start, swarms, clock);
    seat.pause(paused);
    seats.put(number, seat);
    byToken.put(seat.token(), seat);
    return seat;
  }

  /** Deletes a student's swarm and invalidates the token. */
  synchronized void free(int number) {
    if (number == TEACHER_SEAT) {
      throw new ClassroomException(400, "The teacher's seat cannot be freed.");
    }
    Seat seat = seat(number);
    seats.remove(number);
    byToken.remove(seat.token());
    seat.close();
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
    seats.tailMap(TEACHER_SEAT + 1).values().forEach(seat -> seat.pause(pause));
  }

  /** Resets all seats to a starting point, which also applies to students who join later. */
  synchronized void startAll(String id) {
    start =
        starts.stream()
            .filter(known -> known.id().equals(id))
            .findFirst()
            .orElseThrow(
                () -> new ClassroomException(404, "Unknown starting point \"" + id + "\"."));
    seats.values().forEach(seat -> seat.reset(start));
  }

  /** Adds a starting point or replaces the one with its id, and resets all students to it. */
  synchronized void startStudents(StartingPoint added) {
    starts.removeIf(known -> known.id().equals(added.id()));
    starts.add(added);
    start = added;
    seats.tailMap(TEACHER_SEAT + 1).values().forEach(seat -> seat.reset(added));
  }

  synchronized String joinCode() {
    return joinCode;
  }

  /** Replaces the join code. Students who have joined keep their seats. */
  synchronized void changeJoinCode() {
    joinCode = AccessCodes.joinCode();
  }

  synchronized JsonObject json() {
    return new JsonObject()
        .put("code", joinCode)
        .put("capacity", capacity)
        .put("paused", paused)
        .put("start", start.id())
        .put(
            "starts",
            starts.stream()
                .map(
                    known ->
                        new JsonObject().put("id", known.id()).put("title", known.title()).build())
                .toList());
  }

  @Override
  public synchronized void close() {
    seats.values().forEach(Seat::close);
  }
}
