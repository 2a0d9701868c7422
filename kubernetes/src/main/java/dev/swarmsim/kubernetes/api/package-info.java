/**
 * What the API server and its clients exchange.
 *
 * <p>A client sends an {@link ApiRequest} and receives an {@link ApiResult}, or watches and
 * receives {@link WatchEvent}s. An {@link ApiError} becomes a Status. Both sides keep objects in an
 * {@link ObjectCache}.
 *
 * <p>{@link ApiClient} and {@link Timers} are all that a component knows of its surroundings; the
 * simulator implements them.
 */
package dev.swarmsim.kubernetes.api;
