/**
 * Adds to and corrects TeaVM's version of the JDK's class library, so that the simulator gives the
 * same results as on the JVM.
 *
 * <p>Each class here holds the patches of one topic. Classes that TeaVM lacks altogether are below
 * {@code org.teavm.classlib}, where TeaVM finds them by their package and the prefix T. They have
 * only the members that the simulator needs; a call of another member fails the build. {@code
 * ClassLibraryTest} compares both kinds with the JDK.
 *
 * <p>These known differences remain:
 *
 * <ul>
 *   <li>Hash tables iterate in another order, and most of the JDK's exceptions have other messages.
 *   <li>There is no UTF-32, and a pattern cannot name the category {@code \p{N}}.
 *   <li>A stack overflow is a {@code RuntimeException}.
 *   <li>Formats ignore the locale. A float with eight digits may print another last digit.
 *   <li>Hexadecimal doubles are rejected, and {@code BigDecimal} accepts "+-1" and ".-1".
 *   <li>Wrong results, for operations that the simulator does not need: {@code BigDecimal} with the
 *       unscaled value {@code Long.MIN_VALUE} or a division by {@code MathContext}, {@code
 *       BigInteger.xor} of negative numbers, the text of a negative {@code Duration}, reversing or
 *       splitting a surrogate pair, and the equality of records with NaN or -0.0.
 *   <li>Edge cases: an empty text past the end in {@code indexOf} and {@code substring}, the text
 *       of a reversed deque or list, and random numbers from a range that overflows.
 * </ul>
 */
package dev.swarmsim.browser.jdk;
