package dev.swarmsim.simulator.advice.outage;

import dev.swarmsim.simulator.base.text.UnreadLines;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects events in any order, and drops repetitions. Most kinds are only counted. */
public final class EventRecord {
  private static final int MAX_EVENTS = 2_000_000;

  /** Longer than any valid name with its namespace, and any image with its digest. */
  private static final int MAX_TEXT_LENGTH = 500;

  private final List<RealEvent> kept = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private boolean damaged;

  /** A hash of each event so far; never iterated. */
  private final Set<Long> known = new HashSet<>();

  /** Adds an event; one without values is only counted. */
  public void add(RealEvent event) {
    long hash = event.nanos();
    for (char next : event.toString().toCharArray()) {
      hash = (hash ^ next) * 0x100000001b3L; // FNV-1a
    }
    if (known.add(hash) && !event.values().isEmpty()) {
      List<String> values = List.copyOf(event.values().stream().map(EventRecord::shared).toList());
      kept.add(
          new RealEvent(
              event.nanos(),
              shared(event.kind()),
              shared(event.object()),
              values,
              event.count(),
              event.sinceNanos()));
    }
    if (known.size() > MAX_EVENTS) {
      throw new ImportException(
          "there are more than 2,000,000 events, swarmsim's limit; save only the time of the"
              + " outage");
    }
  }

  private static String shared(String text) {
    return (text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + " ..." : text)
        .intern();
  }

  /** Adds a sentence about input that could not be read. */
  public void note(String text) {
    notes.add(text);
  }

  /** Adds a sentence about input in which events may be lost. */
  public void noteDamage(String text) {
    damaged = true;
    note(text);
  }

  /** Notes the lines of a text that have given no event. */
  public void unread(String source, UnreadLines lines) {
    lines
        .damaged()
        .ifPresent(where ->
            noteDamage(
                "left out: a part of " + source + " that is damaged or cut off at " + where));
    lines
        .unrelated()
        .ifPresent(where -> note("left out: text that is no event, in " + source + " at " + where));
  }

  boolean isDamaged() {
    return damaged;
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  public int size() {
    return known.size();
  }

  /** Returns the kept events in order of time. */
  public List<RealEvent> events() {
    kept.sort(RealEvent.ORDER);
    return Collections.unmodifiableList(kept);
  }
}
