package dev.swarmsim.browser;

import dev.swarmsim.browser.batch.BatchRunner;
import dev.swarmsim.browser.worker.WorkerSession;
import dev.swarmsim.simulator.scenario.ScenarioException;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** The functions that the JavaScript module exports. Only code that they reach is compiled. */
public final class Exports {
  private static final BatchRunner BATCH = new BatchRunner();

  private static WorkerSession session;

  /** A function of JavaScript that receives a response. */
  @JSFunctor
  public interface Responded extends JSObject {
    void accept(int status, String text);
  }

  private Exports() {}

  /** Starts the {@link WorkerSession}. */
  @JSExport
  public static void start(String scenario) throws ScenarioException {
    session = new WorkerSession(scenario, System::nanoTime);
  }

  /** See {@link WorkerSession#request}. */
  @JSExport
  public static void request(String json, Responded responded) {
    session.request(json, (status, text) -> responded.accept(status, text));
  }

  /** Does the work that is due, and returns the milliseconds until there is more. */
  @JSExport
  public static double turn() {
    return session.turn() / 1e6;
  }

  /** See {@link BatchRunner#execute}. */
  @JSExport
  public static String batch(String request) {
    return BATCH.execute(request);
  }
}
