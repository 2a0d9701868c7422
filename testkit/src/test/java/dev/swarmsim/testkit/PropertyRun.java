package dev.swarmsim.testkit;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs a property through JUnit's launcher, as a user's build does. Its class needs the {@link
 * Hook}.
 */
final class PropertyRun implements TestExecutionListener {
  /** A system property that overrides the number of tries. */
  static final String TRIES = "swarmsim.tries";

  private static final ThreadLocal<PropertyRun> CURRENT = new ThreadLocal<>();

  private final long seed;
  private final ShrinkingMode shrinking;
  private final StringBuilder printed = new StringBuilder();
  private PropertyExecutionResult result;
  private Optional<Throwable> error = Optional.empty();

  private PropertyRun(long seed, ShrinkingMode shrinking) {
    this.seed = seed;
    this.shrinking = shrinking;
  }

  static PropertyRun of(Class<?> type, String name, long seed, ShrinkingMode shrinking) {
    Method method =
        properties(type).filter(one -> one.getName().equals(name)).findFirst().orElseThrow();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectMethod(type, method))
            .filters(EngineFilter.includeEngines("jqwik"))
            .enableImplicitConfigurationParameters(false)
            .configurationParameter("jqwik.database", "")
            .configurationParameter("jqwik.reporting.usejunitplatform", "true")
            .build();
    var run = new PropertyRun(seed, shrinking);
    CURRENT.set(run);
    run.printed.append(
        StandardError.warnings(() -> LauncherFactory.create().execute(request, run)));
    CURRENT.remove();
    return run;
  }

  static Stream<Method> properties(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Property.class))
        .sorted(Comparator.comparing(Method::getName));
  }

  static Stream<String> names(Class<?> type) {
    return properties(type).map(Method::getName);
  }

  boolean passed() {
    return error.isEmpty() && result.status() == PropertyExecutionResult.Status.SUCCESSFUL;
  }

  /** Returns whether a try has failed. */
  boolean falsified() {
    return result.originalSample().isPresent();
  }

  int tries() {
    return result.countTries();
  }

  Throwable error() {
    return error.orElseThrow();
  }

  /** Returns the last parameter of the smallest failure. */
  FaultTimeline timeline() {
    return (FaultTimeline) result.falsifiedParameters().orElseThrow().getLast();
  }

  /** Returns the timeline of the first failure, and the first variant that shrinking tries. */
  List<FaultTimeline> firstShrinkingStep() {
    Shrinkable<Object> original = result.originalSample().orElseThrow().shrinkables().getLast();
    return Stream.concat(Stream.of(original), original.shrink().limit(1))
        .map(one -> (FaultTimeline) one.value())
        .toList();
  }

  /** Returns its stack trace, reports and warnings. */
  String text() {
    var trace = new StringWriter();
    error.ifPresent(one -> one.printStackTrace(new PrintWriter(trace)));
    return trace.toString() + printed;
  }

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    entry.getKeyValuePairs().forEach((key, value) -> printed.append(key + " = " + value + "\n"));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult end) {
    error = error.or(end::getThrowable);
  }

  static final class Hook implements AroundPropertyHook, SkipExecutionHook {
    @Override
    public SkipResult shouldBeSkipped(LifecycleContext context) {
      return CURRENT.get() == null
          ? SkipResult.skip("only PropertyRun runs it")
          : SkipResult.doNotSkip();
    }

    @Override
    public int aroundPropertyProximity() {
      return 1;
    }

    @Override
    public PropagationMode propagateTo() {
      return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      PropertyRun run = CURRENT.get();
      context.attributes().setSeed(Long.toString(run.seed));
      context.attributes().setShrinking(run.shrinking);
      Optional.ofNullable(Integer.getInteger(TRIES)).ifPresent(context.attributes()::setTries);
      run.result = property.execute();
      return run.result;
    }
  }
}
