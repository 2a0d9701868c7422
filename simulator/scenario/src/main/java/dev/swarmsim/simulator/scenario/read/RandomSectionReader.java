package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.Range;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Template;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Reads {@code random:}, also called {@code swarm:}, and {@code liveness:}. Templates are validated
 * with a few sample draws.
 */
final class RandomSectionReader {
  private static final long MAX_DRAWN = 10_000;
  private static final List<String> KEYS =
      List.of(
          "pick",
          "from",
          "during",
          "for",
          "budget",
          "operations",
          "commands",
          "vary",
          Expectations.MAY_BE_UNTESTED);

  private static final int TRIES = 12;

  /** Enough to draw a value that one seed in twenty gets, which would otherwise fail that run. */
  private static final int VARIATION_TRIES = 150;

  private final ClusterLayout cluster;
  private final ScenarioReader steps;

  private final Problems problems;
  private final Scalars scalars;
  private final TemplateReader templates;

  /**
   * @param steps validates drawn steps
   */
  RandomSectionReader(ClusterLayout cluster, ScenarioReader steps, Problems problems) {

    this.cluster = cluster;
    this.steps = steps;

    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.templates = new TemplateReader(managers(cluster), problems);
  }

  private static List<String> managers(ClusterLayout cluster) {
    return cluster.nodes().stream()
        .filter(node -> node.part() == NodePlan.Part.MANAGER)
        .map(NodePlan::name)
        .toList();
  }

  /** Reads the random choices of a file, if it has any. */
  Optional<SwarmPlan> random(Section top) {
    String key = top.has("random") ? "random" : "swarm";
    if (top.has("random") && top.has("swarm")) {
      problems.add(top.keyNode("swarm"), "\"swarm\" is another name for \"random\"; keep one");
    }
    return top.get(key)
        .flatMap(node -> Section.of(node, key, KEYS, problems))
        .flatMap(section -> plan(section, key));
  }

  private Optional<SwarmPlan> plan(Section section, String key) {
    List<SwarmPlan.Kind> from =
        section.need("from", key, problems).map(this::faults).orElse(List.of());
    Optional<Range> during =
        section
            .need("during", key, problems)
            .flatMap(n -> range(n, "during", Range.Unit.DURATION).filter(span -> lasts(n, span)));
    List<SwarmPlan.Kind> commands = section.get("commands").map(this::commands).orElse(List.of());
    Range operations =
        Scalars.or(section, "operations", Range.exactly(0), n -> whole(n, "operations"));
    if (during.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new SwarmPlan(
            Scalars.or(section, "pick", Range.exactly(1), n -> whole(n, "pick")),
            from,
            during.get().low().longValue(),
            during.get().high().longValue(),
            Scalars.or(
                section, "for", SwarmPlan.USUAL_LENGTH, n -> range(n, "for", Range.Unit.DURATION)),
            budget(section),
            operations,
            commands,
            section.get("vary").flatMap(this::vary),
            scalars.isSet(section, Expectations.MAY_BE_UNTESTED),
            section.line()));
  }

  private SwarmPlan.Budget budget(Section section) {
    return Scalars.or(
        section,
        "budget",
        SwarmPlan.Budget.NONE,
        n ->
            scalars
                .oneOf(n, "budget", List.of("quorum", "none"))
                .map(word ->
                    word.equals("quorum") ? SwarmPlan.Budget.QUORUM : SwarmPlan.Budget.NONE));
  }

  /** Checks that the period is not empty. */
  private boolean lasts(Node node, Range span) {
    boolean lasts = span.low().longValue() < span.high().longValue();
    if (!lasts) {
      problems.add(node, "during must end later than it begins, as in 30s..3m");
    }
    return lasts;
  }

  private Optional<Range> whole(Node node, String what) {
    return scalars
        .text(node, what)
        .flatMap(text -> whole(node, text, what))
        .filter(range -> withinLimit(node, what, range));
  }

