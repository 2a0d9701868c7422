package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds with the in-process command, and what containers of the results do. */
class ImageBuildTest {
  private TestEngine engine;

  private String build(String dockerfile, String... files) {
    prepare(dockerfile, files);
    return docker("build -t app .");
  }

  private void prepare(String dockerfile, String... files) {
    engine =
        new TestEngine(
            Stream.concat(Stream.of("Dockerfile", dockerfile), Stream.of(files))
                .toArray(String[]::new));
  }

  private String docker(String line) {
    return engine.docker(line).strip();
  }

  private long secondsOf(String line) {
    double start = engine.seconds();
    docker(line);
    return (long) (engine.seconds() - start);
  }

  @Test
  void argumentsReplaceCmdAndFollowTheEntrypoint() {
    build("FROM ubuntu\nENTRYPOINT [\"sleep\"]\nCMD [\"5\"]");
    assertEquals(5, secondsOf("run app"));
    assertEquals(10, secondsOf("run app 10"));
    assertEquals("", docker("run --entrypoint echo app"));
    assertEquals("hi", docker("run --entrypoint '' app echo hi"));
  }

  @Test
  void pythonTaskPrintsItsResultAndExits() {
    String output =
        build(
            """
            FROM alpine:latest
            RUN apk add python3
            COPY script.py /root/script.py
            ENTRYPOINT ["python3", "/root/script.py"]
            """,
            "script.py",
            "# A task\nprint(\"it's 42\")\n");
    assertTrue(output.contains("swarmsim does not run apk; assumed to succeed"), output);
    assertEquals("it's 42", docker("run app"));
    assertEquals("it's 42", docker("run --entrypoint sh app -c 'python3 -u /root/script.py'"));
  }

  @Test
  void changedFileRebuildsFromItsCopyOn() {
    prepare(
        "FROM alpine\nCOPY deps /\nRUN install\nCOPY code /\nCMD cat /code",
        "1/deps",
        "a",
        "1/code",
        "one",
        "2/deps",
        "a",
        "2/code",
        "two");
    String first = docker("build -q -f Dockerfile -t app 1");
    assertEquals(first, docker("build -q -f Dockerfile 1"));
    assertEquals(
        2,
        docker("build -f Dockerfile -t app 2").lines().filter(" ---> Using cache"::equals).count());
    assertEquals("two", docker("run --rm app"));
    assertEquals(first, docker("images -q --no-trunc -f dangling=true"));
    engine.shows("image prune -f", "deleted: " + first, "Total reclaimed space: 3B");
    assertFalse(docker("build --no-cache -f Dockerfile 2").contains("Using cache"));
  }

  @Test
  void buildArgumentBreaksTheCacheWhereItIsUsed() {
    build("ARG BASE=alpine\nFROM $BASE\nARG V=1\nLABEL a=b\nRUN echo $V$BASE > /v");
    engine.shows(
        "build --build-arg V=2 --build-arg X=1 -t app .",
        "LABEL a=b\n ---> Using cache",
        "[X] were not consumed");
    assertEquals("2", docker("run app sh -c 'cat /v; echo $V'"));
  }

  @Test
  void laterStageTakesOnlyWhatItCopies() {
    build(
        """
        FROM golang AS Make
        WORKDIR /src
        RUN echo 7 > version && go build -o app
        FROM alpine
        COPY --from=make /src/version /src/app /opt/
        """);
    assertEquals("app\nversion", docker("run app ls /opt"));
    assertEquals("8.5MB", docker("images app --format {{.Size}}"));
    engine.shows("build --target make .", "Step 3/3");
  }

  @Test
  void deletedFileIsHiddenButKeepsItsSize() {
    build("FROM alpine\nCOPY a /d/\nCOPY a /d/b\nRUN rm /d/a", "a", "12345");
    assertEquals("b", docker("run app ls /d"));
    assertEquals("8500010", docker("image inspect -f {{.Size}} app"));
    assertEquals("0B 5B 5B 0B 8.5MB", docker("history --format {{.Size}} app").replace('\n', ' '));
    engine.shows("system df", "8.5MB");
  }

