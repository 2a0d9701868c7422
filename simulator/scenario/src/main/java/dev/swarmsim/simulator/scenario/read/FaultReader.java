package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultField;
import dev.swarmsim.simulator.scenario.FaultKey;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.FaultValues;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads the faults of one file by their rows, and checks their references to the rest of it. */
final class FaultReader {
  private static final Pattern TASK = Pattern.compile("[A-Za-z0-9_-]+(\\.[0-9a-z]+)?");

  private final Problems problems;
  private final Scalars scalars;
  private final TargetReader targets;
  private final Set<String> healable = new TreeSet<>();
  private final List<Node> datagramFaults = new ArrayList<>();

  /** Services that faults name, by their position in the file. */
  private final Map<Node, String> services = new LinkedHashMap<>();

  FaultReader(TargetReader targets, Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.targets = targets;
  }

  /**
   * Reads a step's fault and reports all its problems. An invalid option falls back to its default,
   * so that references to the step do not cause further errors.
   */
  Optional<Action> fault(Section step, FaultKind<?> kind) {
    if (kind.has(Trait.NEEDS_DATAGRAMS)) {
      datagramFaults.add(step.keyNode(kind.name()));
    }

    boolean valid =
        !kind.has(Trait.NEEDS_DURATION) || step.need("for", kind.name(), problems).isPresent();
    FaultValues values = FaultValues.EMPTY;
    for (FaultKey<?> key : kind.keys()) {
      String name = kind.nameOf(key);
      values = key.addDefault(values);
      Optional<Node> node =
          key.isRequired() ? step.need(name, kind.name(), problems) : step.get(name);
      if (node.isPresent()) {
        Optional<FaultValues> read = key.read(new Field(step, name, node.get()), values);
        valid &= read.isPresent();
        values = read.orElse(values);
      }
    }
    if (!kind.keys().stream().allMatch(values::has)) {
      return Optional.empty();
    }
    Optional<String> violation = kind.violation(values);
    if (valid) {
      violation.ifPresent(message -> problems.add(step.node(), message));
    }
    return violation.isEmpty() ? Optional.of(kind.create(values)) : Optional.empty();
  }

  /** Records a step's id if a later {@code heal:} may name it. */
  void remember(Step step) {
    if (FaultCatalogue.has(step.action(), Trait.HEALABLE)) {
      step.id().ifPresent(healable::add);
    }
  }

  /** Records the id of an invalid step, which may be healable once it is corrected. */
  void rememberInvalid(String id) {
    healable.add(id);
  }

  /** Reports faults that need datagrams if the network has none. */
  void checkNetwork(NetworkModel network) {
    if (network.datagrams().isEmpty()) {
      for (Node fault : datagramFaults) {
        problems.add(
            fault, "this fault applies only to datagrams; it needs network: {model: datagram}");
      }
    }
  }

  /** Reports faults on services that no step creates. Call it after all steps are read. */
  void checkServices(Vocabulary vocabulary) {
    services.forEach((node, service) -> {
      try {
        var _ = vocabulary.service(service);
      } catch (TextException error) {
        problems.add(node, error);
      }
    });
  }

  /** Reads the id of a healable step; the inner value is empty for {@code all}. */
  private Optional<Optional<String>> healedStep(Node node) {
    Optional<String> id = scalars.text(node, "heal");
    if (id.isEmpty()) {
      return Optional.empty();
    }
    if (id.get().equals("all")) {
      return Optional.of(Optional.empty());
    }
    if (!healable.contains(id.get())) {
      var known = new ArrayList<>(List.of("all"));
      known.addAll(healable);
      problems.unknown(
          node,
          "heal needs \"all\" or the id of an earlier \"slow\" or lasting link fault, not \"%s\""
              .formatted(id.get()),
          id.get(),
          known);
      return Optional.empty();
    }
    return Optional.of(id);
  }

  /** Returns whether the orchestrator has what a key of a step needs, and reports it if not. */
  boolean supports(Capability needed, Section step, String key) {
    Optional<String> refusal =
        targets.cluster().flatMap(plan -> plan.orchestrator().refusal(needed, "\"" + key + "\""));
    refusal.ifPresent(text -> problems.add(step.keyNode(key), text));
    return refusal.isEmpty();
  }

  /** One key of a step, read with what is known about the rest of the file. */
  private final class Field implements FaultField {
    private final Section step;
    private final String name;
    private final Node node;

    Field(Section step, String name, Node node) {
      this.step = step;
      this.name = name;
      this.node = node;
    }

    @Override
    public Optional<Target> target() {
      return targets.target(node, name);
    }

    @Override
    public Optional<Target> oneNode() {
      return targets.one(node, name);
    }

    @Override
    public Optional<List<Target>> groups() {
      List<Node> groups = Scalars.items(node);
      if (groups.size() < 2) {
        problems.add(
            node, name + " needs two or more groups, as in [[w1, w2], [w3]]; for one use isolate");
        return Optional.empty();
      }
      List<Target> valid =
          groups.stream().flatMap(group -> targets.target(group, "a group").stream()).toList();
      return valid.size() < 2 ? Optional.empty() : Optional.of(valid);
    }

    @Override
    public Optional<List<String>> tasks() {
      List<Node> items = Scalars.items(node);
      if (items.isEmpty()) {
        problems.add(node, name + " needs at least one service or slot");
      }
      var tasks = new ArrayList<String>();
      for (Node item : items) {
        Optional<String> task =
            item instanceof ScalarNode scalar && targets.isQualified(scalar.getValue())
                ? targets.qualified(item, scalar.getValue())
                : scalars.text(
                    item, name, TASK, "a service, as in web, or a slot of one, as in web.1");
        task.ifPresent(tasks::add);
        task.filter(_ -> !step.has("may-fail"))
            .ifPresent(text -> services.put(item, text.replaceFirst("\\..*", "")));
      }
      return tasks.isEmpty() ? Optional.empty() : Optional.of(tasks);
    }

    @Override
    public Optional<Optional<String>> healedStep() {
      return FaultReader.this.healedStep(node);
    }

    @Override
    public Optional<KubeProgram> program() {
      if (!supports(Capability.SEVERAL_PROCESSES, step, name)) {
        return Optional.empty();
      }
      List<String> words = Stream.of(KubeProgram.values()).map(KubeProgram::toString).toList();
      return scalars
          .text(node, name)
          .flatMap(
              word -> KubeProgram.named(word).or(() -> oneOf(words).flatMap(KubeProgram::named)));
    }

    @Override
    public Optional<Distribution> distribution() {
      return scalars.distribution(node, name);
    }

    @Override
    public Optional<String> oneOf(List<String> words) {
      return scalars.oneOf(node, name, words);
    }

    @Override
    public Optional<String> text(Pattern shape, String syntax) {
      return scalars.text(node, name, shape, syntax);
    }

    @Override
    public Optional<Long> bytes() {
      return scalars.bytes(node, name);
    }

    @Override
    public Optional<Integer> integer(int min, int max) {
      return scalars.integer(node, name, min, max);
    }

    @Override
    public Optional<BigDecimal> decimal(String min, String max) {
      return scalars.decimal(node, name, min, max);
    }

    @Override
    public Optional<Long> driftPpm() {
      return new ClockReader(problems).ppm(node);
    }

    @Override
    public Optional<Long> jumpNanos() {
      return new ClockReader(problems).jump(node);
    }
  }
}
