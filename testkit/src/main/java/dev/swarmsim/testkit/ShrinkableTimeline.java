package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.testkit.TimelineEntry.Moment;
import dev.swarmsim.testkit.TimelineEntry.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * The smaller variants of a drawn timeline. Each costs a run of the test, so there are few, with
 * the largest gains first.
 *
 * @param firstPass the shrinking pass that produced this variant. The passes before it have just
 *     found nothing, so they are tried last
 */
record ShrinkableTimeline(
    FaultTimeline value, TimelinePlan plan, TimelineKinds kinds, int firstPass)
    implements Shrinkable<FaultTimeline> {
  /** Round times on both sides of the orchestrators' timeouts. */
  private static final List<Long> TIMES =
      LongStream.of(1, 5, 15, 30, 60, 120, 360).map(TimeUnit.SECONDS::toNanos).boxed().toList();

  @Override
  public Stream<Shrinkable<FaultTimeline>> shrink() {
    List<Supplier<Stream<List<TimelineEntry>>>> passes =
        List.of(
            this::allShorter,
            this::fewer,
            this::onePartition,
            this::allEarlier,
            () -> each(this::shorter),
            () -> each(ShrinkableTimeline::simpler),
            () -> each(ShrinkableTimeline::earlier));
    return Stream.concat(
        onlyBlamed().map(entries -> variant(entries, 0)),
        IntStream.range(0, passes.size())
            .mapToObj(i -> (firstPass + i) % passes.size())
            .flatMap(pass -> passes.get(pass).get().map(entries -> variant(entries, pass))));
  }

  /** Keeps only the entries that the failure's explanation blames, and then the commands too. */
  private Stream<List<TimelineEntry>> onlyBlamed() {
    List<TimelineEntry> blamed = value.blamed();
    List<TimelineEntry> withCommands =
        Stream.concat(blamed.stream(), value.entries().stream().filter(TimelineEntry::isCommand))
            .distinct()
            .toList();
    return Stream.of(blamed, withCommands)
        .distinct()
        .filter(entries -> !blamed.isEmpty() && entries.size() < value.entries().size());
  }

  private Shrinkable<FaultTimeline> variant(List<TimelineEntry> entries, int pass) {
    return new ShrinkableTimeline(new FaultTimeline(entries, value.cluster()), plan, kinds, pass);
  }

  /**
   * Returns the number of entries, which no variant increases. Shrinking ends even among variants
   * of equal distance, because each pass applies only finitely often.
   */
  @Override
  public ShrinkingDistance distance() {
    return ShrinkingDistance.of(value.entries().size());
  }

  /** Shortens all faults in one variant, since short faults make all further runs cheap. */
  private Stream<List<TimelineEntry>> allShorter() {
    long most = Math.max(plan.minNanos, TimeUnit.MINUTES.toNanos(1));
    UnaryOperator<TimelineEntry> cut =
        entry ->
            entry.is(Role.WRITTEN_LENGTH)
                ? entry
                : entry.lasting(Math.min(most, entry.lengthNanos()));
    return Stream.of(value.entries().stream().map(cut).toList())
        .filter(entries -> !entries.equals(value.entries()));
  }

  /** Removes the faults that wait, the commands, and then halves, quarters and single entries. */
  private Stream<List<TimelineEntry>> fewer() {
    List<TimelineEntry> all = value.entries();
    var variants = new ArrayList<List<TimelineEntry>>();
    variants.add(all.stream().filter(entry -> entry.moment().isEmpty()).toList());
    variants.add(all.stream().filter(entry -> !entry.isCommand()).toList());
    for (int size = all.size() / 2; size > 0; size /= 2) {
      for (int to = all.size(); to > 0; to -= size) {
        var rest = new ArrayList<>(all);
        rest.subList(Math.max(0, to - size), to).clear();
        variants.add(rest);
      }
    }
    return variants.stream().filter(rest -> !rest.isEmpty() && rest.size() < all.size());
  }

  /**
   * Replaces all faults with one partition. Several faults, or one unusual link fault, often amount
   * to no more than that.
   */
  private Stream<List<TimelineEntry>> onePartition() {
    List<TimelineEntry> faults =
        value.entries().stream().filter(entry -> !entry.isCommand()).toList();
    boolean unusual =
        faults.stream()
            .map(TimelineEntry::action)
            .anyMatch(fault ->
                fault instanceof LinkFault
                    && !(fault instanceof LinkFault.Partition
                        || fault instanceof LinkFault.Isolate));
    if (faults.size() < 2 && !unusual) {
      return Stream.empty();
    }
    var origin = new TimelineEntry.Origin("fault-1", Role.FAULT, List.of(), 0);
    long length = Math.clamp(value.lastMomentNanos(), plan.minNanos, plan.maxNanos);
    var variants = new ArrayList<List<TimelineEntry>>();
    for (LinkFault.Partition halves : kinds.halves().stream().limit(2).toList()) {
      for (Target side : halves.groups()) {
        var entries = new ArrayList<TimelineEntry>();
        entries.add(new TimelineEntry(0, halves, length, Optional.empty(), Optional.of(origin)));
        value.entries().stream()
            .filter(TimelineEntry::isCommand)
            .forEach(command -> entries.add(onSide(command, side)));
        variants.add(entries);
      }
    }
    return variants.stream().distinct();
  }

  /** Starts a command with the partition and, if it may run on any manager, on the given side. */
  private static TimelineEntry onSide(TimelineEntry command, Target side) {
    Target node = new Target.Node(side.names().getFirst());
    return command
        .at(0)
        .doing(
            ActionTargets.mapped(
                command.action(), on -> on.equals(Target.Group.A_LIVE_MANAGER) ? node : on));
  }

  private Stream<List<TimelineEntry>> allEarlier() {
    TimelineEntry first = value.entries().getFirst();
    if (first.moment().isPresent() || first.startNanos() == 0) {
      return Stream.empty();
    }
    UnaryOperator<TimelineEntry> moved =
        entry ->
            entry.moment().isPresent() ? entry : entry.at(entry.startNanos() - first.startNanos());
    return Stream.of(value.entries().stream().map(moved).toList());
  }

  private Stream<List<TimelineEntry>> each(Function<TimelineEntry, List<TimelineEntry>> changes) {
    var variants = new ArrayList<List<TimelineEntry>>();
    for (int i = 0; i < value.entries().size(); i++) {
      for (TimelineEntry changed : changes.apply(value.entries().get(i))) {
        variants.add(new ArrayList<>(value.entries()));
        variants.getLast().set(i, changed);
      }
    }
    return variants.stream();
  }

  private List<TimelineEntry> shorter(TimelineEntry entry) {
    if (entry.is(Role.WRITTEN_LENGTH)) {
      return List.of();
    }
    return TIMES.stream()
        .map(nanos -> Math.max(plan.minNanos, nanos))
        .distinct()
        .filter(nanos -> nanos < entry.lengthNanos())
        .map(entry::lasting)
        .toList();
  }

  private static List<TimelineEntry> earlier(TimelineEntry entry) {
    return Stream.concat(Stream.of(0L), TIMES.stream())
        .filter(nanos -> nanos < entry.startNanos())
        .map(entry::at)
        .toList();
  }

  private static List<TimelineEntry> simpler(TimelineEntry entry) {
    var variants = new ArrayList<TimelineEntry>();
    if (entry.moment().isPresent()
        && !ActionTargets.of(entry.action()).contains(TimelineEntry.CANDIDATE)) {
      variants.add(entry.waitingFor(Optional.empty()).at(0));
    }
    if (entry.moment().isPresent() && entry.moment().get().nth() > 1) {
      variants.add(entry.waitingFor(Optional.of(new Moment(entry.moment().get().situation(), 1))));
    }
    // Without its option "process", a fault would be of a kind that the user may have left out.
    if (entry.is(Role.FAULT) && entry.action() instanceof Fault fault) {
      for (Fault simple : FaultCatalogue.kindOf(fault).simplifications(fault)) {
        if (simple.getClass() == fault.getClass() && !simple.equals(fault)) {
          variants.add(entry.doing(simple));
        }
      }
    }
    return variants;
  }
}
