/**
 * Runs scenarios, lessons and commands without a page, so that tests can compare the compiled
 * simulator with the JVM. Start at {@link BatchRunner}.
 */
package dev.swarmsim.browser.batch;
