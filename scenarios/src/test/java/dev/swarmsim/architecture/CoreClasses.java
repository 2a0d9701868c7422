package dev.swarmsim.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;

/** Selects the classes to which the rules for cores apply. */
final class CoreClasses {
  /** Leaves out the classes that protoc generated, which do not follow our rules. */
  static final DescribedPredicate<JavaClass> HAND_WRITTEN =
      DescribedPredicate.describe(
          "are written by hand",
          type ->
              !type.getPackageName().startsWith("dev.swarmsim.scheduler.model")
                  && !type.getPackageName().startsWith("dev.swarmsim.raft.wire"));

  private CoreClasses() {}
}
