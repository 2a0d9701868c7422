package dev.swarmsim.simulator.scenario;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Expectations.NamedCheck;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Generates random scenarios that use every part of the language. */
public final class RandomScenarios {
  private static final List<String> CONDITIONS =
      List.of("leader exists", "leaders <= 1", "running(web) == 3 or not writable", "term < 9");

  private final SplittableRandom random;
  private final RandomTexts texts;
  private final RandomBehaviours behaviours;

  public RandomScenarios(long seed) {
    this.random = new SplittableRandom(seed);
    this.texts = new RandomTexts(random);
    this.behaviours = new RandomBehaviours(random, texts);
  }

  public ScenarioSpec scenario() {
    var cluster = ClusterLayout.of(group(1), group(0), group(0));
    List<Step> steps = new RandomSteps(random, texts, cluster.names()).steps();
    Expectations expect = expect(cluster, steps);
    List<ClientsPlan> workload = texts.several(this::clients);
    ScenarioSpec open =
        ScenarioSpec.on(cluster, texts.word())
            .about(sometimes(() -> texts.text().strip()).orElse(""))
            .seed(random.nextBoolean() ? ScenarioSpec.DEFAULT_SEED : random.nextLong())
            .settings(settings())
            .network(
                new NetworkModel(
                    sometimes(texts::distribution).orElse(NetworkModel.standard().delay()),
                    random.nextBoolean() ? NetworkModel.Wire.NETTY : NetworkModel.Wire.DIRECT))
            .clocks(
                random.nextBoolean()
                    ? ClockModel.EXACT
                    : new ClockModel(-random.nextInt(100), random.nextInt(1, 300)))
            .disk(new DiskModel(sometimes(texts::distribution).orElse(DiskModel.standard().sync())))
            .containers(
                ContainerBehaviours.standard()
                    .but()
                    .images(behaviours.named())
                    .services(behaviours.named())
                    .build())
            .files(files())
            .workload(workload)
            .steps(steps)
            .expect(expect)
            .verdict(verdict(expect))
            .build();
    long standardEnd = open.standardEndNanos();
    long earliest = Math.max(1, open.lastMentionedNanos());
    return open.but()
        .endsNanos(random.nextBoolean() ? standardEnd : earliest + texts.duration())
        .build();
  }

  private NodeGroup group(int least) {
    int count = random.nextInt(least, 4);
    if (random.nextBoolean()) {
      return NodeGroup.of(count);
    }
    var labels = new TreeMap<String, String>();
    texts.several(() -> labels.put(texts.word(), texts.text()));
    var engineLabels = new TreeMap<String, String>();
    texts.several(() -> engineLabels.put(texts.word(), texts.text()));
    return new NodeGroup(
        count,
        random.nextLong(100_000_000L, 1_000_000_000_000L),
        random.nextBoolean() ? random.nextLong(1L << 39) : (random.nextLong(512) << 20),
        texts.several(texts::text),
        labels,
        engineLabels);
  }

  private Settings settings() {
    Settings docker = Settings.docker();
    int heartbeat = random.nextInt(1, 5);
    return new Settings(
        docker
            .raft()
            .but()
            .tickNanos(
                random.nextBoolean() ? 1_000_000_000L : random.nextLong(1_000_000L, 1L << 40))
            .heartbeatTicks(heartbeat)
            .electionTicks(heartbeat + random.nextInt(1, 20))
            .preVote(random.nextBoolean())
            .checkQuorum(random.nextBoolean())
            .entriesForSlowFollowers(random.nextInt(0, 1000))
            .quorumRule(random.nextBoolean() ? QuorumRule.MAJORITY : QuorumRule.HALF)
            .build(),
        random.nextInt(1, 100_000),
        texts.duration(),
        random.nextInt(0, 10));
  }

  private ScenarioFiles files() {
    var files = new TreeMap<String, String>();
    texts.several(() -> files.put(texts.text(), texts.content()));
    return new ScenarioFiles(files, Optional.empty());
  }

  private Claim claim(Claim.Form form, long from, Condition that) {
    boolean waits = form == Claim.Form.EVENTUALLY || form == Claim.Form.SETTLES;
    long deadline = waits ? from + texts.duration() : from;
    var claim = new Claim(form, from, deadline, deadline, that, 0);
    return claim.hasSpan()
        ? claim.endingAt(random.nextBoolean() ? Long.MAX_VALUE : deadline + texts.duration())
        : claim;
  }

  private Expectations expect(ClusterLayout cluster, List<Step> steps) {
    var vocabulary = new Vocabulary(cluster.names(), Optional.empty());
    Supplier<Condition> that =
        () -> condition(CONDITIONS.get(random.nextInt(CONDITIONS.size())), vocabulary);
    var checks = new ArrayList<NamedCheck>();
    for (String name : CheckNames.SOME) {
      if (random.nextInt(4) == 0) {
        checks.add(new NamedCheck(name, 0));
      }
    }
    var claims = new ArrayList<Claim>();
    for (Claim.Form form : Claim.Form.values()) {
      claims.addAll(texts.several(() -> claim(form, timeNanos(steps), that.get())));
    }
    return new Expectations(checks, claims, List.of(), sometimes(this::history));
  }

  private Expectations.History history() {
    var kinds = Expectations.History.Linearizable.values();
    return new Expectations.History(
        kinds[random.nextInt(kinds.length)],
        random.nextBoolean()
            ? Expectations.History.STANDARD.budget()
            : random.nextInt(1, 1_000_000),
        0);
  }

  private ClientsPlan clients() {
    long from = texts.duration();
    return new ClientsPlan(
        from,
        from + texts.duration(),
        random.nextInt(1, 9),
        random.nextBoolean()
            ? List.of(
                ClientsPlan.Operation.PUT, ClientsPlan.Operation.GET, ClientsPlan.Operation.CAS)
            : List.of(ClientsPlan.Operation.REMOVE, ClientsPlan.Operation.PUT),
        random.nextInt(1, 9),
        random.nextInt(1, 1000) / 8.0,
        random.nextBoolean()
            ? Target.Group.MANAGERS
            : new Target.Several(List.of(new Target.Node("m1"), Target.Group.FOLLOWERS)),
        random.nextBoolean() ? ClientsPlan.DEFAULT_TIMEOUT_NANOS : texts.duration(),
        random.nextInt(0, 9),
        0);
  }

  private long timeNanos(List<Step> steps) {
    return steps.isEmpty() || random.nextBoolean()
        ? texts.duration()
        : steps.get(random.nextInt(steps.size())).atNanos();
  }

  private ExpectedVerdict verdict(Expectations expect) {
    return expect.checks().isEmpty() || random.nextBoolean()
        ? new ExpectedVerdict.Holds()
        : new ExpectedVerdict.Breaks(expect.checks().getFirst().name());
  }

  private static Condition condition(String text, Vocabulary vocabulary) {
    try {
      return ExpressionParser.parse(text, vocabulary);
    } catch (ExpressionException e) {
      throw new IllegalStateException(e);
    }
  }

  private <T> Optional<T> sometimes(Supplier<T> value) {
    return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }
}