  @Test
  void ignoredFilesAreNotCopied() {
    build(
        "FROM alpine\nCOPY . /app",
        ".dockerignore",
        "*.md\r\n!READ[L-N]?.md\r\n**/*.log\r\nDockerfile\r\n",
        "a.md",
        "",
        "README.md",
        "",
        "sub/b.md",
        "",
        "sub/c.log",
        "");
    assertEquals("README.md\nsub\nb.md", docker("run app sh -c 'ls /app; ls /app/sub'"));
  }

  @Test
  void dockerfileFromWindowsGivesTheSameImage() {
    build("FROM alpine\nENV A=1 B=2\n");
    String config = docker("inspect -f '{{json .Config}}' app");
    build("\uFEFF# escape=`\r\nfrom alpine\r\nenv A=1 ` \r\n# comment\r\n\r\n B=2\r\n");
    assertEquals(config, docker("inspect -f '{{json .Config}}' app"));
  }

  @Test
  void entrypointScriptRunsWithTheImagesSettings() {
    build(
        """
        FROM alpine
        ENV A=1 B=2
        WORKDIR /app
        COPY start.sh .
        ENTRYPOINT ["./start.sh"]
        CMD ["pwd"]
        """,
        "start.sh",
        "#!/bin/sh\necho $A$B\nexec \"$@\"\n");
    assertEquals("19\n/app", docker("run -e B=9 app"));
  }

  @Test
  void imagesHealthCheckApplies() {
    build("FROM nginx\nHEALTHCHECK --interval=1s --retries=2 CMD test -f /ok\nRUN touch /ok");
    docker("run -d --name web app");
    engine.pass(3);
    engine.shows("ps", "(healthy)");
    docker("exec web rm /ok");
    engine.pass(3);
    engine.shows("ps", "(unhealthy)");
  }

  @Test
  void emptyVolumeGetsTheImagesFilesOnce() {
    build("FROM alpine\nCOPY a /data/\nVOLUME /data", "a", "1\n");
    docker("run -v kept:/data app sh -c 'echo 2 >> /data/a'");
    assertEquals("1\n2", docker("run -v kept:/data app cat /data/a"));
    assertEquals("1", docker("run app cat /data/a"));
  }

  @Test
  void triggersRunInTheNextBuild() {
    build("FROM alpine\nONBUILD RUN echo triggered");
    engine.shows("build - <<< 'FROM app'", "# Executing 1 build trigger", "triggered\n");
  }

  @Test
  void containerKeepsItsImageWhenTheTagMoves() {
    build("FROM nginx\nENV V=1");
    String first = docker("inspect -f {{.Id}} app");
    docker("run -d --name old app");
    docker("build -t app - <<< 'FROM nginx\nENV V=2'");
    assertEquals("1", docker("exec old printenv V"));
    engine.rejects("rmi " + first, "image is being used by running container");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ENV X="a $A" Y=2      | a 1
          ENV X a  '$A'         | a  $A
          ENV X=\\$A${A}b       | $A1b
          ENV X=${U:-d}${A:+e}  | de
          ENV A=2 X=$A          | 1
          """)
  void variablesAndQuotesAreExpanded(String instruction, String value) {
    build("FROM alpine\nENV A=1\n" + instruction);
    assertEquals(value, docker("run app printenv X"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          COPPY a /               | line 2: unknown instruction: COPPY (did you mean COPY?)
          COPY --form=x a /       | line 2: Unknown flag: form (did you mean from?)
          COPY a                  | line 2: COPY requires at least two arguments
          ENV A                   | ENV must have two arguments
          ENV A="b                | looking for matching double-quote
          FROM x as               | FROM requires either one or three arguments
          FROM Ubuntu             | must be lowercase
          FROM $X                 | base name ($X) should not be blank
          FROM scratch            | No image was generated
          HEALTHCHECK foo         | Unknown type "FOO" in HEALTHCHECK (try CMD)
          COPY nope /x            | stat nope: file does not exist
          COPY no* /x             | no source files were specified
          COPY ../a /x            | forbidden path outside the build context
          COPY a Dockerfile /file | the destination must be a directory
          COPY --from=biuld a /   | invalid from flag value biuld
          COPY --chmod=999 a /    | invalid chmod parameter: '999'
          RUN <<EOF               | line 2: unterminated heredoc
          RUN --network=off true  | invalid network mode off
          RUN --mount=type=cach x | unsupported mount type cach (did you mean cache?)
          RUN --mount=type=cache x | invalid mount target
          RUN --mount=src=b,dst=/b x | "/b": not found
          RUN --mount=dst=/m touch /m/b | returned a non-zero code: 1
          RUN false               | The command '/bin/sh -c false' returned a non-zero code: 1
          EXPOSE abc              | Invalid containerPort: abc
          STOPSIGNAL FOO          | Invalid signal: FOO
          """)
  void badInstructionGivesDockersMessageAndNoImage(String instruction, String message) {
    prepare("FROM alpine\n" + instruction, "a", "");
    engine.rejects("build -t app .", message);
    assertEquals("", docker("images -q app"));
  }

