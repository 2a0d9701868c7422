/**
 * Replays docker commands that were recorded on a real swarm. {@code RecordedCasesTest} compares
 * the in-process docker command with the recording, {@code FrontEndParityTest} compares it with the
 * real docker command over HTTP.
 */
package dev.swarmsim.server.cases;
