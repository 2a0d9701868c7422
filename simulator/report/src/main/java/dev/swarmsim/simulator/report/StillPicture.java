package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Draws one time of a recording as SVG, like the page's drawing: the quorum as a sentence and a row
 * of seats, and a card for each machine with its tasks inside.
 */
public final class StillPicture {
  private static final int WIDTH = 760;
  private static final int MARGIN = 20;
  private static final int GAP = 12;
  private static final int CARD_WIDTH = 134;
  private static final int CARD_HEIGHT = 86;
  private static final int COLUMNS = (WIDTH - 2 * MARGIN + GAP) / (CARD_WIDTH + GAP);
  private static final int MAX_CARDS = 60;
  private static final int MAX_SEATS = 9;
  private static final int MAX_SERVICES = 12;
  private static final int COLOURS = 8;
  private static final int CHIPS = 4;
  private static final int DOTS_PER_ROW = 12;
  private static final int MAX_DOTS = 36;

  private record Chip(String service, String name, String look) {}

  private final RecordedState state;
  private final OrchestratorProfile orchestrator;
  private final Map<?, ?> quorum;
  private final Map<String, List<Chip>> chips = new HashMap<>();
  private final Svg svg = new Svg();
  private int y;

  private StillPicture(RecordedState state, OrchestratorProfile orchestrator) {
    this.orchestrator = orchestrator;
    this.state = state;
    this.quorum = state.object("quorum", "");
  }

  /**
   * Returns a complete SVG document.
   *
   * @param timeNanos virtual nanoseconds since the start of the run
   */
  public static String svg(ReportRecorder recorder, long timeNanos) {
    var state = new RecordedState(recorder.diagram().rows(), Math.ceilDiv(timeNanos, 1_000));
    return new StillPicture(state, recorder.orchestrator()).draw(timeNanos);
  }

  private String draw(long timeNanos) {
    Map<Boolean, List<String>> isManager =
        state.names("names", "").stream()
            .collect(
                Collectors.partitioningBy(
                    name -> state.all("raft").containsKey(name) || of("voters").contains(name)));
    placeTasks();
    head();
    if (isManager.get(true).size() <= COLUMNS) {
      links(isManager.get(true));
    }
    cards(isManager.get(true));
    cards(isManager.get(false));
    services();
    text(WIDTH / 2.0, y + 16, "soft middle", VirtualTimes.clock(timeNanos));
    int height = y + 30;
    return new Svg()
        .raw(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"still\" viewBox=\"0 0 %s %s\" width=\"%1$s\" height=\"%2$s\" role=\"img\">\n"
                .formatted(WIDTH, height))
        .tag("title")
        .holding(headline())
        .raw("<style>\n" + WebFiles.text("report/still.css") + "</style>\n")
        .tag("rect")
        .with("class", "ground")
        .with("width", WIDTH)
        .with("height", height)
        .close()
        .raw(svg + "</svg>\n")
        .toString();
  }

  private List<String> of(String field) {
    return RecordedState.names(quorum.get(field));
  }

  private String headline() {
    if (quorum.isEmpty()) {
      return "No %s yet.".formatted(orchestrator.words().cluster());
    }
    if (!quorum.get("rival").equals("")) {
      return "Two leaders: %s and %s.".formatted(quorum.get("leader"), quorum.get("rival"));
    }
    if (quorum.get("writable").equals(false)) {
      return "No quorum: nothing can be changed.";
    } else if (quorum.containsKey("blocked")) {
      return "Writes fail: nothing can be changed.";
    }
    return quorum.get("leader").equals("")
        ? "No leader is elected yet."
        : "%s is the leader in term %s.".formatted(quorum.get("leader"), quorum.get("term"));
  }

  private String tone() {
    if (quorum.isEmpty()) {
      return "soft";
    }
    if (quorum.get("writable").equals(false)
        || quorum.containsKey("blocked")
        || !quorum.get("rival").equals("")) {
      return "bad";
    }
    return quorum.get("leader").equals("") || of("reach").size() < of("voters").size()
        ? "tight"
        : "good";
  }