  @Test
  void heredocOfRunIsAScript() {
    build(
        """
        FROM alpine
        ARG A=1
        RUN <<EOF
        # Only the last command decides.
        false

        echo $A > /out
        EOF
        RUN <<EOT bash
          B=2; echo $A\\$B >> /out
        EOT
        RUN cat <<-'ONE' >> /out && cat <<TWO >> /out
        \t$A
        \tONE
        "$((A + 2))"
        TWO
        RUN <<EOF
        #!/bin/sh
        echo 4 >> /out
        EOF
        """);
    assertEquals("1\n12\n$A\n\"3\"\n4", docker("run app cat /out"));
    reportsFailure("RUN <<EOF\nset -e\nfalse\ntrue\nEOF");
    reportsFailure("RUN <<EOF sh\nexit 1\nEOF");
  }

  private void reportsFailure(String instruction) {
    engine.rejects("build - <<< 'FROM alpine\n" + instruction + "'", "non-zero code: 1");
  }

  @Test
  void heredocOfCopyIsAFile() {
    build(
        """
        FROM alpine
        ENV A=1
        COPY <<a <<"b" /d/
        # '$A' \\$A ä\s
        a
        $A
        b
        COPY <<EOF /c
        c
        EOF
        """);
    assertEquals("# '1' $A ä \n$A\nc", docker("run app cat /d/a /d/b /c"));
  }

  @Test
  void triggerKeepsItsHeredoc() {
    build("FROM alpine\nONBUILD RUN <<EOF\necho $((1 + 1))nd\nEOF");
    engine.shows("build - <<< 'FROM app'", "2nd\n");
  }

  @Test
  void mountedFilesAreReadButStayOutOfTheImage() {
    build(
        """
        FROM alpine AS one
        RUN echo stage > /s
        FROM alpine
        RUN mkdir /cache && echo kept > /cache/old
        RUN --mount=source=a,target=/in/a --mount=from=one,target=/one \\
            --mount=type=cache,target=/cache test ! -e /cache/old && cat /in/a /one/s > /cache/new && cp /cache/new /out
        """,
        "a",
        "context\n");
    assertEquals(
        "context\nstage\nold", docker("run app sh -c 'cat /out; ls /cache; ! ls /in/a /one'"));
  }

  @Test
  void changeOfABoundFileInvalidatesTheCache() {
    String file =
        "FROM alpine AS one\nRUN echo %s > /s\nFROM alpine\nRUN --mount=from=one,dst=/m cp /m/s /s";
    build(file.formatted("1"));
    docker("build -t app - <<< '" + file.formatted("2") + "'");
    assertEquals("2", docker("run app cat /s"));
  }

  @Test
  void platformArgumentsAreSet() {
    prepare(
        """
        FROM --platform=$BUILDPLATFORM alpine
        ARG TARGETARCH BUILDOS
        RUN echo $BUILDOS-$TARGETARCH.
        """);
    engine.shows("build .", "linux-amd64.");
    engine.shows("build --platform linux/arm/v7 .", "linux-arm.");
  }

  @Test
  void unsimulatedInstructionGetsANote() {
    prepare(
        """
        # syntax=example/frontend
        FROM --platform=linux/arm64 alpine
        COPY --link --chmod=755 a Dockerfile .
        RUN --network=none --mount=type=secret,id=key --mount=type=cache,target=/c make
        """,
        "a",
        "");
    engine.shows(
        "build .",
        "frontend example/frontend",
        "in place of linux/arm64",
        "--chmod=755 has no effect",
        "secret key is not mounted",
        "written to /c is dropped",
        "works with --network=none");
  }

  @Test
  void unboundedGrowthIsRejected() {
    prepare("FROM alpine\nENV A=12\n" + "ENV A=$A$A\n".repeat(40));
    engine.rejects("build .", "swarmsim's limit");
  }
}
