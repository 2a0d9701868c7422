package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ManualExamplesTest {
  private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
  private static final Pattern CLASS = Pattern.compile("(?m)^(?:public final )?class (\\w+)");

  @Test
  void classesOfTheManualCompileWithoutDeprecatedNames(@TempDir Path directory) throws IOException {
    var arguments =
        new ArrayList<>(
            List.of("-proc:none", "-Xlint:deprecation", "-Werror", "-d", directory.toString()));
    for (String page :
        List.of(
            "../../README.md",
            "../reference/testkit.md",
            "java.md",
            "junit.md",
            "client-tests.md",
            "raft-library.md",
            "raft-operations.md",
            "raft-testing.md")) {
      Matcher block = BLOCK.matcher(Files.readString(Path.of("../docs/guides", page)));
      while (block.find()) {
        Matcher name = CLASS.matcher(block.group(1));
        // fabric8 is no dependency of this build; scripts/test-library runs that example.
        if (name.find() && !block.group(1).contains("io.fabric8")) {
          arguments.add(
              Files.writeString(directory.resolve(name.group(1) + ".java"), block.group(1))
                  .toString());
        }
      }
    }
    var errors = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));

    assertEquals(0, exitCode, errors.toString(StandardCharsets.UTF_8));
    assertTrue(Files.exists(directory.resolve("ReplicaLimit.class")));
  }
}
