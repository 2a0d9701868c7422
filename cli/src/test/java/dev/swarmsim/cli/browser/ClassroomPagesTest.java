package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.classroom.ClassroomServer;
import dev.swarmsim.server.classroom.StartingPoint;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.ScenarioWriter;
import dev.swarmsim.simulator.stored.Build;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class as a teacher and a student with a phone use it. */
@Tag("slow")
class ClassroomPagesTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String CARD = "[data-seat='1']";

  @Test
  void teacherSeesPausesAndResetsAStudent() throws Exception {
    try (ClassroomServer server = open();
        Browser teacher = Browser.open(server.teacherUrl(), Browser.WIDE);
        Browser student = Browser.open(server.joinUrls().getFirst(), Browser.PHONE)) {
      student.await("document.activeElement.id === 'code'");
      student.type("WRONG");
      student.press("Enter");
      student.awaitText("#problem", "Wrong join code");
      assertEquals(List.of(), student.accessibilityFindings());
      student.type(server.joinCode());
      student.tap("#name");
      student.type("<b>row 1</b>");
      student.press("Enter");
      student.awaitText("#seat", "Seat 1");

      for (String manager : List.of("m2", "m3")) {
        student.tap("[data-node=" + manager + "]");
        student.clickText("Crash");
        teacher.await("document.querySelector('[aria-label=\"" + manager + ": down\"]') !== null");
      }
      teacher.awaitText(CARD, "No quorum: 1 of 3 managers");
      teacher.awaitText(CARD, "<b>row 1</b>");
      teacher.click("#pause");
      student.awaitText("#seat-notice", "The teacher has paused the class.");
      assertEquals(List.of(), student.accessibilityFindings());
      assertEquals(List.of(), teacher.accessibilityFindings());

      teacher.dark(true);
      teacher.click("#pause");
      teacher.eval("starts.selectedIndex = 1");
      teacher.click("#start");
      teacher.clickText("Yes");
      teacher.awaitText(CARD, "step 1 of");
      student.awaitText(".stage-sentence", "Healthy");
      assertEquals(List.of(), teacher.accessibilityFindings());
      teacher.go((String) teacher.eval("document.querySelector('.seat a').href"));
      teacher.awaitText("#seat", "Seat 1");

      assertEquals(List.of(), teacher.problems());
      assertEquals(List.of(), student.problems());
    }
  }

  private static ClassroomServer open() throws Exception {
    ScenarioReader reader = ScenarioRunner.reader();
    Lesson lesson = LessonLibrary.named("quorum-loss", reader).orElseThrow();
    var header =
        new SessionHeader(
            SEED, 0, 0, false, new Build("test", "", ""), ScenarioWriter.write(lesson.scenario()));
    var plain = new StartingPoint("swarm", "No lesson", header, lesson.scenario(), world -> {});
    return ClassroomServer.open(
        2, List.of(plain, StartingPoint.of(lesson, header)), reader, ListenOptions.free());
  }
}
