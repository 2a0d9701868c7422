package dev.swarmsim.raft;

/** Rows of the catalogue that are not planted in a simulated group, and why. */
final class ScriptedOnlyBugs {
  private ScriptedOnlyBugs() {}

  static String page() {
    return """

    ## Planted elsewhere

    | bug | mutation | caught by |
    | --- | --- | --- |
    | M43 | a corrupt record in the middle of the log is treated as its end | `storage.PlantedLogBugTest`: synced data is missing after a restart, for every record but the last |
    | M44 | a torn last record causes an error, or is not truncated | `storage.PlantedLogBugTest`: the log does not open after a crash, or not after the next one |

    ## Not applicable

    | bug | why |
    | --- | --- |
    | M31, second half (a voter is added before it has caught up) | allowed by design: `AddVoter` for a new member is the operator's choice; only the promotion of a learner is checked |
    | M48 (a vote counts after the election is over) | the tally belongs to the object of the candidate role, which is discarded when the role changes |
    | M49, second half (the old leader accepts proposals during a transfer) | the target never catches up and the transfer times out, which is a valid outcome |
    """;
  }
}
