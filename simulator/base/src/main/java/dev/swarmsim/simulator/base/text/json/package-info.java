/**
 * JSON as trees of maps, lists, strings and numbers. Start at {@link
 * dev.swarmsim.simulator.base.text.json.Json}, which parses and writes them as Go's encoding/json
 * does. {@link dev.swarmsim.simulator.base.text.json.JsonObject} builds an object, and {@link
 * dev.swarmsim.simulator.base.text.json.JsonView} reads one.
 *
 * <p>This package knows no Docker object; the Engine API's are in {@code simulator.engine.json}.
 */
package dev.swarmsim.simulator.base.text.json;
