package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.Patch;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.teavm.backend.javascript.codegen.OutputSourceWriter;
import org.teavm.backend.javascript.codegen.SourceWriter;
import org.teavm.backend.javascript.spi.InjectorContext;

/** Makes TeaVM's output compress better. */
final class OutputSizePatches {
  private OutputSizePatches() {}

  /** Each of the many lambdas has a class with a long name, which no result may depend on. */
  @Patch("org.teavm.backend.javascript.rendering.RenderingUtil")
  static final class LambdaNamePatch {
    private LambdaNamePatch() {}

    static native String originalEscapeString(String text);

    public static String escapeString(String text) {
      return text.matches("[\\w$<>]+\\$lambda\\$_\\d+_\\d+")
          ? "Lambda"
          : originalEscapeString(text);
    }
  }

  /** Line breaks at arbitrary places interrupt the repetitions that gzip finds. */
  @Patch("org.teavm.backend.javascript.codegen.OutputSourceWriterBuilder")
  static final class LineWidthPatch {
    native void setLineWidth(int characters);

    native OutputSourceWriter originalBuild(Appendable out);

    public OutputSourceWriter build(Appendable out) {
      setLineWidth(16_000);
      return originalBuild(out);
    }
  }

  /** Base64 hides repetitions too, so the resources are written as text and encoded at run time. */
  @Patch("org.teavm.classlib.java.lang.ClassLoaderNativeGenerator")
  static final class ResourceTextPatch {
    void generateSupplyResources(InjectorContext context) {
      SourceWriter out = context.getWriter().append("{");
      for (String name : EmbeddedResources.of(context.getClassSource().getClassNames())) {
        try (InputStream in = context.getResources().getResource(name).open()) {
          String bytes = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
          out.append(Json.compact(name) + ":globalThis.btoa(" + Json.compact(bytes) + "),");
        } catch (IOException unreadable) {
          throw new UncheckedIOException(unreadable);
        }
      }
      out.append("}");
    }
  }
}
