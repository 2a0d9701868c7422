package dev.swarmsim.cli.browser;

import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A page in Chromium with its own cookies, operated by real mouse, touch and key events. */
public final class Browser implements AutoCloseable {
  /** A screen, in CSS pixels. */
  public record Screen(int width, int height, boolean touch) {}

  public static final Screen PHONE = new Screen(390, 844, true);
  public static final Screen WIDE = new Screen(1280, 800, false);
  public static final Screen PROJECTOR = new Screen(1920, 1080, false);

  private static final Map<String, Integer> KEY_CODES =
      Map.of(
          "Tab",
          9,
          "Enter",
          13,
          "Escape",
          27,
          " ",
          32,
          "End",
          35,
          "Home",
          36,
          "ArrowLeft",
          37,
          "ArrowUp",
          38,
          "ArrowRight",
          39,
          "ArrowDown",
          40);
  private static final int MAX_NAVIGATIONS = 5;

  private final Chromium chromium = Chromium.shared();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final Screen screen;
  private final String origin;
  private final Object context;
  private final String session;

  private Browser(String url, Screen screen) {
    this.screen = screen;
    origin =
        url.startsWith("file:")
            ? url.replaceFirst("#.*", "")
            : URI.create(url).resolve("/").toString();
    context = chromium.call("", "Target.createBrowserContext", Map.of()).get("browserContextId");
    Object target =
        chromium
            .call(
                "",
                "Target.createTarget",
                Map.of("url", "about:blank", "browserContextId", context))
            .get("targetId");
    session =
        (String)
            chromium
                .call("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                .get("sessionId");
    chromium.listen(session, this::onEvent);
    Stream.of("Runtime", "Log", "Network").forEach(domain -> call(domain + ".enable", Map.of()));
    call("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    call("Emulation.setTouchEmulationEnabled", Map.of("enabled", screen.touch()));
    resize(screen);
    dark(false);
  }

  /** Opens a page; skips the test if Chromium is not installed. */
  public static Browser open(String url, Screen screen) {
    var browser = new Browser(url, screen);
    browser.go(url);
    return browser;
  }

  public void go(String url) {
    call("Page.navigate", Map.of("url", url));
    await("location.href !== 'about:blank' && document.readyState === 'complete'");
  }

  public void resize(Screen size) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width",
            size.width(),
            "height",
            size.height(),
            "deviceScaleFactor",
            1,
            "mobile",
            size.touch()));
  }

  public void dark(boolean dark) {
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  private void onEvent(Map<?, ?> event) {
    var details = (Map<?, ?>) event.get("params");
    boolean problem =
        switch ((String) event.get("method")) {
          case "Runtime.exceptionThrown" -> true;
          case "Runtime.consoleAPICalled" -> details.get("type").equals("error");
          case "Log.entryAdded" -> ((Map<?, ?>) details.get("entry")).get("level").equals("error");
          case "Network.requestWillBeSent" ->
              ((Map<?, ?>) details.get("request")).get("url") instanceof String url
                  && !url.startsWith(origin)
                  && !url.startsWith("data:");
          default -> false;
        };
    if (problem) {
      problems.add(details.toString());
    }
  }

  /** Returns the console errors, exceptions and requests to other origins so far. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** Evaluates JavaScript and returns its value, or that of its promise. */
  public Object eval(String script) {
    Map<?, ?> reply =
        call(
            "Runtime.evaluate",
            Map.of("expression", script, "awaitPromise", true, "returnByValue", true));
    if (reply.containsKey("exceptionDetails")) {
      throw new AssertionError(reply.get("exceptionDetails") + "\nproblems: " + problems);
    }
    return ((Map<?, ?>) reply.get("result")).get("value");
  }

  /** Waits until a JavaScript expression is truthy, also across navigations, and returns it. */
  public Object await(String condition) {
    String script =
        """
        (async () => {
          for (const end = Date.now() + %s; Date.now() < end; ) {
            const value = await (%s);
            if (value) return value instanceof Node || value;
            await new Promise(resolve => setTimeout(resolve, 30));
          }
          throw new Error("never true: " + %s + "\\n" + document.body.innerText.slice(0, 3000));
        })()\
        """
            .formatted(Chromium.TIMEOUT_SECONDS * 500, condition, Json.compact(condition));
    for (int navigations = 0; ; navigations++) {
      try {
        return eval(script);
      } catch (IllegalStateException navigated) {
        if (navigations == MAX_NAVIGATIONS) {
          throw navigated;
        }
      }
    }
  }

  public void awaitText(String selector, String part) {
    await("%s.some(e => e.textContent.includes(%s))".formatted(all(selector), Json.compact(part)));
  }

  public String text(String selector) {
    return (String) eval(all(selector) + "[0].textContent");
  }

  public void click(String selector) {
    clickAt(centre(all(selector)));
  }

  public void tap(String selector) {
    tapAt(centre(all(selector)));
  }

  /**
   * Clicks, or on a touch screen taps, the button or link whose text starts with this. One in an
   * open menu comes first.
   */
  public void clickText(String start) {
    List<?> point =
        centre(
            "%s.concat(%s).filter(e => e.textContent.trim().startsWith(%s))"
                .formatted(
                    all("[role=menuitem]"), all("button, a, summary, label"), Json.compact(start)));
    if (screen.touch()) {
      tapAt(point);
    } else {
      clickAt(point);
    }
  }

  /** Drags the mouse horizontally from the centre of an element. */
  public void drag(String selector, int pixels) {
    List<?> from = centre(all(selector));
    List<?> to = List.of((Long) from.get(0) + pixels, from.get(1));
    mouse("mousePressed", from);
    mouse("mouseMoved", to);
    mouse("mouseReleased", to);
  }

  /** Presses a character, or a key such as {@code Enter} or {@code ArrowLeft}. */
  public void press(String key) {
    String character = key.length() == 1 ? key : "";
    int code = KEY_CODES.getOrDefault(key, 0);
    call(
        "Input.dispatchKeyEvent",
        Map.of(
            "type",
            "keyDown",
            "key",
            key,
            "windowsVirtualKeyCode",
            code,
            "text",
            key.equals("Enter") ? "\r" : character));
    call(
        "Input.dispatchKeyEvent",
        Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
  }

  public void type(String text) {
    call("Input.insertText", Map.of("text", text));
  }

  /** Saves the viewport as PNG, or as WebP if the name ends so. */
  public void screenshot(Path file) {
    String format = file.toString().endsWith(".webp") ? "webp" : "png";
    var data =
        (String)
            call("Page.captureScreenshot", Map.of("format", format, "quality", 85)).get("data");
    try {
      Files.write(file, Base64.getDecoder().decode(data));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Returns axe-core's serious and critical findings. */
  public List<?> accessibilityFindings() {
    try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
      if (eval("typeof axe").equals("undefined")) {
        eval(new String(axe.readAllBytes(), StandardCharsets.UTF_8) + ";0");
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return (List<?>)
        eval(
            """
            axe.run({preload: false, resultTypes: ["violations"],
                     rules: {"label-content-name-mismatch": {enabled: true}}})
              .then(result => result.violations
                .filter(rule => ["serious", "critical"].includes(rule.impact))
                .map(rule => `${rule.id}: ${rule.nodes[0].html} ${rule.nodes[0].failureSummary}`))\
            """);
  }

  private static String all(String selector) {
    return "[...document.querySelectorAll(%s)]".formatted(Json.compact(selector));
  }

  /** Waits until the first visible, enabled element is not covered, and returns its centre. */
  private List<?> centre(String elements) {
    return (List<?>)
        await(
            """
            (() => {
              const element = %s.find(e => e.checkVisibility() && !e.disabled);
              // A panel that slides into place would move the element from under the click.
              if (document.getAnimations().some(one => one instanceof CSSAnimation && one.playState === "running"
                && one.effect.getComputedTiming().endTime < Infinity && one.effect.target.contains(element ?? null))) return;
              for (const block of element ? ["nearest", "center"] : []) {
                element.scrollIntoView({block});
                const box = element.getBoundingClientRect();
                const point = [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
                if (element.contains(document.elementFromPoint(...point))) return point;
              }
            })()\
            """
                .formatted(elements));
  }

  private void clickAt(List<?> point) {
    mouse("mousePressed", point);
    mouse("mouseReleased", point);
  }

  private void mouse(String type, List<?> point) {
    call(
        "Input.dispatchMouseEvent",
        Map.of(
            "type", type, "x", point.get(0), "y", point.get(1), "button", "left", "clickCount", 1));
  }

  private void tapAt(List<?> point) {
    call(
        "Input.dispatchTouchEvent",
        Map.of(
            "type",
            "touchStart",
            "touchPoints",
            List.of(Map.of("x", point.get(0), "y", point.get(1)))));
    call("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
  }

  Map<?, ?> call(String method, Map<String, ?> parameters) {
    return chromium.call(session, method, parameters);
  }

  @Override
  public void close() {
    chromium.call("", "Target.disposeBrowserContext", Map.of("browserContextId", context));
  }
}