  private void head() {
    y = 72;
    svg.tag("rect").with("class", "head " + tone()).with("width", WIDTH).with("height", y).close();
    text(MARGIN, 32, "headline " + tone(), headline());
    List<String> voters = of("voters");
    if (!voters.isEmpty()) {
      text(
          MARGIN,
          54,
          "",
          "%s up and connected: %s of %s. Needed: %s."
              .formatted(
                  Prose.capitalized(orchestrator.words().members()),
                  of("reach").size(),
                  voters.size(),
                  quorum.get("need")));
    }
    for (int seat = 0; seat < voters.size() && voters.size() <= MAX_SEATS; seat++) {
      double x = WIDTH - MARGIN - (voters.size() - seat - .5) * 30;
      String look = of("reach").contains(voters.get(seat)) ? "present" : "absent";
      svg.tag("circle")
          .with("class", look)
          .with("cx", x)
          .with("cy", 36)
          .with("r", 13)
          .titled(voters.get(seat));
      text(x, 40, "small middle on-" + look, shortened(voters.get(seat), 3));
    }
    y += GAP;
  }

  /** Draws an arc for each pair of managers in one row; a red one if either direction is cut. */
  private void links(List<String> managers) {
    y += 11 * managers.size();
    for (int one = 0; one < managers.size(); one++) {
      for (int other = one + 1; other < managers.size(); other++) {
        double from = left(one, managers.size()) + CARD_WIDTH / 2.0;
        double to = left(other, managers.size()) + CARD_WIDTH / 2.0;
        boolean cut = isCut(managers.get(one), managers.get(other));
        String path =
            "M%s %sQ%s %s %s %2$s"
                .formatted(
                    Svg.number(from),
                    y,
                    Svg.number((from + to) / 2),
                    y - 26 * (other - one),
                    Svg.number(to));
        svg.tag("path").with("class", cut ? "cut" : "link").with("d", path).close();
      }
    }
  }

  private boolean isCut(String one, String other) {
    return state.names("cut", one).contains(other) || state.names("cut", other).contains(one);
  }

  private static double left(int column, int columns) {
    return (WIDTH - columns * (CARD_WIDTH + GAP) + GAP) / 2.0 + column * (CARD_WIDTH + GAP);
  }

  /** Of too many machines, those that are not up come first. */
  private void cards(List<String> all) {
    List<String> shown =
        all.size() <= MAX_CARDS
            ? all
            : all.stream()
                .sorted(Comparator.comparing(name -> trouble(name).isEmpty()))
                .limit(MAX_CARDS)
                .toList();
    for (int first = 0; first < shown.size(); first += COLUMNS) {
      int columns = Math.min(COLUMNS, shown.size() - first);
      for (int column = 0; column < columns; column++) {
        card(shown.get(first + column), left(column, columns));
      }
      y += CARD_HEIGHT + GAP;
    }
    if (shown.size() < all.size()) {
      text(
          WIDTH / 2.0,
          y + 8,
          "soft middle",
          "and " + (all.size() - shown.size()) + " more machines");
      y += 20;
    }
    y += shown.isEmpty() ? 0 : GAP;
  }

  private String trouble(String name) {
    List<String> others = of("voters").stream().filter(voter -> !voter.equals(name)).toList();
    return switch (String.valueOf(state.all("machine").get(name))) {
      case "up" ->
          !others.isEmpty() && others.stream().allMatch(voter -> isCut(name, voter))
              ? "cut off"
              : "";
      case "paused" -> "paused";
      case "killed" -> "no Engine";
      default -> "no power";
    };
  }

  private String role(String name, Map<?, ?> raft) {
    if (of("stale").contains(name)) {
      return "stale leader";
    }
    boolean counts = name.equals(quorum.get("leader")) || name.equals(quorum.get("rival"));
    return raft.get("role").equals("leader") && !counts
        ? "other cluster"
        : (String) raft.get("role");
  }

