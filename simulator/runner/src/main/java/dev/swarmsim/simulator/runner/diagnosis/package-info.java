/**
 * Says why a check has failed. {@code ReasonWatch} reads the reason from the cluster at the time of
 * the failure, which is cheap enough for every run of a campaign. It runs nothing again; the
 * package {@code cause} does that.
 */
package dev.swarmsim.simulator.runner.diagnosis;
