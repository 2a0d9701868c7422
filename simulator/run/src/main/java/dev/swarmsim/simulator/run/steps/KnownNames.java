package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.run.cluster.ListableObjects;
import dev.swarmsim.simulator.run.cluster.ListableObjects.Item;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.WorkloadTypos;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names to which a step can refer: the cluster's objects, and the words of the scenario's other
 * steps. Used to find checks that pass only because a name is wrong.
 */
final class KnownNames {
  private static final Pattern GREP =
      Pattern.compile("\\| *grep (?:-i )?['\"]?([\\w.-]+)['\"]?(?!\\S)");
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.-]*\\w)?");

  /** The kinds whose names the user chooses, unlike roles and classes that are built in. */
  private static final Set<String> OWN_KINDS =
      Set.of("pods", "services", "secrets", "configs", "configmaps", "persistentvolumeclaims");

  private final Action.Command step;
  private final List<String> nodes;
  private final List<Item> objects;

  /** The scenario without this command; empty for a step that a program has added. */
  private final Optional<ScenarioSpec> rest;

  KnownNames(SimCluster cluster, Action.Command step) {
    this.step = step;
    this.nodes = cluster.view().names();
    this.objects = cluster.listableObjects().stream().flatMap(ListableObjects::all).toList();
    ScenarioSpec scenario = cluster.setup().scenario();
    List<Step> others =
        scenario.steps().stream().filter(one -> !commandOf(one).equals(step.command())).toList();
    this.rest =
        others.size() == scenario.steps().size()
            ? Optional.empty()
            : Optional.of(scenario.but().steps(others).build());
  }

  List<Item> objects() {
    return objects;
  }

  /** Returns the other steps of the scenario. */
  Stream<Step> otherSteps() {
    return rest.stream().flatMap(scenario -> scenario.steps().stream());
  }

  /** Reports a searched text that occurs nowhere else, and is nearly the name of an object. */
  Optional<String> typo() {
    if (step.command().matches("(?s).*\\b(logs|describe|ev|events?)\\b.*")) {
      return Optional.empty();
    }
    List<String> names =
        objects.stream()
            .filter(one -> OWN_KINDS.contains(one.kind()) && !one.namespace().equals("kube-system"))
            // A stack puts its own name before that of a service.
            .flatMap(one ->
                Stream.concat(
                    Stream.of(one.workload(), one.name()), Stream.of(one.workload().split("_", 2))))
            .distinct()
            .toList();
    return Stream.concat(step.lacks().stream(), grepped(step.command()))
        .filter(text -> text.matches("[a-z][a-z0-9_.-]*") && !isSpelledSomewhere(text))
        .flatMap(text ->
            Suggestions.nearest(text, names)
                .or(() -> Suggestions.nearest(text.replaceFirst("[.-]\\d*$", ""), names))
                .map(name -> "nothing is called \"%s\"; did you mean: %s".formatted(text, name))
                .stream())
        .findFirst();
  }

  private boolean isSpelledSomewhere(String text) {
    return !named(text, objects).isEmpty()
        || nodes.contains(text)
        || isLabel(text)
        || isMentioned(text.replaceFirst("[.-]$", ""))
        || (text.contains("_") && Stream.of(text.split("_", 2)).allMatch(this::isMentioned));
  }

  /** Returns whether each word of a text is a name of the scenario, or a word of a placeholder. */
  boolean hasOnlyKnownWords(String text) {
    return words(text).allMatch(word -> word.matches("on|from|image") || isKnown(word));
  }

  /** Returns whether a text names an object, or a file or a variable that another step has made. */
  boolean isMadeByUser(String text) {
    String name = text.strip().replaceAll("^.*/(?=\\w)|=.*", "");
    String word = "(?<![\\w.-])" + Pattern.quote(name);
    Pattern made =
        Pattern.compile(
            "%1$s=|(name(:? |=)|(>|\\b(touch|tee|cp|mv|mkdir) )[^;|&\\n]*)%1$s(?![\\w./-])"
                .formatted(word));
    return rest.isEmpty()
        || objects.stream().anyMatch(one -> name.equals(one.workload()) || name.equals(one.name()))
        || otherSteps().map(KnownNames::commandOf).anyMatch(made.asPredicate())
        || rest.get().files().inline().entrySet().stream()
            .anyMatch(file ->
                made.matcher(file.getValue()).find() || file.getValue().contains(name + ":"));
  }

  boolean isKnown(String text) {
    // A program may have used any word in its earlier steps.
    return rest.isEmpty()
        || words(text)
            // A stack puts its own name before that of a service.
            .flatMap(word -> Stream.of(word, word.substring(word.indexOf('_') + 1)))
            .anyMatch(word ->
                nodes.contains(word) || !named(word, objects).isEmpty() || isMentioned(word));
  }

  private boolean isMentioned(String word) {
    return rest.map(scenario -> WorkloadTypos.occursIn(scenario, word)).orElse(false);
  }

  boolean isLabel(String value) {
    return objects.stream()
        .anyMatch(one -> one.labels().containsKey(value) || one.labels().containsValue(value));
  }

  /**
   * Returns the items that a text names. An exact workload name wins over a substring: if there is
   * a "web", the text "web" does not match "web-api".
   */
  static List<Item> named(String text, List<Item> items) {
    String name = text.substring(text.indexOf('/') + 1).strip();
    List<Item> exact =
        items.stream()
            .filter(one -> name.equals(one.workload()) || name.equals(one.workload() + "-"))
            .toList();
    return !exact.isEmpty() || name.isEmpty()
        ? exact
        : items.stream()
            .filter(one ->
                one.name().contains(name)
                    || (one.namespace().isEmpty() && name.startsWith(one.name() + ".")))
            .toList();
  }

  /** Returns the single words that a line searches with grep. */
  static Stream<String> grepped(String line) {
    return GREP.matcher(line).results().map(found -> found.group(1));
  }

  static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group);
  }

  static String commandOf(Step step) {
    return step.action() instanceof Action.Command command ? command.command() : "";
  }
}
