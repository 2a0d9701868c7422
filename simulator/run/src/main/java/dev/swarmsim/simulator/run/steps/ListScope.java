package dev.swarmsim.simulator.run.steps;

import static dev.swarmsim.simulator.run.steps.KnownNames.named;
import static dev.swarmsim.simulator.run.steps.KnownNames.words;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.cluster.ListableObjects.Item;
import dev.swarmsim.simulator.run.cluster.ListableObjects.Query;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that a list command with {@code lacks} has looked in the right place. An empty list lacks
 * every text, so it proves that an object is gone only if the command could have listed it. For
 * example, {@code get pods} without {@code -n} proves nothing about another namespace.
 */
final class ListScope {
  private static final Pattern LISTS =
      Pattern.compile("(?<!\\S)(get|describe|ls|list|ps|stack services|logs|events)(?!\\S)");

  /** Lists that usually have rows in any namespace, so a missing {@code -n} goes unnoticed. */
  private static final Pattern NAMESPACED =
      Pattern.compile(
          "(?<!\\S)(get|describe) (all|po|pods?|ev|events?|svc|services?|deploy\\w*)(?!\\S)");

  /** Nothing, the heading of a table, or an empty list in JSON or YAML. */
  private static final Pattern NO_ROWS =
      Pattern.compile(
          "(?s)|[A-Z][A-Z ]{0,60} [A-Z][A-Z /%()-]{0,400}|NAMES?|\\[]|.{0,40}items\"?:"
              + " \\[].{0,120}");

  /** Kubernetes creates these objects itself, so they say nothing about the user's objects. */
  private static final Pattern BUILT_IN_ROW =
      Pattern.compile("(?m)^(\\w+/)?(kubernetes|kube-root-ca\\.crt)( .*)?$");

  private static final Pattern NAMESPACE =
      Pattern.compile("(?<!\\S)(?:-n|--namespace)[= ]['\"]?([a-z][\\w-]*)");
  private static final Pattern SEARCHED = Pattern.compile("No resources found in (\\S+) namespace");
  private static final Pattern ALL_NAMESPACES = Pattern.compile(" (-A|--all-namespaces)\\b");

  /** Captures the value in a selector of labels, names or nodes. It ignores state filters. */
  private static final Pattern SELECTOR =
      Pattern.compile(
          "(?:(?<!\\S)(?:-l[= ]?|--selector[= ])|label=)['\"]?(?:[\\w./-]+!?==?)?([\\w./-]+)"
              + "|(?:[nN]ame|node)==?([\\w.-]+)");

  private static final Pattern STATE_FILTER =
      Pattern.compile("status\\.phase!?=|type==?Warning|types[= ]Warning|desired-state=|status=");

  /** The states of an object that should have gone, but is still there. */
  private static final Set<String> LEFT_OVER =
      Set.of("Running", "Terminating", "Bound", "Released");

  private static final Pattern POD_TABLE =
      Pattern.compile(
          "^(kubectl )?get (po|pods?)(?!\\S)(?!.*(" + OutputForm.OTHER_FORMAT + "|[;&]))");

  private static final Pattern LOCAL_LIST =
      Pattern.compile("(^|docker )(ps|container (ls|ps|list)) ");

  private static final Pattern NODE = Pattern.compile("node(?:Name)?==?([\\w.-]+)");

  /** Captures the arguments of a client in a shell's line. */
  private static final Pattern CLIENT =
      Pattern.compile("\\b(?:docker|kubectl) ((?:(?!2>)[^|;&>\n])*+)");

  private final SimCluster cluster;
  private final Action.Command step;
  private final String machine;
  private final CommandClient.Result result;
  private final String namespace;
  private final List<Item> objects;
  private final KnownNames known;

  private ListScope(
      SimCluster cluster, Action.Command step, String machine, CommandClient.Result result) {
    this.cluster = cluster;
    this.step = step;
    this.machine = machine;
    this.result = result;
    this.namespace =
        first(SEARCHED, result.stderr())
            .or(() -> first(NAMESPACE, step.command()))
            .or(this::namespaceOfContext)
            .orElse("default");
    this.known = new KnownNames(cluster, step);
    this.objects = known.objects();
  }

