/**
 * What an orchestrator is to the operators' commands: an {@code Advisor}. Runs, ranges and reports
 * are shared; an advisor supplies the steps and the rules.
 */
package dev.swarmsim.simulator.advice.advisor;
