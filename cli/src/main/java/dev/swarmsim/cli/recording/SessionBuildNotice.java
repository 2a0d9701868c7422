package dev.swarmsim.cli.recording;

import dev.swarmsim.cli.command.Version;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Notices about a session that another build of swarmsim recorded. */
public record SessionBuildNotice(SessionHeader header) {
  private static final int MAX_RESPONSES = 5;

  /** Returns whether another build recorded the session. */
  public boolean isOther() {
    return header.build().isOtherThan(Version.build());
  }

  /** Returns a line that names both builds or both JDKs; empty if they are the same. */
  public List<String> line() {
    Build then = header.build();
    Build now = Version.build();
    if (isOther()) {
      return List.of("recorded by another version: %s; this is %s".formatted(then, now));
    }
    return then.java().equals(now.java())
        ? List.of()
        : List.of("recorded on java %s; this is java %s".formatted(then.java(), now.java()));
  }

  /** Describes how the replayed requests compare with the recording; empty if nothing differs. */
  List<String> notes(RestoreResult relived) {
    var notes = new ArrayList<>(line());
    String requests = String.format(Locale.ROOT, "%,d requests", relived.requests());
    if (relived.same()) {
      if (isOther()) {
        notes.add("replayed %s with identical events".formatted(requests));
      }
      return notes;
    }
    notes.add(
        "replayed %s; %s"
            .formatted(
                requests,
                relived
                    .diverged()
                    .map(mark -> VirtualTimes.clock(mark.atNanos() - header.beginsNanos()))
                    .map("the events diverge before %s"::formatted)
                    .orElse("the events are identical")));
    notes.addAll(responses(relived.differingResponses()));
    if (relived.differingBodies() > 0) {
      notes.add(
          String.format(
              Locale.ROOT,
              "%,d responses have the recorded status but a different body, such as other IDs or"
                  + " times",
              relived.differingBodies()));
    }
    return notes;
  }

  /** Lists the first responses that differ, and counts the rest. */
  public static List<String> responses(List<String> differing) {
    var lines = new ArrayList<String>();
    differing.stream()
        .limit(MAX_RESPONSES)
        .forEach(response -> ("different response: " + response).lines().forEach(lines::add));
    if (differing.size() > MAX_RESPONSES) {
      lines.add("and %d more responses".formatted(differing.size() - MAX_RESPONSES));
    }
    return lines;
  }
}
