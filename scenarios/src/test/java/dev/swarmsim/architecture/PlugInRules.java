package dev.swarmsim.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules that keep an orchestrator a plug-in: shared code asks it, and never which one it is.
 */
final class PlugInRules {
  private static final String SIMULATOR = "dev.swarmsim.simulator.";

  /** The table, and the code that compares the two orchestrators. */
  private static final Pattern MAY_ASK =
      Pattern.compile(
          "dev\\.swarmsim\\.simulator\\.(run\\.orchestrators\\..*|report\\.compare\\..*|lessons\\.play\\.LessonStages.*)");

  /**
   * The code that belongs to one orchestrator. It may name that one. The testkit has an entrance
   * for each. A scenario's model defines the profiles and the default.
   */
  private static final Pattern OWN =
      Pattern.compile(
          "dev\\.swarmsim\\.("
              + "simulator\\.(advice\\.)?(swarm|check|kube|kubectl)\\..*|server\\.(swarm|kube)\\..*"
              + "|testkit\\.(SimulatedSwarm|Kubernetes(Builder|Arbitraries)).*|simulator\\.scenario\\.(Orchestrator|ClusterLayout).*)");

  private static final Pattern OF_ONE_ORCHESTRATOR =
      Pattern.compile(
          "dev\\.swarmsim\\.simulator\\.(swarm\\.Swarm(Cluster|Plugin)|swarm\\.world\\.SimWorld|kube\\.KubeSoftware|kube\\.plugin\\..*)");

  /** No code tests the class of a cluster or compares a profile, and shared code names neither. */
  static final ArchRule NO_CODE_ASKS =
      classes()
          .that(
              DescribedPredicate.describe(
                  "are neither the table nor a comparison",
                  one -> !MAY_ASK.matcher(one.getName()).matches()))
          .should(avoid("not ask which orchestrator runs", PlugInRules::questions));

  private PlugInRules() {}

  private static Stream<String> questions(JavaClass one) {
    Stream<String> typeTests =
        one.getInstanceofChecks().stream()
            .filter(check -> OF_ONE_ORCHESTRATOR.matcher(check.getRawType().getName()).matches())
            .map(InstanceofCheck::toString);
    if (OWN.matcher(one.getName()).matches()) {
      return typeTests;
    }
    Stream<String> types =
        one.getDirectDependenciesFromSelf().stream()
            .filter(dependency ->
                OF_ONE_ORCHESTRATOR.matcher(dependency.getTargetClass().getName()).matches())
            .map(Dependency::getDescription);
    // A file leaves out the orchestrator that is the default.
    boolean writesFiles = one.getPackageName().equals(SIMULATOR + "scenario.write");
    Stream<String> profiles =
        one.getAccessesFromSelf().stream()
            .filter(access ->
                access
                    .getTargetOwner()
                    .getName()
                    .matches(SIMULATOR + "scenario.Orchestrator(Profile)?"))
            .filter(access ->
                access.getName().matches("SWARM|KUBERNETES")
                    || (access.getName().equals("isDefault") && !writesFiles))
            .map(JavaAccess::getDescription);
    return Stream.of(typeTests, types, profiles).flatMap(Function.identity());
  }

  private static ArchCondition<JavaClass> avoid(
      String description, Function<JavaClass, Stream<String>> violations) {
    return new ArchCondition<>(description) {
      @Override
      public void check(JavaClass one, ConditionEvents events) {
        violations.apply(one).forEach(text -> events.add(SimpleConditionEvent.violated(one, text)));
      }
    };
  }
}
