/**
 * Converts between the model and the JSON of the Engine API: version 1.41, plus newer fields that
 * the model has. The protobuf classes are the only model; JSON exists only at this boundary, so
 * there is no second set of objects to keep in sync.
 *
 * <p>Start at {@link dev.swarmsim.simulator.engine.json.ServiceJson}. Each kind of object has such
 * a class, which converts to and from trees of maps, lists, strings and numbers. {@link
 * dev.swarmsim.simulator.base.text.json.Json} parses and serializes the trees.
 *
 * <p>Each object has one field table, a {@code Shape}, used in both directions, so all output can
 * be parsed again. Fields are omitted where dockerd 20.10 omits them. The model does not
 * distinguish empty from unset: empty maps and lists are omitted, while {@code Resources}, {@code
 * Placement} and {@code Labels} are always written.
 *
 * <p>Invalid input throws a {@link dev.swarmsim.simulator.base.text.json.JsonException} with the
 * message of Go's encoding/json. The prefix {@code "invalid JSON: "} of API 1.45 and later is left
 * to the caller.
 *
 * <p>This package does not depend on HTTP or the docker command; both use it.
 */
package dev.swarmsim.simulator.engine.json;
