package dev.swarmsim.simulator.advice.assumption;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies the user's lines to one question. It records which of them were used, and which line
 * would settle each doubt. All runs share it, on any thread.
 */
public final class UserAssumptions {
  private final List<Assumption> stated;
  private final List<HarmWaiver> waivers;

  /** By each line that was used, the harms that it has accepted, by their keys. */
  private final Map<String, Map<String, Harm>> used = new ConcurrentHashMap<>();

  // By doubt; never iterated.
  private final Map<String, Assumption> proposals = new ConcurrentHashMap<>();
  private final Map<String, String> likelyHarms = new ConcurrentHashMap<>();

  public UserAssumptions(List<Assumption> stated, List<HarmWaiver> waivers) {
    this.stated = stated.stream().distinct().toList();
    this.waivers = waivers;
  }

  /** Returns those of a user who has stated nothing. */
  public static UserAssumptions none() {
    return new UserAssumptions(List.of(), List.of());
  }

  /** Returns these lines and some more, for another question. */
  public UserAssumptions plus(Collection<Assumption> more) {
    return new UserAssumptions(Stream.concat(stated.stream(), more.stream()).toList(), waivers);
  }

  /** Returns the lines of one form, without counting them as used. */
  public List<Assumption> stated(AssumptionForm form) {
    return stated.stream().filter(one -> one.form() == form).toList();
  }

  /** Returns whether the user has stated such a line, which then counts as used. */
  public boolean use(AssumptionForm form, Predicate<Assumption> selected) {
    return stated(form).stream()
        .filter(selected)
        .findFirst()
        .map(one -> acceptedBy(one.line()))
        .isPresent();
  }

  private Map<String, Harm> acceptedBy(String line) {
    return used.computeIfAbsent(line, _ -> new ConcurrentSkipListMap<>());
  }

  /** Returns a doubt, unless a line of this form names its subject. */
  public Optional<String> doubt(String doubt, AssumptionForm form, String subject) {
    return use(form, one -> one.names(subject))
        ? Optional.empty()
        : Optional.of(settledBy(doubt, form.of(subject)));
  }

  /** Returns a doubt, and records the line that would settle it. */
  public String settledBy(String doubt, Assumption line) {
    proposals.putIfAbsent(doubt, line);
    return doubt;
  }

  /** Returns a doubt that will probably end badly, and records how, in a sentence. */
  public String likelyHarm(String doubt, String outcome) {
    likelyHarms.putIfAbsent(doubt, outcome);
    return doubt;
  }

  /** Returns the bad outcome that one of some doubts makes likely. */
  public Optional<String> likelyHarm(List<String> doubts) {
    return doubts.stream().filter(likelyHarms::containsKey).findFirst().map(likelyHarms::get);
  }

  /** Returns the noun of a doubt, without its clause. */
  public static String subjectOf(String doubt) {
    return doubt.replaceFirst(", (\\w+ )?(which|whose|when) .*", "");
  }

  /** Returns the doubts from which the user has not ruled out harm. */
  public List<String> open(List<String> doubts) {
    return doubts.stream()
        .filter(doubt -> !use(AssumptionForm.HARMLESS, one -> one.names(subjectOf(doubt))))
        .toList();
  }

  /** Returns whether there is a doubt, and the user has ruled out harm from it. */
  public boolean rulesOut(Optional<String> doubt) {
    return doubt.isPresent() && open(List.of(doubt.get())).isEmpty();
  }

  /** Returns some harms without the gaps that the user tolerates. */
  public List<Harm> withoutToleratedGaps(List<Harm> harms) {
    return harms.stream()
        .filter(harm ->
            !accept(
                harm,
                stated.stream()
                    .filter(one ->
                        harm.extent().gapNanos() > 0
                            && harm.extent().gapNanos() <= one.gapNanos()
                            && one.names(harm.subject().name()))
                    .map(Assumption::line)))
        .toList();
  }

  /**
   * Returns the harms that the user has neither ruled out, nor tolerated, nor waived.
   *
   * @param lost for {@code survive}, the sort and the name of the failure; else empty
   */
  public List<Harm> remaining(List<Harm> harms, Threshold command, List<String> lost) {
    var remaining = new ArrayList<Harm>();
    for (Harm harm : withoutToleratedGaps(harms)) {
      if (rulesOut(harm.reason().doubt())) {
        continue;
      }
      if (!accept(
          harm,
          waivers.stream().filter(one -> one.accepts(harm, command, lost)).map(HarmWaiver::line))) {
        remaining.add(harm);
      } else if (harm.is(Harm.Kind.QUORUM)) {
        // All other harm follows from it.
        return List.of();
      }
    }
    return List.copyOf(remaining);
  }

  private boolean accept(Harm harm, Stream<String> lines) {
    return lines
        .findFirst()
        .map(line ->
            acceptedBy(line)
                .merge(
                    harm.key(),
                    harm,
                    BinaryOperator.maxBy(
                        Comparator.comparingLong(Harm::weight).thenComparing(Harm::effect))))
        .isPresent();
  }

  /**
   * Returns the lines that were used, in the user's order, each with the harms that it has
   * accepted.
   */
  public Map<String, List<String>> used() {
    var lines = new LinkedHashMap<String, List<String>>();
    Stream.concat(stated.stream().map(Assumption::line), waivers.stream().map(HarmWaiver::line))
        .filter(used::containsKey)
        .forEach(
            line -> lines.put(line, used.get(line).values().stream().map(Harm::effect).toList()));
    return lines;
  }

  List<String> unused() {
    return stated.stream().map(Assumption::line).filter(line -> !used.containsKey(line)).toList();
  }

  /** Returns the line that settles each of some doubts. */
  public Map<String, Assumption> settling(List<String> doubts) {
    var lines = new LinkedHashMap<String, Assumption>();
    doubts.forEach(doubt ->
        lines.put(
            doubt, proposals.getOrDefault(doubt, AssumptionForm.HARMLESS.of(subjectOf(doubt)))));
    return lines;
  }
}
