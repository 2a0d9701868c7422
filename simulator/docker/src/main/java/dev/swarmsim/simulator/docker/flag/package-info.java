/**
 * Flags and value parsers that several command groups share: durations, sizes, ports, labels,
 * variables and filters.
 *
 * <p>Start at {@code Converters}. Errors have docker's wording. Filters are only split into keys
 * and values here; the daemon validates and applies them.
 */
package dev.swarmsim.simulator.docker.flag;
