/** Raft members for the simulator's tests, with a broken rule or controlled by a script. */
package dev.swarmsim.raft;
