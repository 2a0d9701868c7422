/** The simulator as a JavaScript module. {@link Exports} has its functions. */
package dev.swarmsim.browser;
