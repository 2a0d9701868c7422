package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Expectations.NamedCheck;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ReplayPlan;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.SeenEvent;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads {@code expect:} and {@code verdict:}. */
final class ExpectReader {
  private static final String EXPECTATION = "this expectation";
  private static final List<String> KEYS =
      List.of(
          "always",
          "never",
          "at",
          "eventually",
          "settles",
          "seen",
          "doubts",
          "sometimes",
          "history");
  private static final List<String> EVENT_KEYS =
      List.of("of", "event", "warning", "replicas", "until");
  private static final List<String> SEEN_KEYS =
      Stream.concat(Stream.of("time", "that", "within"), EVENT_KEYS.stream()).toList();

  private final Problems problems;
  private final Scalars scalars;
  private final List<SeenEffect> seen = new ArrayList<>();
  private final List<SeenEvent> events = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final List<String> knownChecks;
  private final Optional<Vocabulary> vocabulary;
  private final StepsReader steps;
  private final List<Claim> claims = new ArrayList<>();

  /**
   * @param vocabulary the names that conditions may use; if empty, conditions are skipped
   * @param steps must have read the steps
   */
  ExpectReader(
      List<String> knownChecks,
      Optional<Vocabulary> vocabulary,
      StepsReader steps,
      Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.knownChecks = knownChecks;
    this.vocabulary = vocabulary;
    this.steps = steps;
  }

  Expectations expectations(Node node) {
    Optional<Section> section = Section.of(node, "expect", KEYS, problems);
    if (section.isEmpty()) {
      return Expectations.none();
    }
    var checks = new ArrayList<NamedCheck>();
    for (Node item : items(section.get(), "always")) {
      if (item instanceof ScalarNode) {
        check(item).map(name -> new NamedCheck(name, line(item))).ifPresent(checks::add);
      } else {
        addClaim(item, Claim.Form.ALWAYS);
      }
    }
    for (Claim.Form form : EnumSet.range(Claim.Form.NEVER, Claim.Form.SETTLES)) {
      items(section.get(), key(form)).forEach(item -> addClaim(item, form));
    }
    items(section.get(), "seen")
        .forEach(n -> Section.of(n, "seen", SEEN_KEYS, problems).ifPresent(this::addSeen));
    items(section.get(), "doubts").forEach(n -> scalars.text(n, "a doubt").ifPresent(doubts::add));
    var sometimes = new ArrayList<Expectations.Sometimes>();
    items(section.get(), "sometimes").forEach(n -> sometimes(n).ifPresent(sometimes::add));
    Optional<Expectations.History> history =
        section.get().get("history").flatMap(new HistoryReader(problems)::history);
    return new Expectations(checks, claims, sometimes, history);
  }

  /** Returns the entries under {@code seen} that {@link #expectations} has read. */
  List<SeenEffect> seen() {
    return seen;
  }

  private void addSeen(Section section) {
    Optional<Long> time =
        section.need("time", EXPECTATION, problems).flatMap(n -> moment(n, "time"));
    long within =
        Scalars.or(
            section,
            "within",
            SeenEffect.USUAL_WITHIN_NANOS,
            n -> scalars.positiveDuration(n, "within"));
    if (EVENT_KEYS.stream().anyMatch(section::has)) {
      addEvent(section, time.orElse(0L), within);
      return;
    }
    Optional<Condition> that = that(section);
    if (time.isPresent() && that.isPresent()) {
      seen.add(new SeenEffect(time.get(), within, that.get(), section.line()));
    }
  }

  private void addEvent(Section section, long timeNanos, long withinNanos) {
    boolean warning = section.has("warning");
    if (section.has("that") || warning == section.has("event")) {
      problems.add(
          section.node(),
          "an entry of seen has either \"that\", or \"of\" with one of \"event\" and \"warning\"");
      return;
    }
    Optional<Long> until = section.get("until").flatMap(n -> moment(n, "until"));
    if (until.isPresent() && (!warning || until.get() < timeNanos)) {
      problems.add(
          section.keyNode("until"), "until is the end of a warning, and comes after its time");
    }
    String key = warning ? "warning" : "event";
    events.add(
        new SeenEvent(
            timeNanos,
            withinNanos,
            section
                .need("of", EXPECTATION, problems)
                .flatMap(n -> scalars.text(n, "of"))
                .orElse(""),
            Scalars.or(section, key, "", n -> scalars.text(n, key)),
            warning,
            section.get("replicas").flatMap(n -> scalars.integer(n, "replicas", 1, 1_000_000)),
            until,
            section.line()));
  }