  /** Returns why the list could not have had a text under {@code lacks}; empty if it could. */
  static Optional<String> whyItProvesNothing(
      SimCluster cluster, Action.Command step, String machine, CommandClient.Result result) {
    if (!LISTS.matcher(step.command()).find()) {
      return Optional.empty();
    }
    var scope = new ListScope(cluster, step, machine, result);
    return scope
        .known
        .typo()
        .or(scope::doubtOfPodTable)
        .or(() -> step.shows().isEmpty() ? scope.doubt() : Optional.empty());
  }

  static boolean hasNoRows(Action.Command step, String printed) {
    String text = BUILT_IN_ROW.matcher(printed).replaceAll("").strip();
    return NO_ROWS.matcher(text).matches()
        || (step.command().contains("custom-columns")
            && !step.command().contains("--no-headers")
            && !text.contains("\n"));
  }

  private Optional<String> doubt() {
    String command = step.command();
    boolean readsLogs = command.matches("(?s)(.* )?logs .*");
    if (readsLogs && !SEARCHED.matcher(result.stderr()).find()) {
      // The containers exist, and may have written nothing.
      return Optional.empty();
    } else if (readsLogs) {
      return Optional.of(
          "it has read no log, since its selector fits no pod in the namespace " + namespace);
    } else if (hasNoRows(step, result.stdout())) {
      return doubtOfEmptyList().map("it has listed nothing of yours, "::concat);
    } else if (NAMESPACED.matcher(command).find() && first(NAMESPACE, command).isEmpty()) {
      return step.lacks().stream()
          .flatMap(text -> otherNamespace(text).stream())
          .findFirst()
          .or(this::podsElsewhere)
          .map("it names no namespace, %s; add -n"::formatted);
    }
    return Optional.empty();
  }

  private Optional<String> doubtOfPodTable() {
    String why =
        step.command().contains("--show-labels")
            ? "its table has no images; write a label as KEY=VALUE"
            : "its table has no images or labels";
    return step.lacks().stream()
        .filter(text -> !hasNoRows(step, result.stdout()) && fitsNoPod(text))
        .findFirst()
        .map(text -> "no pod is called \"%s\", and %s".formatted(text, why));
  }

  /** In a table of pods, a lowercase word can only be a name, not an image or a state. */
  private boolean fitsNoPod(String text) {
    return POD_TABLE.matcher(step.command()).find()
        && text.matches("(?!ago|none)[a-z][a-z-]*")
        && named(text, objects).isEmpty()
        && !cluster.view().names().contains(text)
        && !(step.command().contains("--show-labels") && isInLabels(text))
        && objects.stream().noneMatch(one -> text.startsWith(one.workload() + "-"))
        // Without the scenario's steps, it is unknown which creations were rejected.
        && known.otherSteps().findAny().isPresent()
        && !mayHaveBeenRefused(text);
  }

  private boolean isInLabels(String text) {
    return objects.stream().anyMatch(one -> one.labels().toString().contains(text));
  }

  private Optional<String> doubtOfEmptyList() {
    List<String> names = step.lacks().stream().filter(this::isName).toList();
    boolean mayShowState =
        STATE_FILTER.matcher(step.command()).find()
            || step.lacks().stream().anyMatch(text -> LEFT_OVER.contains(text) || greps(text));
    if (names.isEmpty() && !(mayShowState && everMatched())) {
      String advice = "if you expect that, give a part of its output under shows";
      if (podsElsewhere().isPresent() && first(NAMESPACE, step.command()).isEmpty()) {
        advice = "add -n, if you mean another namespace than " + namespace;
      } else if (!everMatched()) {
        advice = "nothing has ever matched it, so check its kind, namespace and filter";
      } else if (result.output().isBlank()) {
        advice = "check its filter and format, or give the step may-be-untested";
      }
      return Optional.of(
          "so it could not show \"%s\"; %s".formatted(step.lacks().getFirst(), advice));
    }
    // The history knows names and labels, but no nodes.
    Stream<String> values = query().isPresent() ? first(NODE, step.command()).stream() : selected();
    return Stream.concat(first(NAMESPACE, step.command()).stream(), values)
        .filter(value -> !known.isKnown(value) && !known.isLabel(value))
        .map("and no other command or file names \"%s\""::formatted)
        .findFirst()
        .or(() -> names.stream().flatMap(name -> neverListed(name).stream()).findFirst());
  }