  private void card(String name, double x) {
    Map<?, ?> raft = state.all("member").containsKey(name) ? state.object("raft", name) : Map.of();
    String role = raft.isEmpty() ? "" : role(name, raft);
    String status = trouble(name).isEmpty() ? role : trouble(name);
    String look =
        trouble(name).isEmpty()
            ? role.replace(" leader", "").replace("pre-", "").replace("other cluster", "down")
            : "down";
    svg.raw(
        "<g class=\"box %s\" transform=\"translate(%s %s)\">".formatted(look, Svg.number(x), y));
    svg.tag("title").holding(name + (status.isEmpty() ? "" : ": " + status));
    svg.tag("rect")
        .with("class", "body")
        .with("width", CARD_WIDTH)
        .with("height", CARD_HEIGHT)
        .with("rx", 9)
        .close();
    svg.tag("path")
        .with("class", "top")
        .with("d", "M0 26V9q0-9 9-9H%sq9 0 9 9V26z".formatted(CARD_WIDTH - 9))
        .close();
    text(8, 18, "name", shortened(name, 15 - status.length() * 3 / 4));
    text(CARD_WIDTH - 8, 18, "small end status", status);
    if (!raft.isEmpty()) {
      text(8, 40, "small soft", "term " + raft.get("term"));
    }
    tasks(chips.getOrDefault(name, List.of()), raft.isEmpty() ? 34 : 45);
    svg.raw("</g>\n");
  }

  /** A task is filled if its container runs, and lost if only the managers list it as running. */
  private void placeTasks() {
    var looks = new TreeMap<String, String>(NaturalOrder.INSTANCE);
    for (String id : state.all("task").keySet()) {
      Map<?, ?> task = state.object("task", id);
      if (task.get("desired").equals(true)) {
        looks.put(
            task.get("node") + " " + task.get("service") + "." + task.get("slot"),
            task.get("state").equals("running") ? "lost" : "starting");
      }
    }
    state.all("containers").keySet().forEach(key -> looks.put(key, "running"));
    looks.forEach((key, look) -> {
      String name = key.substring(key.indexOf(' ') + 1);
      chips
          .computeIfAbsent(key.substring(0, key.indexOf(' ')), _ -> new ArrayList<>())
          .add(
              new Chip(
                  DiagramWorkloads.serviceOf(name), orchestrator.words().unitName(name), look));
    });
  }

  private void tasks(List<Chip> all, int top) {
    boolean named = all.size() <= CHIPS;
    int perRow = named ? CHIPS / 2 : DOTS_PER_ROW;
    double pitch = (CARD_WIDTH - 12.0) / perRow;
    for (int i = 0; i < Math.min(all.size(), MAX_DOTS); i++) {
      Chip chip = all.get(i);
      int row = i / perRow;
      double left = 7 + i % perRow * pitch;
      double above = top + row * (named ? 19 : pitch);
      String look = chip.look() + " s" + state.colour(chip.service()) % COLOURS;
      svg.tag("rect")
          .with("class", "chip " + look)
          .with("x", left)
          .with("y", above)
          .with("width", pitch - 3)
          .with("height", named ? 16 : pitch - 3)
          .with("rx", named ? 4 : 2)
          .titled(chip.name() + ": " + chip.look());
      if (named) {
        text(
            left + pitch / 2 - 1.5,
            above + 12,
            "small middle on-" + look,
            shortened(chip.name(), 8));
      }
    }
    if (all.size() > MAX_DOTS) {
      text(
          CARD_WIDTH - 8,
          CARD_HEIGHT - 4,
          "small soft end",
          all.size() + " " + orchestrator.words().unit() + "s");
    }
  }

  private void services() {
    Map<String, Object> all = state.all("workload");
    for (String name : all.keySet().stream().limit(MAX_SERVICES).toList()) {
      List<String> counts = state.names("workload", name);
      String visitors =
          state.all("visits").keySet().stream()
              .map(port -> state.object("visits", port))
              .filter(visits -> visits.get("workload").equals(name))
              .findFirst()
              .map(visits -> "; " + visits.get("percent") + " % of its visitors are served")
              .orElse("");
      text(
          WIDTH / 2.0,
          y + 4,
          "middle service s" + state.colour(name) % COLOURS,
          "%s: %s of %s running%s"
              .formatted(shortened(name, 40), counts.get(2), counts.get(0), visitors));
      y += 18;
    }
    if (all.size() > MAX_SERVICES) {
      text(
          WIDTH / 2.0,
          y + 4,
          "soft middle",
          "and " + (all.size() - MAX_SERVICES) + " more services");
      y += 18;
    }
  }

  private static String shortened(String text, int length) {
    return text.length() <= length ? text : "\u2026" + text.substring(text.length() - length + 1);
  }

  private void text(double x, double baseline, String look, String words) {
    svg.tag("text").with("class", look).with("x", x).with("y", baseline).holding(words);
  }
}