  /** Reads the key {@code replay} of a file; call it after {@link #expectations}. */
  Optional<ReplayPlan> replay(Section top) {
    if (!Scalars.or(top, "replay", false, n -> scalars.flag(n, "replay"))) {
      if (!events.isEmpty() || !doubts.isEmpty()) {
        problems.add(top.keyNode("expect"), "doubts, and events under seen, need replay: true");
      }
      return Optional.empty();
    }
    if (!top.has("ends")) {
      problems.add(
          top.keyNode("replay"),
          "a replay must last as long as its outage; add that time, as in ends: 15m");
    }
    return Optional.of(new ReplayPlan(events, doubts));
  }

  /** Reads a mark or a condition. */
  private Optional<Expectations.Sometimes> sometimes(Node node) {
    if (!(node instanceof ScalarNode)) {
      return Section.of(node, "sometimes", List.of("that"), problems)
          .flatMap(this::that)
          .map(that -> new Expectations.Sometimes(Optional.empty(), Optional.of(that), line(node)));
    }
    List<String> known =
        ScenarioCatalogue.marks().stream().map(ScenarioCatalogue.Entry::name).toList();
    Optional<String> mark = scalars.text(node, "a mark");
    if (mark.isPresent() && !known.contains(mark.get())) {
      problems.unknownOf(node, "unknown mark \"" + mark.get() + "\"", mark.get(), known);
      return Optional.empty();
    }
    return mark.map(
        name -> new Expectations.Sometimes(Optional.of(name), Optional.empty(), line(node)));
  }

  /**
   * Reads the verdict. A check that is expected to fail must be enabled.
   *
   * @param liveness whether the file has {@code liveness:}
   */
  ExpectedVerdict verdict(Node node, Expectations expectations, boolean liveness) {
    if (node instanceof ScalarNode word) {
      if (!word.getValue().equals("holds")) {
        problems.add(
            node,
            "verdict must be holds, {breaks: CHECK} or {fails: SIGNATURE}, not \""
                + word.getValue()
                + "\"",
            Suggestions.nearest(word.getValue(), List.of("holds")));
      }
      return new ExpectedVerdict.Holds();
    }
    Optional<Section> section = Section.of(node, "verdict", List.of("breaks", "fails"), problems);
    Optional<Node> fails = section.flatMap(found -> found.get("fails"));
    if (fails.isPresent()) {
      if (section.get().has("breaks")) {
        problems.add(
            section.get().keyNode("breaks"), "a verdict has either breaks or fails, not both");
      }
      return scalars
          .text(fails.get(), "fails")
          .<ExpectedVerdict>map(ExpectedVerdict.Fails::new)
          .orElse(new ExpectedVerdict.Holds());
    }
    return section
        .flatMap(found -> found.need("breaks", "verdict", problems))
        .flatMap(breaks -> broken(breaks, expectations, liveness))
        .<ExpectedVerdict>map(ExpectedVerdict.Breaks::new)
        .orElse(new ExpectedVerdict.Holds());
  }

  /** Reads the name of the check that must fail. */
  private Optional<String> broken(Node node, Expectations expectations, boolean liveness) {
    String word = node instanceof ScalarNode scalar ? scalar.getValue() : "";
    if (word.equals(ExpectedVerdict.HISTORY) && expectations.history().isPresent()) {
      return Optional.of(word);
    }
    if (word.equals(ExpectedVerdict.LIVENESS)) {
      if (!liveness) {
        problems.add(
            node,
            "\"liveness\" is not checked here; add liveness: {heal: 2m, converge-within: 5m}");
      }
      return Optional.of(word);
    }
    Optional<String> name = check(node);
    if (name.isPresent()
        && expectations.checks().stream().noneMatch(check -> check.name().equals(name.get()))) {
      problems.add(
          node, "\"%s\" is not checked here; add it to expect: always:".formatted(name.get()));
    }
    return name;
  }

