package dev.swarmsim.testkit;

import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;

/**
 * Default provider for {@code @ForAll FaultSchedule} and {@code FaultTimeline} parameters. jqwik
 * loads it as a service.
 */
public final class SwarmArbitraryProvider implements ArbitraryProvider {
  /** Called by jqwik. */
  public SwarmArbitraryProvider() {}

  @Override
  public boolean canProvideFor(TypeUsage targetType) {
    return targetType.isOfType(FaultSchedule.class) || targetType.isOfType(FaultTimeline.class);
  }

  @Override
  public Set<Arbitrary<?>> provideFor(TypeUsage targetType, SubtypeProvider subtypeProvider) {
    return Set.of(
        targetType.isOfType(FaultTimeline.class)
            ? SwarmArbitraries.timelines()
            : SwarmArbitraries.schedules());
  }
}
