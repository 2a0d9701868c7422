/** A third orchestrator, which only the tests know, and the tests that it needs no other code. */
package dev.swarmsim.plugin;
