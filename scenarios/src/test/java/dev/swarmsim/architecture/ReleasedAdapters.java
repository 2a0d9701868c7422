package dev.swarmsim.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.regex.Pattern;

/** The classes that keep released signatures working, and delegate to what has replaced them. */
final class ReleasedAdapters {
  private static final Pattern NAMES =
      Pattern.compile(
          "dev\\.swarmsim\\.simulator\\.("
              + "scenario\\.(Scenario|ScenarioBuilder|ScenarioReader|ClusterPlan|Behaviours|Orchestrator)"
              + "|run\\.(ScenarioRunner|RunOptions|RunOptionsBuilder|AddedCheck|ClusterStage|WorldStage|ClusterLook|StageLook|BreachDesk|Observer|Observers|ObserverList|Released\\w+)"
              + "|lesson\\.Lesson|machine\\.ClusterSoftware|explain\\.(ExplainRecorder|Explanations)|why\\.\\w+|world\\.(World|Onlookers))(\\$.*)?");

  private ReleasedAdapters() {}

  static boolean contains(JavaClass type) {
    return NAMES.matcher(type.getName()).matches();
  }
}
