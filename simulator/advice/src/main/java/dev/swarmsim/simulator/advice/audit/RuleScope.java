package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;

/** The harms whose cause a rule's finding names, so that they need no finding of their own. */
public enum RuleScope {
  /** No harm of an everyday event. */
  NONE,
  /** Any harm to its subject, which is broken already. */
  SUBJECT,
  /** A lost quorum. */
  QUORUM,
  /** Any lack of room when nodes are taken away. Which replica it hits is chance. */
  ROOM,
  /** Any lack of addresses. A node that gets none does not name the network. */
  ADDRESSES,
  /** Any harm whose reason names its subject, such as a budget. */
  NAMED,
  /** Harm to its subject when nodes are taken away; if that is a place, any harm without it. */
  PLACE,
  /** A gap of its subject. */
  GAP,
  /** Harm to its subject in an update. */
  UPDATE,
  /** Data of its subject that stays behind. */
  DATA;

  /** Returns whether it covers harms to other subjects than that of its finding. */
  boolean isWide() {
    return this == QUORUM || this == ROOM || this == ADDRESSES || this == NAMED;
  }

  /**
   * Unless it {@link #isWide}, the finding must be about the subject of the harm or the target of
   * the event.
   */
  boolean covers(Weakness finding, Event event, Harm harm) {
    if (harm.concernsFiles() && this != DATA) {
      // A finding about replicas, or its waiver, must not hide lost data.
      return false;
    }
    return switch (this) {
      case NONE -> false;
      case SUBJECT -> true;
      case QUORUM -> harm.is(Harm.Kind.QUORUM);
      case ROOM -> event.kind().takesNodes() && harm.lacksRoom();
      case NAMED -> names(harm, new Harm.Subject(finding.rule().subjectKind(), finding.subject()));
      case ADDRESSES -> harm.reason().is(HarmCause.NO_ADDRESS);
      case PLACE -> event.kind().takesNodes();
      case GAP -> harm.is(Harm.Kind.GAP);
      case UPDATE -> event.kind() == Event.Kind.UPDATE;
      case DATA -> harm.is(Harm.Kind.DATA_LEFT);
    };
  }

  private static boolean names(Harm harm, Harm.Subject subject) {
    return harm.reason().named().contains(subject)
        || (harm.is(Harm.Kind.DATA_DELETED) && harm.subject().equals(subject));
  }
}
