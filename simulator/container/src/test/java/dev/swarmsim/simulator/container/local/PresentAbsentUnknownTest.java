package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A typed script in a container is right about a file, program or option, or it stops. */
class PresentAbsentUnknownTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
          """
          nginx # test -f /usr/share/nginx/html/index.html && echo yes # yes
          nginx # cd /usr/share/nginx/html; echo hi > index.html; cat index.html # hi
          nginx # cd /usr/share/nginx/html; rm index.html; ls # 50x.html
          nginx # cat /data/none 2>&1 # cat: /data/none: No such file or directory
          nginx # echo -e 'a\\\\tb' | wc -c # 8
          nginx # bash -c 'echo {a,b}' # a b
          alpine # ls /etc | grep -c -e passwd -e hosts # 2
          nginx # source /dev/null 2>&1; [ a == a ] 2>/dev/null || true # sh: source: not found
          alpine # echo 'echo ran' > /tmp/s; /tmp/s # ran
          nginx:alpine # bash -c true 2>&1 # sh: bash: not found
          alpine # cd /nope 2>/dev/null || echo failed # failed
          alpine # bash -c true 2>&1 # sh: bash: not found
          alpine # if false; then apk add jq; fi; echo on # on
          alpine # which psql || which sh # /bin/sh
          alpine # ls --sort=time 2>/dev/null; echo $? # 1
          alpine # timeout 2 sleep 9; echo $? # 143
          alpine # cd /tmp; touch b; sleep 2; touch a; mv b c; ls -t | head -1 # a
          alpine # ps | grep -c 'sleep 1d' # 2
          -h box alpine # [ $(hostname -i) = $(ip a s eth0 2>/dev/null | awk '/inet/ {print $2}' | cut -d/ -f1) ] && hostname # box
          shop/app # rm -f /app/lock; test -e /app/lock || echo gone # gone
          shop/app # mkdir -p /work/a; touch /work/a/b; find /work -type f # /work/a/b
          alpine # curl --frob a 2>&1 | head -1 # curl: option --frob: is unknown
          alpine # find / -frob 2>&1 | head -1 # find: unrecognized: -frob
          alpine # awk -q 2>&1 | head -1 # awk: invalid option -- 'q'
          alpine # PATH=/opt; ls 2>&1; echo $? | /bin/grep -v 127 # sh: ls: not found
          alpine # /usr/local/bin/ls 2>&1 # sh: /usr/local/bin/ls: not found
          debian # ash -c true 2>&1 # sh: ash: not found
          debian # bash -c 'apk add jq' 2>&1 # bash: apk: command not found
          debian # bash -c 'cat <<< a' # a
          """)
  void whatIsKnownHasItsRealResult(String image, String script, String out) {
    TestContainer.Ended ended = new TestContainer(image + " sleep 1d").exec("", script);

    assertEquals(Optional.empty(), ended.gap());
    assertEquals(out, ended.out().strip(), ended.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          nginx # cat /usr/share/nginx/html/index.html # 125 # the content of the image's file
          nginx # echo x >> /etc/nginx/nginx.conf # 125 # the content of the image's file
          nginx # test -f /etc/nginx/fastcgi_params # 125 # may have /etc/nginx/fastcgi_params
          nginx # ls /usr/bin | wc -l # 125 # /usr/bin has files
          nginx # echo /usr/lib/* # 125 # /usr/lib has files
          nginx # cp -r /etc/nginx /tmp # 125 # /etc/nginx has content of the image
          -v data:/usr/share/nginx/html nginx # cat /usr/share/nginx/html/index.html # 125 # may have /usr/share/nginx/html/index.html
          -v data:/var/lib/mysql mysql # cat /var/lib/mysql/ibdata1 # 125 # may have /var/lib/mysql/ibdata1
          -v /srv/db:/data/db mongo # cat /data/db/WiredTiger # 125 # may have /data/db/WiredTiger
          nginx # nginx -t # 127 # the program nginx
          alpine # cat /proc/1/status # 125 # may have /proc/1/status
          alpine # ls -S # 125 # the option -S
          alpine # apk add jq # 127 # the program apk
          shop/app # cd /app # 125 # may have /app
          shop/app # ls --sort=time # 125 # the option --sort
          shop/app # set -u; echo $APP_HOME # 125 # set -u
          alpine # curl --no-keepalive a # 125 # --no-keepalive
          alpine # find /tmp -mtime 1 # 125 # -mtime
          alpine # cat <<< a # 125 # only bash has <<<
          debian # set -o pipefail # 125 # pipefail
          alpine # PATH=/bin; wc # 125 # in which directory
          """)
  void whatIsUnknownStopsTheScriptAlthoughItsErrorIsHidden(
      String image, String script, int status, String subject) {
    TestContainer.Ended ended =
        new TestContainer(image + " sleep 1d")
            .exec("", "{ " + script + "; } 2>/dev/null || true; echo continued");

    assertEquals("", ended.out());
    assertEquals(status, ended.status());
    assertTrue(ended.gap().orElseThrow().sentence().contains(subject), ended.gap().toString());
  }

  @Test
  void partOfADirectoryIsShownWithAGap() {
    TestContainer.Ended ended = new TestContainer("nginx").exec("", "ls /etc/nginx");

    assertEquals("conf.d\nmime.types\nnginx.conf\n", ended.out());
    assertTrue(ended.gap().isPresent());
  }

  @Test
  void laterProcessSeesWhatWasRemovedFromTheImageAndWhen() {
    var container = new TestContainer("nginx");
    container.exec(
        "/usr/share/nginx/html", "rm 50x.html index.html; touch old; sleep 5; touch new; sleep 5");

    assertEquals("old\nnew\n", container.exec("/usr/share/nginx/html", "ls -tr").out());
  }

  @Test
  void fileThatABuildMayHaveRemovedIsUnknown() {
    var engine = new TestEngine();
    engine.docker("build -t site - <<< 'FROM nginx\nRUN rm -rf /usr/share/nginx/html/*'");

    engine.reports("run site test -f /usr/share/nginx/html/50x.html", 125, "the image may have");
  }

  @Test
  void copyOfAFileOfTheImageIsNotSimulated() {
    var engine = new TestEngine();
    engine.docker("run -d --name web nginx");

    engine.rejects("cp web:/etc/nginx/nginx.conf x", "not simulated");
    engine.rejects("cp web:/etc/nginx/conf.d x", "not simulated");
    engine.rejects("cp web:/tmp/none x", "Could not find");
    engine.docker("cp web:/etc/hostname x");
  }

  @Test
  void logOfADetachedContainerSaysWhyItHasStopped() {
    var engine = new TestEngine();
    engine.docker("run -d --name box alpine cat /proc/version");
    engine.pass(2);

    engine.reports("logs box", 0, "swarmsim: cat: the image may have /proc/version");
  }

  @Test
  void setWithTheLineEndOfWindowsEndsTheScript() {
    TestContainer.Ended ended =
        new TestContainer("alpine sleep 1d")
            .exec("/tmp", "printf 'set -e\\r\\necho on\\r\\n' > s; sh s");

    assertEquals(2, ended.status());
    assertEquals("", ended.out());
  }

  @Test
  void imageOfOneProgramHasNoShell() {
    var engine = new TestEngine();
    engine.docker("run -d --name web traefik/whoami");

    engine.reports("run hello-world sh", 127, "executable file not found");
    assertTrue(engine.type("exec web sh -c true").stdout().contains("executable file not found"));
    engine.docker("run -d --name other traefik/whoami sh");
    engine.pass(5);
    engine.shows("ps", "other");
  }

  @Test
  void buildFailsWithThePackageManagerOfAnotherSystem() {
    var engine = new TestEngine();

    engine.reports("build - <<< 'FROM node:22-alpine\nRUN apt-get update'", 127, "non-zero code");
    engine.reports("build - <<< 'FROM ubuntu\nRUN apk add curl'", 127, "non-zero code");
    engine.docker("build - <<< 'FROM ubuntu\nRUN apt-get update'");
  }

  @Test
  void scriptWithTheLineEndsOfWindowsNamesNoInterpreter() {
    TestContainer.Ended ended =
        new TestContainer("alpine sleep 1d")
            .exec("/tmp", "printf '#!/bin/sh\\r\\ntrue\\r\\n' > s; ./s");

    assertEquals(new TestContainer.Ended(127, "", "sh: ./s: not found\n", Optional.empty()), ended);
  }
}
