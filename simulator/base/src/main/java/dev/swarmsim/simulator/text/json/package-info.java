/**
 * JSON as trees of maps, lists, strings and numbers. Start at {@link
 * dev.swarmsim.simulator.text.json.Json}, which parses and writes them as Go's encoding/json does.
 * {@link dev.swarmsim.simulator.text.json.JsonObject} builds an object, and {@link
 * dev.swarmsim.simulator.text.json.JsonView} reads one.
 *
 * <p>This package knows no Docker object; the Engine API's are in {@code simulator.json}. Internal:
 * not a supported API.
 */
package dev.swarmsim.simulator.text.json;
