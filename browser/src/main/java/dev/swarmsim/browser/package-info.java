/**
 * The simulator as a JavaScript module. {@link Exports} has its functions.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.browser;
