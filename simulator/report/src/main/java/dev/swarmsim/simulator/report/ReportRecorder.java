package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Attaches the recorders that a report needs to a run. The recording is that of the live page, with
 * more room, and with rows for what only a report shows: {@code labels}, the {@code operation} of a
 * simulated client, the {@code request} of a real one, and the {@code answer} of a query step.
 */
public final class ReportRecorder implements Observer {
  /** A third of it holds the latest 60,000 messages or so. */
  private static final long MAX_BYTES = 72L << 20;

  private static final int MAX_OUTPUT_LENGTH = 200_000;

  /**
   * A request to an Engine's API or to a published port.
   *
   * @param node host name of the receiving node
   * @param line the request line, as in {@code POST /services/create}
   */
  public record Request(long timeNanos, String node, String line) {}

  private final DiagramRecorder diagram;
  private final DiagramRows rows;

  private final Explainer explained = new Explainer();
  private final Map<String, NodePlan> planned = new TreeMap<>();
  private final OrchestratorProfile orchestrator;
  private List<String> names = List.of();
  private final List<RunTable> tables = new ArrayList<>();

  /** Creates a recorder for a world that starts at virtual time 0. */
  public ReportRecorder(ScenarioSpec scenario) {
    this(scenario, 0);
  }

  /**
   * @param beganNanos when the world begins, in virtual nanoseconds
   */
  public ReportRecorder(ScenarioSpec scenario, long beganNanos) {
    this.diagram = new DiagramRecorder(beganNanos, MAX_BYTES, MAX_OUTPUT_LENGTH);
    this.rows = diagram.rows();
    this.orchestrator = scenario.orchestrator();
    scenario.cluster().nodes().forEach(node -> planned.put(node.name(), node));
  }

  /** Returns the options with this recorder attached. */
  public RunOptions on(RunOptions options) {
    return options.watchedBy(explained).watchedBy(diagram).watchedBy(this);
  }

  /** Returns the recording, to which a session adds the commands of its clients. */
  public DiagramRecorder diagram() {
    return diagram;
  }

  @Override
  public void attached(SimCluster cluster) {
    names = cluster.view().names();
    for (String name : names) {
      if (planned.containsKey(name) && !planned.get(name).labels().isEmpty()) {
        rows.set("labels", name, new TreeMap<>(planned.get(name).labels()));
      }
    }
  }

  @Override
  public void clientEnded(ClientOperation operation) {
    rows.advanceTo(operation.answeredNanos());
    rows.event(
        "operation",
        operation.client(),
        List.of(
            rows.micros(operation.calledNanos()),
            operation.operation() + " " + operation.key(),
            operation.request(),
            operation.outcome().toString(),
            operation.answer(),
            operation.node(),
            operation.attempts()));
  }

  @Override
  public void logged(RunLogLine line) {
    // The output of a docker command has a node, and is in that command's row.
    if (line.kind() == RunLogLine.Kind.OUTPUT && line.node().isEmpty()) {
      rows.advanceTo(line.timeNanos());
      rows.event("answer", "", line.text());
    }
  }

  /**
   * Records a request with its response.
   *
   * @param status 0 if the connection was closed instead
   * @param error the message of a rejection
   */
  public void responded(Request request, long timeNanos, int status, String error) {
    rows.advanceTo(timeNanos);
    rows.event(
        "request",
        request.node(),
        List.of(rows.micros(request.timeNanos()), request.line(), status, error));
  }

  /** Records a request that had no response at the end. */
  public void unanswered(Request request) {
    rows.event(
        "request", request.node(), List.of(rows.micros(request.timeNanos()), request.line()));
  }

  @Override
  public void tabulated(RunTable table) {
    tables.add(table);
  }

  List<RunTable> tables() {
    return tables;
  }

  OrchestratorProfile orchestrator() {
    return orchestrator;
  }

  /** Returns the recording with all reasons. */
  Map<String, Object> recording() {
    new DiagramReasons(diagram, explained).writeAll();
    return diagram.after(0).build();
  }

  /** Counts the machines that began in a part. A random cluster may have more than were planned. */
  long count(NodePlan.Part part) {
    return names.stream().map(this::partOf).filter(part::equals).count();
  }

  private NodePlan.Part partOf(String name) {
    if (planned.containsKey(name)) {
      return planned.get(name).part();
    }
    return name.startsWith("m") || name.startsWith("cp")
        ? NodePlan.Part.MANAGER
        : NodePlan.Part.WORKER;
  }
}
