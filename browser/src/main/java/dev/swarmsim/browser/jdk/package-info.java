/**
 * Adds to and corrects TeaVM's version of the JDK's class library, so that the simulator gives the
 * same results as on the JVM.
 *
 * <p>Each class here holds the patches of one topic. Classes that TeaVM lacks altogether are below
 * {@code org.teavm.classlib}, where TeaVM finds them by their package and the prefix T. They have
 * only the members that the simulator needs; a call of another member fails the build. {@code
 * ClassLibraryTest} compares both kinds with the JDK.
 *
 * <p>These differences remain: the iteration order of hash tables, the messages of most of the
 * JDK's exceptions, and locales other than English.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.browser.jdk;
