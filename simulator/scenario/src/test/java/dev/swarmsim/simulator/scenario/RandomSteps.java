package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Generates random steps of every kind. */
final class RandomSteps {
  private static final List<Action.Direction> WAYS =
      List.of(Action.Direction.BOTH, Action.Direction.IN, Action.Direction.OUT);

  private static final List<String> TRIGGERS =
      List.of("leader exists", "leaders <= 1", "running(web) == 3 or not writable", "term < 9");

  private final SplittableRandom random;
  private final RandomTexts texts;
  private final List<String> nodes;
  private final List<Step> steps = new ArrayList<>();
  private final List<String> healable = new ArrayList<>();

  RandomSteps(SplittableRandom random, RandomTexts texts, List<String> nodes) {
    this.random = random;
    this.texts = texts;
    this.nodes = nodes;
  }

  List<Step> steps() {
    long atNanos = 0;
    // Conditions and faults may then name the service.
    steps.add(new Step(Optional.empty(), 0, docker("create --name web"), Optional.empty(), 0));
    for (int i = random.nextInt(12); i > 0; i--) {
      atNanos += random.nextInt(4) == 0 ? 0 : texts.duration();
      Action action = action();
      Optional<String> id = sometimes(() -> "s" + steps.size());
      boolean mustEnd = action instanceof LinkFault.Swizzle;
      boolean lasts = mustEnd || (action.endsByItself() && random.nextBoolean());
      Optional<Long> lasting = lasts ? Optional.of(texts.duration()) : Optional.empty();
      boolean waits = random.nextInt(4) == 0;
      Optional<Trigger> when = waits ? Optional.of(trigger()) : Optional.empty();
      steps.add(
          new Step(
              id, atNanos, action, lasting, 0, random.nextBoolean(), when, random.nextBoolean()));
      boolean heals =
          action instanceof NodeFault.Slow
              || (action instanceof LinkFault link && link.endsByItself());
      id.filter(_ -> heals).ifPresent(healable::add);
    }
    return List.copyOf(steps);
  }

  private Trigger trigger() {
    String text = TRIGGERS.get(random.nextInt(TRIGGERS.size()));
    try {
      return new Trigger(
          ExpressionParser.parse(text, new Vocabulary(nodes, Optional.empty())),
          random.nextBoolean() ? 0 : texts.duration(),
          random.nextInt(1, 5));
    } catch (ExpressionException wrong) {
      throw new IllegalStateException(text, wrong);
    }
  }

  private Action action() {
    return switch (random.nextInt(37)) {
      case 0 -> docker(texts.text());
      case 1 -> new Action.Explain(texts.text(), texts.several(texts::text));
      case 2 ->
          new Action.Request(
              random.nextInt(1, 10_000),
              List.of("tcp", "udp", "sctp").get(random.nextInt(3)),
              one(),
              random.nextInt(1, 5),
              texts.several(texts::text),
              texts.several(texts::text));
      case 3 ->
          new Action.Resolve(
              texts.text(), texts.word(), one(), texts.several(texts::text), List.of());
      case 4 -> new NodeFault.Crash(target());
      case 5 -> new NodeFault.Kill(target());
      case 6 -> new NodeFault.Restart(target());
      case 7 -> new NodeFault.Pause(target());
      case 8 -> new NodeFault.Resume(target());
      case 9 -> new NodeFault.Replace(target());
      case 10 -> new LinkFault.Partition(List.of(target(), target()));
      case 11 -> new LinkFault.Isolate(target(), way());
      case 12 ->
          new LinkFault.Delay(target(), sometimes(this::target), texts.distribution(), way());
      case 13 -> new NodeFault.Slow(target(), random.nextInt(11, 100_000) / 10.0);
      case 14 -> new LinkFault.Reset(target(), sometimes(this::target));
      case 15 -> new ContainerFault.Die(tasks(), random.nextInt(256));
      case 16 -> new ContainerFault.Unhealthy(tasks());
      case 17 -> new ContainerFault.Hang(tasks());
      case 18 -> new NodeFault.Crash(target(), any(NodeFault.Losing.values()));
      case 19 ->
          new NodeFault.CrashAt(
              target(),
              any(NodeFault.Point.values()),
              random.nextInt(1, 50),
              any(NodeFault.Losing.values()));
      case 20 ->
          random.nextBoolean()
              ? new NodeFault.Shrink(
                  target(), Optional.of(1L << random.nextInt(20, 40)), Optional.empty())
              : new NodeFault.Shrink(target(), Optional.empty(), Optional.of(1_500_000_000L));
      case 21 -> new LinkFault.Partition(List.of(target(), target()), way());
      case 22 -> new LinkFault.Ring(target());
      case 23 -> new LinkFault.Bridge(/* target= */ one(), /* among= */ target());
      case 24 -> new LinkFault.Refuse(target(), sometimes(this::target));
      case 25 ->
          new LinkFault.Clog(
              target(), sometimes(this::target), texts.distribution(), texts.distribution());
      case 26 -> new DiskFault.Rot(target(), sometimes(() -> DiskFault.Rot.LAST_RECORD));
      case 27 -> new DiskFault.Full(target());
      case 28 ->
          new DiskFault.DiskError(target(), any(DiskFault.On.values()), random.nextInt(1, 9));
      case 29 -> new DiskFault.Misdirect(target());
      case 30 -> new DiskFault.Stall(target());
      case 31 -> new DiskFault.SlowDisk(target(), random.nextInt(11, 100_000) / 10.0);
      case 32 -> new ClockFault.Drift(target(), random.nextInt(-1000, 1000));
      case 33 -> new ClockFault.Jump(target(), random.nextBoolean() ? 3_000_000_000L : -5_000_000L);
      case 34 -> new ContainerFault.RegistryDown(target());
      case 35 -> new LinkFault.Swizzle(target());
      default ->
          new LinkFault.Heal(
              healable.isEmpty() || random.nextBoolean()
                  ? Optional.empty()
                  : Optional.of(healable.get(random.nextInt(healable.size()))));
    };
  }

  private <T> T any(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private Action docker(String words) {
    return new Action.Command(
        "docker",
        one(),
        "service " + words.replaceAll("\\R", " ").strip(),
        texts.several(texts::text),
        texts.several(texts::text),
        sometimes(texts::text),
        sometimes(() -> random.nextInt(256)),
        sometimes(() -> "KEPT"));
  }

  private List<String> tasks() {
    return random.nextBoolean() ? List.of("web") : List.of("web.1", "web");
  }

  private Action.Direction way() {
    return WAYS.get(random.nextInt(WAYS.size()));
  }

  private Target one() {
    return switch (random.nextInt(4)) {
      case 0 -> Target.Group.LEADER;
      case 1 -> new Target.WorkerOf(texts.word() + ".1");
      case 2 -> new Target.Several(List.of(node()));
      default -> node();
    };
  }

  private Target target() {
    return switch (random.nextInt(3)) {
      case 0 -> one();
      case 1 -> List.of(Target.Group.values()).get(random.nextInt(Target.Group.values().length));
      default -> new Target.Several(List.of(node(), Target.Group.FOLLOWERS));
    };
  }

  private Target node() {
    return new Target.Node(nodes.get(random.nextInt(nodes.size())));
  }

  private <T> Optional<T> sometimes(Supplier<T> value) {
    return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }
}
