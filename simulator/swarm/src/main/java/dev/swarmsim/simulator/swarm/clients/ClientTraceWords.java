package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.run.history.ObjectModel;
import java.util.Optional;

/**
 * Fixed words that represent client operations in the trace hash, so that it does not change with
 * class names. An error counts with its text.
 */
final class ClientTraceWords {
  private ClientTraceWords() {}

  /** Returns the hash of a request and its response. */
  static long detail(Optional<ObjectModel.Call> request, String response) {
    return request.map(ClientTraceWords::of).orElse("").hashCode() * 31L + response.hashCode();
  }

  static String of(ClientOperation.Outcome outcome) {
    return switch (outcome) {
      case OK -> "ok";
      case FAIL -> "fail";
      case UNKNOWN -> "unknown";
    };
  }

  static String of(ObjectModel.Call request) {
    return switch (request) {
      case ObjectModel.Get() -> "get";
      case ObjectModel.Create(var value) -> "create " + value;
      case ObjectModel.Replace(var seen, var value) -> seen.value() + " -> " + value;
      case ObjectModel.Remove(var initialValue) -> "remove the one of " + initialValue;
    };
  }

  static String of(ObjectModel.Response response) {
    return switch (response) {
      case ObjectModel.Seen(var held) -> held.map(ObjectModel.Held::value).orElse("nothing there");
      case ObjectModel.Done() -> "done";
      case ObjectModel.Rejected() -> "refused";
    };
  }
}
