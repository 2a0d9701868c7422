package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Opens the cluster of {@link Served} when a test first asks for it, and closes it after the test.
 */
final class ServedExtension implements ParameterResolver, AfterEachCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(ServedExtension.class);

  /** Not AutoCloseable, so that only this extension closes the cluster. */
  private record Opened(ServedCluster cluster) {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ServedCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "each test has its own cluster; take it as a parameter of the test or of a @BeforeEach"
              + " method");
    }
    return context
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(Opened.class, _ -> open(annotation(context)), Opened.class)
        .cluster();
  }

  private static Served annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), Served.class)
        .orElseGet(() -> annotation(context.getParent().orElseThrow()));
  }

  private static Opened open(Served served) {
    ScenarioSpec scenario =
        SimulatedSwarm.of(served.managers(), served.workers())
            .seed(served.seed())
            .scenario()
            .runBy(served.value().toProfile());
    return new Opened(new ServedCluster(scenario, RunOptions.DEFAULT, served.lockstep()));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Opened opened = context.getStore(NAMESPACE).remove(Opened.class, Opened.class);
    if (opened != null) {
      context
          .getExecutionException()
          .filter(failure -> !(failure instanceof TestAbortedException))
          .ifPresent(failure -> {
            // Build tools shorten stack traces, so the hint is printed too.
            String hint = opened.cluster().replayHint();
            System.err.println(context.getDisplayName() + " has failed; " + hint);
            failure.addSuppressed(new JournalHint(hint));
          });
      opened.cluster().close();
    }
  }

  private static final class JournalHint extends Exception {
    private static final long serialVersionUID = 1L;

    JournalHint(String hint) {
      super(hint, null, false, false);
    }
  }
}
