package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import java.util.Optional;

/**
 * A control operation that a docker command or client sent to an Engine, with its result.
 *
 * @param calledNanos virtual time of the request
 * @param answeredNanos virtual time of the response
 * @param node the Engine's host name
 * @param group its manager's Raft group at the time of the request
 * @param reply the reply; empty if the request was rejected or the Engine stopped first
 * @param failure the error, if the request was rejected
 */
public record ControlCall(
    long calledNanos,
    long answeredNanos,
    String node,
    String group,
    ControlRequest request,
    Optional<ControlReply> reply,
    Optional<Throwable> failure) {}
