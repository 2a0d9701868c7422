package dev.swarmsim.simulator.engine;

import java.util.OptionalInt;

/**
 * Snapshot of an exec instance.
 *
 * @param id 64 hexadecimal digits
 * @param container the container id
 * @param exitCode empty until it exits
 * @param pid the process id on the machine; 0 until it starts
 */
public record Exec(
    String id, String container, ExecPlan plan, boolean running, OptionalInt exitCode, long pid) {}
