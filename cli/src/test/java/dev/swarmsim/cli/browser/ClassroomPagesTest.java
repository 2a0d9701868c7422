package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.classroom.ClassStore;
import dev.swarmsim.server.classroom.ClassroomServer;
import dev.swarmsim.server.classroom.StartingPoint;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void classScansGuessesAndWaitsForTheReveal(@TempDir Path directory) throws Exception {
    try (ClassroomServer server = open();
        Browser teacher = Browser.open(server.teacherUrl(), Browser.WIDE)) {
      teacher.await("starts.length > 1");
      teacher.eval("starts.selectedIndex = 1");
      teacher.click("#start");
      teacher.clickText("Yes");
      teacher.awaitText("#guesses", "The guesses appear here");
      teacher.click("#hold");
      String link = scan(teacher, directory.resolve("qr.png"));
      assertEquals(server.joinUrls().getFirst() + "#" + server.joinCode(), link);

      try (Browser student = Browser.open(link, Browser.PHONE)) {
        student.await("document.activeElement.id === 'name'");
        student.press("Enter");
        student.clickText("Continue");
        student.clickText("Only after an election");
        student.awaitText(".lesson", "Wait for the teacher");

        student.awaitText("button", "Lessons");
        teacher.awaitText("#guesses", "1 of 1 have guessed");
        assertEquals(false, teacher.eval("!!document.querySelector('.right, .wrong')"));

        teacher.click("#pause");
        student.awaitText("#seat-notice", "paused");
        assertEquals(
            true,
            student.eval(
                "document.querySelector('#seat-notice').getBoundingClientRect().bottom <="
                    + " Math.min(...['#panel', '#player'].map(id =>"
                    + " document.querySelector(id).getBoundingClientRect().top))"));
        teacher.click("#pause");

        teacher.go(server.teacherUrl() + "#board");
        teacher.await("!seats.checkVisibility()");
        teacher.clickText("Let them try");
        student.awaitText("#panel", "Crash m2");
        teacher.awaitText("#guesses", "Now they try it.");
        assertEquals(List.of(), DrawingTest.texts(teacher, ".right, .wrong"));
        teacher.clickText("Reveal");
        teacher.awaitText(".bars .right", "Yes");
        teacher.awaitText("#guesses", "0 of 1 guessed right");

        assertEquals(List.of(), teacher.accessibilityFindings());
        teacher.go(server.teacherUrl() + "#");
        teacher.resize(Browser.PHONE);
        teacher.awaitText(CARD, "1: B \u2717");
        assertEquals(true, teacher.eval("document.documentElement.scrollWidth <= 390"));
        assertEquals(List.of(), teacher.accessibilityFindings());
        assertEquals(List.of(), teacher.problems());
        assertEquals(List.of(), student.problems());
      }
    }
  }

  /** Reads the QR code from a screenshot, as a camera does. */
  private static String scan(Browser page, Path file) throws Exception {
    page.await("document.querySelector('#qr svg')");
    page.screenshot(file);
    BufferedImage image = ImageIO.read(file.toFile());
    int width = image.getWidth();
    int height = image.getHeight();
    var light =
        new RGBLuminanceSource(width, height, image.getRGB(0, 0, width, height, null, 0, width));
    return new QRCodeReader().decode(new BinaryBitmap(new HybridBinarizer(light))).getText();
  }

  private static ClassroomServer open() throws Exception {
    ScenarioReader reader = ScenarioRunner.reader();
    Lesson lesson = LessonLibrary.script("quorum-loss", reader).orElseThrow();
    var header =
        new SessionHeader(
            SEED, 0, 0, false, new Build("test", "", ""), ScenarioWriter.write(lesson.scenario()));
    var plain = new StartingPoint("swarm", "No lesson", header, lesson.scenario(), _ -> {});
    return ClassroomServer.open(
        2,
        List.of(plain, StartingPoint.of(lesson, header)),
        reader,
        ListenOptions.free(),
        ClassStore.none());
  }
}
