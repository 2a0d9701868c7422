package dev.swarmsim.browser.compile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Adds methods that a library class lacks. Otherwise, the rules of {@link Patch} apply. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Addition {
  /** The targets' binary names. The name of a JDK class means TeaVM's version of it. */
  String[] value();
}