  private boolean greps(String state) {
    return state.matches("[A-Z]\\w+")
        && KnownNames.grepped(step.command()).anyMatch(state::equalsIgnoreCase);
  }

  /** Returns whether any object has ever fitted the command, apart from its state. */
  private boolean everMatched() {
    if (LOCAL_LIST.matcher(step.command()).find() && step.command().contains("status=")) {
      // The history has no standalone containers.
      return true;
    }
    // Events and containers come from pods, or from the services of a swarm.
    String kind = cluster.orchestrator().has(Capability.NAMESPACES) ? "pods" : "services";
    Query query = query().orElse(new Query(Set.of(kind), Optional.of(namespace), _ -> true));
    return objects.stream()
        .filter(one -> query.kinds().contains(one.kind()) && isIn(one, query.namespace()))
        .anyMatch(query.selects());
  }

  /** Returns why this command would at no time have listed an object with that name. */
  private Optional<String> neverListed(String name) {
    Optional<Query> asked = query();
    if (asked.isEmpty()) {
      return otherNamespace(name).or(() -> missedContainers(name));
    }
    Query query = asked.get();
    List<Item> ofKind =
        named(name, objects.stream().filter(one -> query.kinds().contains(one.kind())).toList());
    List<Item> here = ofKind.stream().filter(one -> isIn(one, query.namespace())).toList();
    if (here.stream().anyMatch(query.selects()) || (here.isEmpty() && mayHaveBeenRefused(name))) {
      return Optional.empty();
    } else if (!here.isEmpty()) {
      return Optional.of(
          "and its names or filters have never matched %s; correct them"
              .formatted(here.getFirst().workload()));
    }
    return ofKind.stream()
        .findFirst()
        .map(one -> elsewhere(name, one.namespace()))
        .or(() ->
            named(name, objects).stream()
                .findFirst()
                .map(_ ->
                    "and there have never been such %s; is it the right kind?"
                        .formatted(String.join(" or ", query.kinds()))))
        .or(() -> triedElsewhere(name));
  }

  /** Finds a step that uses a name in another namespace, for an object that never existed. */
  private Optional<String> triedElsewhere(String name) {
    return known
        .otherSteps()
        .map(KnownNames::commandOf)
        .filter(command -> !LISTS.matcher(command).find() && words(command).anyMatch(name::equals))
        .map(command -> first(NAMESPACE, command).or(this::namespaceOfContext).orElse("default"))
        .filter(home -> !home.equals(namespace) && !ALL_NAMESPACES.matcher(step.command()).find())
        .findFirst()
        .map(home -> "but only a command for the namespace %s has %s".formatted(home, name));
  }

