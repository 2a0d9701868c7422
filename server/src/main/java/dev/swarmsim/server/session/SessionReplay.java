package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.live.WorldHost;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Replays a session and compares every recorded trace hash and response. */
public final class SessionReplay {
  private SessionReplay() {}

  /**
   * Replays a session.
   *
   * @param scenario the header's scenario, parsed
   * @param options run options, with any additional observers
   * @param handlers creates the handler for an endpoint name
   * @param events buffer for the events of the replay
   * @param stopsAtDivergence whether to stop at the first event that differs; otherwise the
   *     remaining requests are translated for the diverged world
   * @param interrupted returns true to cancel the replay
   * @param host runs any background work of the replayed world
   * @throws CancellationException if the replay was cancelled
   */
  public static SessionReplayResult run(
      SessionFile file,
      ScenarioSpec scenario,
      RunOptions options,
      BiFunction<LiveWorld, String, HttpHandler> handlers,
      TraceBuffer events,
      boolean stopsAtDivergence,
      BooleanSupplier interrupted,
      WorldHost host) {
    var expected = new FullComparison(file.lines(), stopsAtDivergence);
    SessionWorld world =
        SessionWorld.open(
            file.header(),
            scenario,
            options.watchedBy(events).watchedBy(expected.events()),
            handlers,
            expected,
            true,
            host);
    var replayer = new JournalReplayer(world, file.lines(), expected);
    String failure = "";
    try {
      replayer.replay(interrupted);
    } catch (CancellationException cancelled) {
      throw cancelled;
    } catch (RuntimeException | AssertionError failed) {
      failure = String.valueOf(failed.getMessage());
    }
    return new SessionReplayResult(
        replayer.requests(),
        expected.compared(),
        TracePosition.of(world.cluster()),
        world.cluster().beganNanos(),
        expected.divergence(),
        expected.differingResponses(world.cluster()),
        failure,
        world.live().violations().first(),
        events);
  }
}
