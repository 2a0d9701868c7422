package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.text.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plays lessons in a browser, and checks in each scene that what it talks about is in view. */
final class Learner {
  static final Browser.Screen DESKTOP = new Browser.Screen(1440, 900, false);

  /** Returns what is wrong with the scene, as a list of sentences. */
  private static final String FLAWS =
      """
      (() => {
        const one = selector => document.querySelector(selector);
        const within = (element, frame) => {
          const a = element.getBoundingClientRect(), b = frame.getBoundingClientRect();
          return a.height > 0 && a.left >= b.left - 1 && a.right <= b.right + 1
            && a.top >= Math.max(0, b.top) - 1 && a.bottom <= Math.min(innerHeight, b.bottom) + 1;
        };
        const marked = [...document.querySelectorAll('.stage:not([hidden]) .highlighted')];
        const remark = [...document.querySelectorAll('.lesson-remark')].at(-1), scene = one('.lesson').dataset.scene;
        const said = remark?.lastChild.textContent.length > 20 ? document.body.innerText.split(remark.innerText).length - 1 : 1;
        const button = one('.lesson-buttons > *'), option = one('.lesson-list button');
        return [
          scrollY > 0 && 'the window has scrolled',
          document.documentElement.scrollWidth > innerWidth && 'the page is too wide',
          remark?.matches('.pointed') && scene !== 'task' && !marked.length && 'the sentence points at nothing',
          remark && /intro|stop|mistake/.test(scene) && !within(remark, one('.lesson-body')) && 'the sentence is out of view',
          said !== 1 && `the sentence is shown ${said} times`,
          scene === 'intro' && one('.time-bar').checkVisibility({visibilityProperty: true}) && 'the player is shown too early',
          [...document.querySelectorAll('.stage-room.scrolls')].some(e => e.checkVisibility()) && scene === 'end' && 'the last drawing is cut off',
          /\\{\\w+: /.test(one('.lesson-task')?.textContent ?? '') && 'the hint is lesson source',
          ...marked.map(e => !within(e, e.closest('.stage-room, .stage')) && e.dataset.target + ' is out of view'),
          button && !within(button, one('#panel')) && 'the button is out of view',
          option && !within(option, one('.lesson-body')) && 'the first option is out of view',
          /==|\\b(up|running|node|replicas)\\(|\\{\\w+: \\w+}/.test([...one('.lesson').querySelectorAll('p, button')]
            .map(e => e.textContent).join()) && 'a condition is shown',
          /guess|choose|intro|task/.test(one('.lesson').dataset.scene) && one('.stage-sentence > span').textContent
            && 'the headline draws conclusions',
        ].filter(Boolean);
      })()\
      """;

  private static final String POSITION =
      "(e => e && [e.dataset.step, e.dataset.scene,"
          + " e.querySelector('.lesson-body').textContent].join())(document.querySelector('.lesson'))";

  private final Browser browser;
  private int screenshots;

  /** The screens on which each scene is checked, the present one first. */
  private List<Browser.Screen> screens = List.of();

  private Object checked = "";

  /** With reduced motion, the picture jumps from stop to stop, so no test waits for playback. */
  Learner(Browser browser) {
    this.browser = browser;
    browser.call(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
  }

  /** Checks the following scenes on each of these screens. */
  void useScreens(List<Browser.Screen> all) {
    screens = all;
    browser.resize(all.getFirst());
  }

  /** Runs a check on each screen, and stays on the last, so that the moves alternate too. */
  void onEachScreen(Runnable check) {
    awaitDrawing();
    check.run();
    for (int i = 1; i < screens.size(); i++) {
      browser.resize(screens.get(i));
      browser.await("document.documentElement.clientHeight === " + screens.get(i).height());
      awaitDrawing();
      check.run();
    }
    screens = screens.reversed();
  }

  private void awaitDrawing() {
    browser.eval("new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
  }

  /** Waits until the lesson needs the learner, checks that scene, and returns its name. */
  String scene() {
    var scene =
        (String)
            browser.await(
                "document.querySelector('.lesson:not([data-scene=playing])')?.dataset.scene");
    Object position = browser.eval(POSITION);
    if (position.equals(checked)) {
      awaitDrawing();
      check(scene);
    } else {
      onEachScreen(() -> check(scene));
    }
    checked = position;
    return scene;
  }

  private void check(String scene) {
    Optional.ofNullable(System.getProperty("swarmsim.screenshots"))
        .ifPresent(directory -> screenshot(directory, scene));
    assertEquals(
        List.of(),
        browser.eval(FLAWS),
        () -> browser.eval("innerWidth") + " pixels wide: " + browser.text(".lesson"));
  }

  private void screenshot(String directory, String scene) {
    Object name = browser.eval("(document.body.dataset.lesson ?? 'end') + '-' + innerWidth");
    browser.screenshot(Path.of(directory, "%s-%03d-%s.png".formatted(name, ++screenshots, scene)));
  }

  /** Clicks something, and waits until the lesson has reacted. */
  void click(String selector) {
    react(() -> browser.click(selector));
  }

  void move(String name) {
    click(".lesson [data-move='" + name + "']");
  }

  void guess(int index) {
    click(".lesson-guess > :nth-child(" + (index + 1) + ")");
  }

  void choose(int index) {
    click(".lesson-choose > :nth-child(" + (index + 1) + ")");
  }

  /** Does something, and waits until the lesson shows something else. */
  void react(Runnable action) {
    Object before = browser.eval(POSITION);
    action.run();
    browser.await(POSITION + " !== " + Json.compact(before));
  }

  /** Chooses an item from the menu of a target such as {@code node:m2}. */
  void use(String target, String item) {
    String[] parts = target.split(":", 2);
    // On a phone, only one of two orchestrators is open.
    browser.eval("document.querySelector('.stage[data-folded]:first-child')?.click()");
    browser.click("[data-%s='%s']".formatted(parts[0], parts[1]));
    browser.eval(
        "[...document.querySelectorAll('[role=menuitem]')].find(e => e.firstChild.textContent === %s).id = 'item'"
            .formatted(Json.compact(item)));
    browser.click("#item");
  }

  /** Continues for as long as the lesson only talks, and returns the scene that follows. */
  String read() {
    String scene = scene();
    while ((Boolean) browser.eval("!!document.querySelector('[data-move=continue]')")) {
      move("continue");
      scene = scene();
    }
    return scene;
  }
}