  private Optional<Query> query() {
    String line =
        step.isShell()
            ? CLIENT
                .matcher(step.command())
                .results()
                .map(found -> found.group(1))
                .reduce("", (_, later) -> later)
            : step.command();
    if (line.contains("$")) {
      return Optional.empty();
    }
    try {
      List<String> words = DockerCommandLine.parse(line);
      return cluster.listableObjects().flatMap(history -> history.query(words, namespace));
    } catch (IllegalArgumentException partOfAQuote) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether another step may have tried to create an object and been rejected. Such an
   * object has never existed, but a list is still a valid test of its absence.
   */
  private boolean mayHaveBeenRefused(String name) {
    return known
        .otherSteps()
        .filter(one ->
            one.action() instanceof Action.Command command
                && (one.mayFail()
                    || command.expectsExit()
                    || command.command().contains("--dry-run")))
        .map(KnownNames::commandOf)
        .filter(command -> !LISTS.matcher(command).find())
        .anyMatch(command ->
            first(NAMESPACE, command).orElse(namespace).equals(namespace)
                && (command.matches(".* -[fck][ =].*") || words(command).anyMatch(name::equals)));
  }

  private static boolean isIn(Item item, Optional<String> namespace) {
    return item.namespace().isEmpty() || namespace.map(item.namespace()::equals).orElse(true);
  }

  /**
   * Returns whether a text under {@code lacks} names an object. A state such as {@code Failed}
   * begins with a capital. A node's name counts only if the command names that node or lists nodes;
   * otherwise it is usually a column in rows that should be there.
   */
  private boolean isName(String text) {
    if (cluster.view().names().contains(text)) {
      return words(step.command()).anyMatch(text::equals)
          || step.command().matches("(?s).*(get (no|nodes?)|node (ls|list))\\b.*");
    }
    return text.strip().matches("(?s)[a-z].*") && known.isKnown(text);
  }

  /** Finds a name that the cluster has had only in other namespaces. */
  private Optional<String> otherNamespace(String name) {
    List<Item> meant = name.matches("(?s)[a-z].*") ? named(name, objects) : List.of();
    return ALL_NAMESPACES.matcher(step.command()).find()
            || meant.stream().anyMatch(one -> isIn(one, Optional.of(namespace)))
            || mayHaveBeenRefused(name)
        ? Optional.empty()
        : meant.stream().findFirst().map(one -> elsewhere(name, one.namespace()));
  }

  private String elsewhere(String name, String home) {
    return "but %s has been in the namespace %s, and never in %s".formatted(name, home, namespace);
  }

  /**
   * Returns the namespace of the last {@code set-context} before this step. It is needed because
   * only some formats of an empty list name their namespace.
   */
  private Optional<String> namespaceOfContext() {
    return cluster.setup().scenario().steps().stream()
        .map(KnownNames::commandOf)
        .takeWhile(command -> !command.equals(step.command()))
        .filter(command -> command.contains("set-context"))
        .flatMap(command -> first(NAMESPACE, command).stream())
        .reduce((_, later) -> later);
  }

  /**
   * Finds a workload in another namespace if the command has listed no pod. The list need not be
   * empty, since {@code default} has events and a service even without pods.
   */
  private Optional<String> podsElsewhere() {
    boolean empty = hasNoRows(step, result.stdout());
    if (!(empty || step.command().matches("(?s).*get (all|ev|events?)( .*)?"))
        || ALL_NAMESPACES.matcher(step.command()).find()
        || result.stdout().toLowerCase(Locale.ROOT).contains("pod")) {
      return Optional.empty();
    }
    return cluster.replicaCounts().keySet().stream()
        .filter(
            one -> !one.startsWith("kube-system/") && !WorkloadName.of(one).appliesTo(namespace))
        .findFirst()
        .map("and has listed no pod, although there is %s"::formatted);
  }

  /**
   * For lists of containers and logs: finds running containers of that name that the selector has
   * missed.
   */
  private Optional<String> missedContainers(String name) {
    if (selected().findAny().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> node =
        LOCAL_LIST.matcher(step.command()).find()
            ? Optional.of(machine)
            : words(step.command()).filter(cluster.view().names()::contains).findFirst();
    return named(name, objects).stream()
        .filter(one -> isIn(one, Optional.of(namespace)))
        .map(one -> (one.namespace().isEmpty() ? "" : one.namespace() + "/") + one.workload())
        .filter(one -> cluster.facts().running(Optional.of(one), node) > 0)
        .findFirst()
        .map("although %s is running, so its selector or filter is probably wrong"::formatted);
  }

  private Stream<String> selected() {
    return SELECTOR
        .matcher(step.command())
        .results()
        .map(found -> found.group(found.group(1) == null ? 2 : 1));
  }

  private static Optional<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).findFirst();
  }
}
