/**
 * Runtime checks of Raft's rules: {@link dev.swarmsim.raft.watch.StepWatch} inspects each step of a
 * member and reports violations. For tests and simulators; production hosts do not use it.
 */
package dev.swarmsim.raft.watch;
