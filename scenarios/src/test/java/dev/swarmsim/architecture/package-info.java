/** Architecture tests: formatting, dependencies between modules, and the rules for pure cores. */
package dev.swarmsim.architecture;
