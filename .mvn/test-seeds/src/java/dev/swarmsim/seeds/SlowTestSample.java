package dev.swarmsim.seeds;

import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.annotation.Testable;

/**
 * Runs one sample of the slow tests, if {@code -Dswarmsim.sample} is a number from 1 to 15. Maven
 * compiles this class into the tests of each module.
 *
 * <p>The slow methods of a class go to the samples in turn, and so do the cases of a parameterized
 * method. A case is identified by its position, so its source must have a fixed order. A property
 * or a test factory is not divided. A test with the tag {@code every-sample} always runs.
 */
public final class SlowTestSample implements ExecutionCondition, SkipExecutionHook {
  private static final String OPTION = "swarmsim.sample";
  private static final int SAMPLES = 15;

  /** By these words, {@code scripts/test-results.awk} tells such a test from a skipped one. */
  private static final String REASON = "left to sample ";

  private static final Pattern CASE = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    var runs = ConditionEvaluationResult.enabled("in this sample");
    Optional<Method> method = context.getTestMethod();
    Matcher invocation = CASE.matcher(context.getUniqueId());
    boolean isCase = invocation.find();
    if (method.isEmpty() || (!isCase && isAnnotated(method, TestTemplate.class))) {
      return runs;
    }
    int caseIndex = isCase ? Integer.parseInt(invocation.group(1)) - 1 : 0;
    return reasonToLeaveOut(method.get(), caseIndex)
        .map(ConditionEvaluationResult::disabled)
        .orElse(runs);
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public SkipResult shouldBeSkipped(LifecycleContext context) {
    if (context.optionalElement().orElse(null) instanceof Method property) {
      return reasonToLeaveOut(property, 0).map(SkipResult::skip).orElse(SkipResult.doNotSkip());
    }
    return SkipResult.doNotSkip();
  }

  private static Optional<String> reasonToLeaveOut(Method test, int caseIndex) {
    String chosen = System.getProperty(OPTION, "all");
    if (!chosen.equals("all")
        && IntStream.rangeClosed(1, SAMPLES)
            .mapToObj(Integer::toString)
            .noneMatch(chosen::equals)) {
      throw new IllegalArgumentException(
          "-D%s is \"%s\"; use a number from 1 to %d, or all".formatted(OPTION, chosen, SAMPLES));
    }
    if (chosen.equals("all") || !isSampled(test)) {
      return Optional.empty();
    }
    int sample = sampleOf(test, caseIndex);
    return sample == Integer.parseInt(chosen) ? Optional.empty() : Optional.of(REASON + sample);
  }

  /** Reads only the test's class, so the result does not depend on which other tests run. */
  private static int sampleOf(Method test, int caseIndex) {
    Class<?> type = test.getDeclaringClass();
    List<Method> sampled =
        Stream.of(type.getDeclaredMethods())
            .filter(SlowTestSample::isSampled)
            .sorted(Comparator.comparing(Method::toString))
            .toList();
    // Otherwise the first sample would get every class that has only one slow test.
    long first = type.getName().hashCode();
    return 1 + Math.floorMod(first + sampled.indexOf(test) + caseIndex, SAMPLES);
  }

  private static boolean isSampled(Method method) {
    var tags = new ArrayList<String>();
    for (var element : List.<AnnotatedElement>of(method, method.getDeclaringClass())) {
      findRepeatableAnnotations(element, Tag.class).forEach(tag -> tags.add(tag.value()));
      findRepeatableAnnotations(element, net.jqwik.api.Tag.class)
          .forEach(tag -> tags.add(tag.value()));
    }
    return isAnnotated(method, Testable.class)
        && tags.contains("slow")
        && !tags.contains("every-sample");
  }
}
