package dev.swarmsim.server.observed;

/** Something that has happened to an object, and that its later state does not show. */
public record ObjectEffect(Type type, ObjectName object) {
  /** The kinds of effects. */
  public enum Type {
    DELETED,
    /** Only for what starts lasting work: a workload, a pod or a custom resource. */
    CREATED,
    /** A job, or a pod or a container that can end, was created. */
    RUN,
    /** A workload got another template, or a client stopped one of its pods. */
    RESTARTED,
    SCALED_DOWN,
    /** A secret lost a value that was in use. */
    SECRET_CHANGED
  }

  /**
   * How often an effect has occurred.
   *
   * @param needed those that a correct program cannot save by merging two changes: each run, and
   *     the first deletion, restart or change of what existed at the last rest
   */
  public record Count(int total, int needed) {
    public static final Count NONE = new Count(0, 0);

    public Count plus(Count other) {
      return new Count(total + other.total, needed + other.needed);
    }
  }
}