  private List<Node> items(Section section, String key) {
    return section.get(key).map(n -> scalars.list(n, key)).orElse(List.of());
  }

  private Optional<String> check(Node node) {
    Optional<String> name = scalars.text(node, "a check");
    if (name.isPresent() && !knownChecks.contains(name.get())) {
      problems.unknownOf(node, "unknown check \"" + name.get() + "\"", name.get(), knownChecks);
      return Optional.empty();
    }
    return name;
  }

  private static String key(Claim.Form form) {
    return form.name().toLowerCase(Locale.ROOT);
  }

  private void addClaim(Node node, Claim.Form form) {
    List<String> keys =
        switch (form) {
          case ALWAYS, NEVER -> List.of("from", "to", "that", Expectations.MAY_BE_UNTESTED);
          case AT -> List.of("time", "that", Expectations.MAY_BE_UNTESTED);
          case EVENTUALLY -> List.of("after", "within", "that", Expectations.MAY_BE_UNTESTED);
          case SETTLES -> List.of("after", "within", "to", "that", Expectations.MAY_BE_UNTESTED);
        };
    Section.of(node, key(form), keys, problems).ifPresent(entry -> addClaim(entry, form, keys));
  }

  /** The first of the keys is that of its start. */
  private void addClaim(Section entry, Claim.Form form, List<String> keys) {
    String startKey = keys.getFirst();
    Optional<Node> start =
        form == Claim.Form.AT ? entry.need(startKey, EXPECTATION, problems) : entry.get(startKey);
    long from = start.flatMap(n -> moment(n, startKey)).orElse(0L);
    long deadline = from + (keys.contains("within") ? within(entry) : 0);
    long to = keys.contains("to") ? spanEnd(entry, form, deadline) : deadline;
    Optional<Condition> that = that(entry);
    if (that.isPresent()) {
      claims.add(
          new Claim(
              form,
              from,
              deadline,
              to,
              that.get(),
              entry.line(),
              waitingStep(start),
              waitingStep(entry.get("to")),
              scalars.isSet(entry, Expectations.MAY_BE_UNTESTED)));
    }
  }

  private long within(Section entry) {
    return entry
        .need("within", EXPECTATION, problems)
        .flatMap(n -> scalars.positiveDuration(n, "within"))
        .orElse(0L);
  }

  private long spanEnd(Section entry, Claim.Form form, long deadline) {
    long to = entry.get("to").flatMap(n -> moment(n, "to")).orElse(Long.MAX_VALUE);
    if (to < deadline && waitingStep(entry.get("to")).isEmpty()) {
      problems.add(
          entry.get("to").orElseThrow(),
          form == Claim.Form.SETTLES
              ? "to is a time since the start, and must not be before the deadline at "
                  + Durations.format(deadline)
              : "the span ends before it begins");
    }
    return Math.max(to, deadline);
  }

  private Optional<String> waitingStep(Optional<Node> time) {
    return time.orElse(null) instanceof ScalarNode id && steps.waiting().contains(id.getValue())
        ? Optional.of(id.getValue())
        : Optional.empty();
  }

  /** Reads a time since the start, or the id of a step. */
  private Optional<Long> moment(Node node, String what) {
    Optional<String> text = scalars.text(node, what);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (Character.isLetter(text.get().charAt(0))) {
      Map<String, Optional<Long>> stepTimes = steps.times();
      if (!stepTimes.containsKey(text.get())) {
        problems.unknown(
            node,
            "no step has the id \"%s\"; %s must be a time or the id of a step"
                .formatted(text.get(), what),
            text.get(),
            stepTimes.keySet());
      }

      return stepTimes.getOrDefault(text.get(), Optional.empty());
    }
    return scalars.duration(node, what);
  }

  private Optional<Condition> that(Section section) {
    return section
        .need("that", EXPECTATION, problems)
        .flatMap(n -> new ConditionReader(vocabulary, problems).condition(n, "that"));
  }

  private static int line(Node node) {
    return node.getStartMark().orElseThrow().getLine() + 1;
  }
}
