/**
 * Tests of the whole program: every shipped scenario, and whether its trace is the same everywhere.
 */
package dev.swarmsim.scenarios;
