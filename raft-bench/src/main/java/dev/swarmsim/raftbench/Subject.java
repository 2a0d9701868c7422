package dev.swarmsim.raftbench;

import java.util.Locale;

/** The implementations that are measured. */
enum Subject {
  SWARMSIM,
  BARE,
  AERON,
  JGROUPS,
  MICRORAFT,
  RATIS,
  SOFAJRAFT;

  /** Starts a member. Only this subject's library has to be on the class path. */
  MeasuredMember start(TrialSetup setup) throws Exception {
    return switch (this) {
      case SWARMSIM -> new SwarmsimMember(setup);
      case BARE -> setup.index() == 0 ? new BarePrimary(setup) : new BareBackup(setup);
      case AERON -> new AeronMember(setup);
      case JGROUPS -> new JgroupsMember(setup);
      case MICRORAFT -> new MicroRaftMember(setup);
      case RATIS -> new RatisMember(setup);
      case SOFAJRAFT -> new SofaJraftMember(setup);
    };
  }

  /** Returns whether another member takes over from a leader that is killed. */
  boolean elects() {
    return this != BARE;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
