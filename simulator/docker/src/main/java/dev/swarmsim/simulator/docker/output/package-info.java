/**
 * Output that several command groups share: tables, {@code --format} templates, inspected JSON,
 * sizes and ports.
 *
 * <p>Start at {@code ListFormatter} for lists and at {@code InspectingCommand} for JSON. The
 * columns of a list are defined with its command; Go templates are evaluated in {@code
 * simulator.base.template}.
 */
package dev.swarmsim.simulator.docker.output;
