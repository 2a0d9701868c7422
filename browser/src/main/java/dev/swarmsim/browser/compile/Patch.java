package dev.swarmsim.browser.compile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces methods of a library class with the methods of the annotated class.
 *
 * <p>The methods move into the target, so {@code this} and the annotated type mean the target.
 * Lambdas move with them, but inner classes do not.
 *
 * <ul>
 *   <li>A method must match one that the target declares or inherits, unless it is a private
 *       helper.
 *   <li>A native or abstract method declares a method of the target, so that the patch can call it.
 *   <li>The native method {@code originalFoo} calls the replaced {@code foo}.
 *   <li>A private field is added. Any other field declares a field of the target.
 *   <li>The constructor without parameters is ignored, and with it the initializers of instance
 *       fields.
 * </ul>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Patch {
  /** The targets' binary names. The name of a JDK class means TeaVM's version of it. */
  String[] value();
}
