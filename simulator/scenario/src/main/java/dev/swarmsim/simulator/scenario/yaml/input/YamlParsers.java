package dev.swarmsim.simulator.scenario.yaml.input;

import java.io.StringReader;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Creates SnakeYAML's parsers. Its own factories are in a package that its module does not export.
 */
public final class YamlParsers {
  private YamlParsers() {}

  /** Returns the events of a text, which are parsed as they are read. */
  public static Iterable<Event> events(LoadSettings settings, String text) {
    return () -> parser(settings, text);
  }

  /** Returns an iterator over the documents of a text, as trees. */
  public static Composer documents(LoadSettings settings, String text) {
    return new Composer(settings, parser(settings, text));
  }

  private static ParserImpl parser(LoadSettings settings, String text) {
    return new ParserImpl(settings, new StreamReader(settings, new StringReader(text)));
  }
}
