package dev.swarmsim.cli.ci;

import dev.swarmsim.simulator.base.stored.Build;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;

/** Writes a result as JUnit XML. Times are real seconds. */
public final class JUnitXml {
  private static final int MILLIS_DIGITS = 3;

  private final IndentedXml out;
  private final Checkout checkout;

  private JUnitXml(IndentedXml out, Checkout checkout) {
    this.out = out;
    this.checkout = checkout;
  }

  /** Returns the document, without a trailing line feed. */
  public static String text(CiResult result, Build build, Checkout checkout) {
    var text = new StringWriter();
    try {
      var out = new IndentedXml(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text));
      out.declaration();
      out.open("testsuites", "name", "swarmsim " + build.version());
      var writer = new JUnitXml(out, checkout);
      for (CiResult.Suite suite : result.suites()) {
        writer.write(suite);
      }
      out.close();
      out.end();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException("cannot write XML into memory", impossible);
    }
    return text.toString();
  }

  private void write(CiResult.Suite suite) throws XMLStreamException {
    out.open("testsuite", "name", suite.name());
    locate(suite.place());
    out.attribute("tests", suite.cases().size());
    out.attribute("failures", suite.count(CiCase.Status.FAILED));
    out.attribute("errors", suite.count(CiCase.Status.ERROR));
    out.attribute("skipped", suite.count(CiCase.Status.SKIPPED));
    out.attribute("time", seconds(suite.wallNanos()));
    if (!suite.properties().isEmpty()) {
      out.open("properties");
      for (Map.Entry<String, String> property : suite.properties()) {
        out.empty("property", "name", property.getKey(), "value", property.getValue());
      }
      out.close();
    }
    for (CiCase one : suite.cases()) {
      write(one);
    }
    out.close();
  }

  private void write(CiCase one) throws XMLStreamException {
    out.open("testcase", "name", one.name(), "classname", one.group());
    locate(one.place());
    out.attribute("time", seconds(one.wallNanos()));
    switch (one.status()) {
      case PASSED -> {
        if (!one.details().isEmpty()) {
          out.text("system-out", one.details());
        }
      }
      case FAILED -> explain("failure", one);
      case ERROR -> explain("error", one);
      case SKIPPED -> explain("skipped", one);
    }
    out.close();
  }

  private void explain(String element, CiCase one) throws XMLStreamException {
    if (one.details().isEmpty()) {
      out.empty(element, "message", one.summary());
    } else {
      out.text(element, one.summary(), one.details());
    }
  }

  private void locate(Optional<FileLine> place) throws XMLStreamException {
    if (place.isEmpty()) {
      return;
    }
    out.attribute("file", checkout.path(place.get().file()));
    if (place.get().line() > 0) {
      out.attribute("line", place.get().line());
    }
  }

  /** Returns a duration in seconds, with at most three decimals. */
  public static String seconds(long nanos) {
    return BigDecimal.valueOf(TimeUnit.NANOSECONDS.toMillis(nanos), MILLIS_DIGITS)
        .stripTrailingZeros()
        .toPlainString();
  }
}
