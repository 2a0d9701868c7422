/**
 * Recordings of runs ({@code RunDirectory}) and of sessions ({@code SessionDirectory}), and {@code
 * RunSelection}, with which a command takes a scenario, a run or a session.
 */
package dev.swarmsim.cli.recording;
