package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.WorldStage.Printed;

/** The response of the control port to a typed command. Journals store its hash. */
public final class CommandResponse {
  private CommandResponse() {}

  public static HttpResponse of(Printed printed) {
    return HttpResponse.json(
        200,
        Json.escaped(
            new JsonObject()
                .put("exit", printed.exitCode())
                .put("out", printed.stdout())
                .put("err", printed.stderr())
                .build()));
  }
}