  /** Checks the upper limit of a count, because every drawn step is held in memory. */
  private boolean withinLimit(Node node, String what, Range range) {
    boolean withinLimit = range.high().longValue() <= MAX_DRAWN;
    if (!withinLimit) {
      problems.add(node, "%s must be at most %d".formatted(what, MAX_DRAWN));
    }
    return withinLimit;
  }

  private Optional<Range> whole(Node node, String text, String what) {
    if (text.matches("[0-9]{1,6}")) {
      return Optional.of(Range.exactly(Long.parseLong(text)));
    }
    return range(node, what, Range.Unit.WHOLE);
  }

  private Optional<Range> range(Node node, String what, Range.Unit unit) {
    Optional<String> text = scalars.text(node, what);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      Range range = Range.parse(text.get());
      if (range.unit() == unit) {
        return Optional.of(range);
      }
      problems.add(node, "%s must be a range of %s".formatted(what, describe(unit)));
    } catch (TextException error) {
      problems.add(node, error);
    }
    return Optional.empty();
  }

  private static String describe(Range.Unit unit) {
    return switch (unit) {
      case WHOLE -> "whole numbers, as in 1..6";
      case DECIMAL -> "numbers, as in 0.01..0.1";
      case DURATION -> "durations, as in 30s..3m";
    };
  }

  private List<SwarmPlan.Kind> faults(Node node) {
    var kinds = new ArrayList<SwarmPlan.Kind>();
    for (Node item : scalars.list(node, "from")) {
      fault(item).ifPresent(kinds::add);
    }
    return kinds;
  }

  Optional<SwarmPlan.Kind> fault(Node item) {
    Optional<SwarmPlan.Kind> kind =
        item instanceof MappingNode
            ? step(item, "a kind of fault")
            : scalars.text(item, "a kind of fault").flatMap(word -> named(item, word));
    kind.ifPresent(found -> validate(item, found));
    return kind;
  }

  /** Reads a step template or a series. */
  private Optional<SwarmPlan.Kind> step(Node item, String what) {
    if (!hasKey(item, "again")) {
      return templates
          .template(item, what)
          .map(template -> new SwarmPlan.Kind(template.toString(), template));
    }
    return Section.of(item, what, List.of("again", "times", "every"), problems)
        .flatMap(section -> {
          Optional<Template> template =
              section.get("again").flatMap(node -> templates.template(node, "again"));
          Optional<Range> times =
              section.need("times", "again", problems).flatMap(node -> whole(node, "times"));
          Optional<Range> every =
              section
                  .need("every", "again", problems)
                  .flatMap(node -> range(node, "every", Range.Unit.DURATION));
          return template.isPresent() && times.isPresent() && every.isPresent()
              ? Optional.of(again(template.get(), times.get(), every.get()))
              : Optional.empty();
        });
  }

  private static boolean hasKey(Node node, String key) {
    return node instanceof MappingNode mapping
        && mapping.getValue().stream()
            .anyMatch(entry ->
                entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key));
  }

  private static SwarmPlan.Kind again(Template template, Range times, Range every) {
    var written =
        new FlowMap()
            .put("again", template.toString())
            .put("times", times.toString())
            .put("every", every.toString());
    return new SwarmPlan.Kind(
        written.toString(), template, Optional.of(new SwarmPlan.Again(times, every)));
  }

  private Optional<SwarmPlan.Kind> named(Node item, String word) {
    if (!RandomCatalogue.faults().contains(word)) {
      problems.unknownOf(
          item, "unknown kind of fault \"" + word + "\"", word, RandomCatalogue.faults());
      return Optional.empty();
    }
    return YamlTree.compose("swarm", RandomCatalogue.fault(word, cluster), problems)
        .flatMap(tree -> step(tree, word))
        .map(kind -> new SwarmPlan.Kind(word, kind.template(), kind.again()));
  }

  /** Draws sample steps and reports the first invalid one. */
  private void validate(Node item, SwarmPlan.Kind kind) {
    for (int seed = 1; seed <= TRIES; seed++) {
      RandomGenerator random = new RandomStreams(seed).stream("try");
      String drawn = kind.template().draw(random);
      try {
        steps.step(cluster, drawn, "f1", 0, "\"during\" sets the time of drawn faults");
      } catch (ScenarioException e) {
        Problem first = e.problems().getFirst();
        problems.add(
            item, "%s draws %s: %s".formatted(kind, drawn, first.message()), first.suggestion());
        return;
      }
    }
  }

  private List<SwarmPlan.Kind> commands(Node node) {
    var kinds = new ArrayList<SwarmPlan.Kind>();
    for (Node item : scalars.list(node, "commands")) {
      scalars.text(item, "a command").flatMap(text -> command(item, text)).ifPresent(kinds::add);
    }
    return kinds;
  }

  /** Reads a command name, or a command line with placeholders. */
  private Optional<SwarmPlan.Kind> command(Node item, String text) {
    OrchestratorProfile orchestrator = cluster.orchestrator();
    List<String> known = List.copyOf(orchestrator.randomCommands().keySet());
    if (!text.contains(" ")) {
      if (!known.contains(text)) {
        problems.add(
            item,
            "unknown kind of command \"%s\"; expected one of %s, or write a %s command"
                .formatted(text, String.join(", ", known), orchestrator.client()),
            Suggestions.nearest(text, known));
        return Optional.empty();
      }
      return Optional.of(new SwarmPlan.Kind(text, RandomCatalogue.command(text, cluster)));
    }
    var template = new Template.Text(text);
    for (int seed = 1; seed <= TRIES; seed++) {
      String drawn = template.filled(new RandomStreams(seed).stream("try"));
      Optional<String> error = steps.dialects().validate(orchestrator.client(), drawn);
      if (error.isPresent()) {
        problems.add(item, "%s %s: %s".formatted(orchestrator.client(), drawn, error.get()));
        break;
      }
    }
    return Optional.of(new SwarmPlan.Kind(template.toString(), template));
  }

  private Optional<Template.Keys> vary(Node node) {
    Optional<Section> section = Section.of(node, "vary", Variation.KEYS, problems);
    if (section.isEmpty()) {
      return Optional.empty();
    }
    Optional<Template.Keys> keys =
        templates
            .template(node, "vary")
            .filter(Template.Keys.class::isInstance)
            .map(Template.Keys.class::cast);
    keys.ifPresent(found -> validate(node, found));
    return keys;
  }

  private void validate(Node node, Template.Keys vary) {
    ScenarioSpec any = ScenarioSpec.on(cluster, "any").build();
    for (int seed = 1; seed <= VARIATION_TRIES; seed++) {
      var own = new Problems("vary", "");
      Variation.of(any, vary, new RandomStreams(seed).stream("try"), own);
      if (!own.none()) {
        Problem first = own.exception().problems().getFirst();
        problems.add(node, "vary: " + first.message(), first.suggestion());
        return;
      }
    }
  }

  Optional<LivenessPlan> liveness(Node node) {
    return Section.of(
            node,
            "liveness",
            List.of("heal", "core", "converge-within", Expectations.MAY_BE_UNTESTED),
            problems)
        .flatMap(section -> {
          Optional<Long> heal =
              section
                  .need("heal", "liveness", problems)
                  .flatMap(n -> scalars.positiveDuration(n, "heal"));
          Optional<Long> within =
              section
                  .need("converge-within", "liveness", problems)
                  .flatMap(n -> scalars.positiveDuration(n, "converge-within"));
          boolean all =
              section
                  .get("core")
                  .flatMap(n -> scalars.oneOf(n, "core", List.of("random-majority", "all")))
                  .filter("all"::equals)
                  .isPresent();
          return heal.isPresent() && within.isPresent()
              ? Optional.of(
                  new LivenessPlan(
                      heal.get(),
                      all ? LivenessPlan.Core.ALL : LivenessPlan.Core.RANDOM_MAJORITY,
                      within.get(),
                      scalars.isSet(section, Expectations.MAY_BE_UNTESTED),
                      section.line()))
              : Optional.empty();
        });
  }
}
