package dev.swarmsim.simulator.engine.imported;

import java.util.Optional;

/**
 * A part of a swarm that its source did not show. A swarm file records it as a note, so the texts
 * of these notes are data and must not change.
 */
public enum ImportGap {
  /** Only the managers and one node's containers are known. */
  OTHER_NODES(
      "left out: all workers, all other tasks, and the settings of services (--earlier takes them"
          + " from an earlier import)",
      "The effect on workers and their tasks is unknown: the import had no leader and saw none."),

  /** All but the managers come from an earlier import. The note continues with its age. */
  CURRENT_STATE(
      "no leader: workers, services and tasks are those of the earlier import, ",
      "Tasks are assumed to run as they did at the earlier import."),

  /** Services come from a table. */
  SERVICE_SETTINGS(
      "assumed: listed services have no constraints, reservations, networks or volumes, and"
          + " default update settings",
      "Services from a table are assumed to have no constraints, reservations or volumes."),

  /** The source had no tasks. */
  PLACEMENT(
      "assumed: tasks run where the scheduler would place them now",
      "The import did not show where tasks run, so that is assumed."),

  /** The source had the tasks of only some services. The note continues with the other services. */
  SOME_TASKS(
      "assumed: the scheduler places the tasks that the input lacks: ",
      "The import did not show where some tasks run, so that is assumed."),

  /** A service without tasks uses a predefined network, of which the source had only the id. */
  HOST_NETWORK("assumed: a network that docker network ls does not list is host, not bridge", ""),

  /** The source lacked the swarm's settings, such as autolock. */
  SWARM_SETTINGS("assumed: Docker's default swarm settings", ""),

  /** The source was {@code docker service inspect}, which fills in defaults. */
  STATED_DEFAULTS(
      "assumed: stating or omitting a default changes nothing, unless a task shows that it does",
      ""),

  /** Hidden values cannot be compared. */
  HASH_KEY(
      "left out: the hash key, so each hidden value that is deployed again counts as changed", "");

  private final String note;
  private final String caveat;

  ImportGap(String note, String caveat) {
    this.note = note;
    this.caveat = caveat;
  }

  /** Returns whether an import lacks the swarm's settings, or has only those of an earlier one. */
  public static boolean mayHideAutolock(SwarmCapture capture) {
    return SWARM_SETTINGS.isIn(capture) || CURRENT_STATE.isIn(capture);
  }

  /** Returns the note for a swarm file. */
  public String note() {
    return note;
  }

  /** Returns the sentence for any verdict on tasks; empty if only some lines depend on the gap. */
  public Optional<String> caveat() {
    return Optional.of(caveat).filter(text -> !text.isEmpty());
  }

  /** Returns whether a swarm was imported with this gap. */
  public boolean isIn(SwarmCapture capture) {
    return capture.notes().stream().anyMatch(text -> text.startsWith(note));
  }
}
