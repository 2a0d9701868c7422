package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.world.Answer;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs the {@code request} and {@code resolve} steps: connections to published ports, and DNS
 * lookups in containers.
 */
final class MeshSteps {
  private final SimWorld world;
  private final Observers observers;

  MeshSteps(SimWorld world, Observers observers) {
    this.world = world;
    this.observers = observers;
  }

  /** Sends the requests; returns an error if the responses are not as expected. */
  Optional<String> request(Action.Request request, String node) {
    var protocol = PortConfig.Protocol.valueOf(request.protocol().toUpperCase(Locale.ROOT));
    var responses = new ArrayList<String>();
    boolean allServed = true;
    for (int time = 0; time < request.times(); time++) {
      Answer response = world.mesh().request(node, protocol, request.port());
      responses.add(response.toString());
      allServed &= response instanceof Answer.Served;
    }
    return check(request, responses, allServed, request.shows(), request.lacks());
  }

  /** Looks up the name; returns an error if the result is not as expected. */
  Optional<String> resolve(Action.Resolve lookup, String node) {
    List<String> response;
    try {
      response = world.mesh().resolve(node, lookup.from(), lookup.name());
    } catch (IllegalArgumentException noContainer) {
      return Optional.of(noContainer.getMessage());
    }
    boolean known = !response.isEmpty();
    return check(
        lookup, known ? response : List.of("no such name"), known, lookup.shows(), lookup.lacks());
  }

  private Optional<String> check(
      Action action, List<String> responses, boolean good, List<String> shows, List<String> lacks) {
    observers.log(StoryLine.Kind.COMMAND, "", action.toString());
    responses.forEach(line -> observers.log(StoryLine.Kind.OUTPUT, "", line));
    String output = String.join("; ", responses);
    for (String text : shows) {
      if (!FirstWording.contains(output, text)) {
        return Optional.of("no response contains \"%s\": %s".formatted(text, output));
      }
    }
    for (String text : lacks) {
      if (FirstWording.contains(output, text)) {
        return Optional.of("responses must not contain \"%s\": %s".formatted(text, output));
      }
    }
    return good || !shows.isEmpty() ? Optional.empty() : Optional.of(output);
  }
}
