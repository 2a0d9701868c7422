package dev.swarmsim.browser.compile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Removes the bodies of a library's methods, so that the code they call is not compiled. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Cut.Repeated.class)
public @interface Cut {
  /** The target's binary name. */
  String type();

  /** Regular expressions for a name, or for a name with its descriptor. Each must match. */
  String[] methods();

  /** Why the methods are cut. It ends the message of their UnsupportedOperationException. */
  String reason();

  /** Whether the methods return null, false or zero instead of throwing. */
  boolean returnsDefault() default false;

  /** Several cuts on one class. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Repeated {
    Cut[] value();
  }
}
