package dev.swarmsim.simulator.container.utility;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Draws shell lines over all programs that need no network, with right and wrong options and paths.
 *
 * <p>The lines also run on the real computer. So every path is relative and stays in the working
 * directory, and {@code date} and {@code hostname} get nothing that could set a value. What depends
 * on the computer, such as an owner or the order of a directory, is filtered out within the line.
 */
final class LineGenerator {
  /** The files with which each line begins, oldest first. A directory ends with a slash. */
  static final List<Map.Entry<String, String>> FILES =
      List.of(
          Map.entry("words", "pear\napple\nApple\npear\npear\n\nfig tree\n"),
          Map.entry(
              "table", "web 3 10.0.0.2\ndb  12 10.0.0.9\ncache\t1 10.0.1.4\napi 3 10.0.0.7\n"),
          Map.entry("users.csv", "ann,3,admin\nbob,10,dev\nno commas\ncy,2,\n"),
          Map.entry("open", "no line end"),
          Map.entry("empty", ""),
          Map.entry(".hidden", "x\n"),
          Map.entry("b64", "aGVsbG8K\n"),
          Map.entry("run.sh", "echo ran $1\nexit 3\n"),
          Map.entry("void/", ""),
          Map.entry("dir/", ""),
          Map.entry("dir/a.conf", "port=80\nhost=web\n"),
          Map.entry("dir/sub/", ""),
          Map.entry("dir/sub/b.conf", "port=443\n"));

  /**
   * A row is a name and its choices, separated by {@code ¦}. {@code <name>} draws from another row,
   * and {@code <name?>} does so or is empty. {@code <wrong>} is mostly empty.
   */
  private static final String GRAMMAR =
      """
      line <command>¦<command>¦<command>¦<command>¦<command>¦<command> && echo yes || echo no¦\
      <command>; <command>¦cat <text> | <filter>¦cat <text> | <filter> | <filter>¦<filter> < <path>¦\
      { <reader>; } > <target>¦{ <reader>; } >> <target>¦<command> 2>/dev/null; echo $?¦x=$(<reader>); echo "[$x]"¦\
      (set -e; <command>; echo after)¦for f in <paths>; do echo "$f"; done¦<shell>¦<shell>
      command <reader>¦<reader>¦<reader>¦<writer>¦<writer>¦<printer>
      reader <filter> <path>¦<filter> <path>¦<filter> <paths>¦<lister>¦<lister>
      text words¦words¦table¦table¦users.csv¦open¦empty¦dir/a.conf
      odd nope¦dir¦dir/¦void¦dir/nope¦nope/x¦words/x¦./words¦dir/sub¦.hidden
      path <text>¦<text>¦<odd>
      paths <path> <path>¦<text> <text>¦<path>¦dir/*¦*.csv¦*.none¦dir/*/*.conf
      target new¦new¦dir¦dir/¦void¦words¦dir/new¦nope/new¦new/¦empty¦dir/sub
      n 1¦2¦3¦0¦10
      count <n>¦<n>¦<n>¦<n>¦<n>¦<n>¦<n>¦x
      word pear¦apple¦web¦port¦3¦zzz¦e
      regex <word>¦<word>¦'^p'¦'e$'¦'^$'¦'[0-9]'¦'p.*r'¦'[[:upper:]]'¦'10\\.0\\.0'¦'a\\|w'¦'p\\{2\\}'
      filter cat <wrong>¦head <wrong> <end?>¦tail <wrong> <end?>¦wc <wrong> <wc?>¦sort <wrong> <sort?> <sort?>¦\
      cut <wrong> <cut>¦grep <wrong> <grep?> <grep?> <regex>¦grep <wrong> <grep?> <regex>¦egrep '<word>|^f+'¦\
      sed <wrong> <sed>¦sed <wrong> <sed>¦awk <awk>
      end -n <count>¦-n<n>¦-<n>¦-c <n>¦-n +2¦-n -1¦-q¦--lines=2
      wc -l¦-w¦-c¦-lw¦--lines
      sort -r¦-n¦-u¦-k2¦-k2n¦-k2,2 -n¦-t, -k2¦-rn¦--reverse
      cut -d, -f1¦-d, -f2-¦-d' ' -f1,3¦-f1¦-c1-3¦-c2¦-d, -f2 -s¦-d,¦-d= -f2¦-f0
      grep -i¦-v¦-c¦-n¦-q¦-o¦-w¦-x¦-l¦-h¦-H¦-E¦-F¦-A1¦-B 1¦-C1¦-m1¦--count
      sed s/<word>/X/¦'s/[a-z]/<&>/g'¦-n <n>p¦2d¦'$d'¦/<word>/d¦-n '/<word>/,$p'¦-e s/a/b/ -e s/e/E/2¦\
      -E 's/([a-z]+) +([0-9]+)/\\2 \\1/'¦2q¦'1i top'¦'$a end'¦'2c other'¦'s/a/b'¦-n 's/p/P/gp'
      awk '{print $1}'¦'{print $NF, NR}'¦-F, '{print $2}'¦'$2 > 2'¦'/<word>/ {print $2}'¦'END {print NR}'¦\
      -v x=3 '$2 == x {print $1 "!"}'
      lister ls <wrong> <ls?> <path?>¦ls <wrong> <ls?> <paths>¦ls <ls?> <ls?>¦\
      ls -l <text> <text> | awk '{print $1, $5, $NF}'¦ls -lt dir | awk 'NR > 1 {print $NF}'¦\
      find <start> <find?> <find?> | sort¦find <start> <find> | sort¦\
      uniq <wrong> <uniq?> <path>¦sort <text> | uniq <uniq?>¦\
      base64 <wrong> <path>¦base64 -d <b64>¦base64 -w <n> <text>¦cat <text> | tr <wrong> <tr>¦\
      cat <text> | xargs <xargs>¦echo <paths> | xargs <wrong> wc -l¦test <test>¦[ <test> ]¦\
      tar -cf - <members> | tar -tf - | sort¦tar cf - <members> | tar tvf - | awk '{print $3, $NF}' | sort¦\
      tar <wrong> -tf <path>
      ls -a¦-A¦-d¦-1¦-p¦-t¦-r¦-tr¦-R¦--all
      start .¦.¦dir¦dir/¦<path>¦dir void
      find -name '*.conf'¦-name <text>¦-iname 'W*'¦-type f¦-type d¦-maxdepth <n>¦-mindepth 1¦\
      -path '*sub*'¦! -name '*.conf'¦-print¦-nope¦-name
      uniq -c¦-d¦-u¦--count
      b64 b64¦b64¦<path>
      tr a-z A-Z¦-d aeiou¦-s ' '¦'\\n' ' '¦-cd 'a-z\\n'¦'[:lower:]' '[:upper:]'¦abc x¦-s p P¦a
      xargs ¦echo¦-n1¦-n 2 echo x¦-I{} echo '<{}>'¦-r echo¦false
      test -e <path>¦-f <path>¦-d <path>¦-s <path>¦! -e <path>¦-z ""¦-n <word>¦<word> = <word>¦\
      <count> -lt <n>¦<n> -eq <count>¦<word> != <word>¦-r <path>
      members <path>¦dir¦./dir¦dir words¦-C dir .¦-C dir sub¦<paths>
      writer rm <wrong> <rm?> <path>¦rm <wrong> <rm?> <paths>¦rm <rm?>¦mkdir <wrong> <mkdir?> <target>¦\
      mkdir <mkdir?> a/b/c¦touch <wrong> <target>¦touch <path> <target>¦cp <wrong> <cp?> <path> <target>¦\
      cp <cp?> <paths> <target>¦cp <path>¦mv <wrong> <mv?> <path> <target>¦mv <mv?> <paths> <target>¦\
      sed -i <sed> <path>¦sed -i.bak s/e/E/ <text>¦echo <word> | tee <wrong> <tee?> <target>¦\
      chmod 644 <text>¦chmod u+r <path>¦\
      tar -czf t.tgz <members>; tar -xzf t.tgz -C <target>; rm -f t.tgz¦cd <path> && ls¦cd <target>; pwd
      rm -f¦-r¦-rf¦-R¦-v¦-rv¦--force
      mkdir -p¦-p¦-v¦-pv¦--parents
      cp -r¦-r¦-a¦-f¦-p¦-v¦-R¦-T¦--recursive
      mv -f¦-v¦-T
      tee -a¦--append
      printer echo <echo?> <value> <value?>¦printf <format> <value> <value?>¦seq <wrong> <seq>¦\
      basename <wrong> <name> <suffix?>¦dirname <name>¦pwd¦true¦false¦sleep <sleep>¦env <env>¦\
      V=1 printenv <variable>¦date <date> | wc -l¦hostname | wc -l¦whoami | wc -l¦id <id> | wc -l¦\
      which <program> | wc -l¦sh <script> <word?>¦sh -c 'echo $0 $#; exit <n>' a b¦timeout 5 <reader>¦\
      f=$(mktemp <mktemp?>) && rm -r $f¦echo <value> | base64
      echo -n¦-e¦-ne¦-E¦-x¦--
      value <word>¦<n>¦'a\\tb'¦'x  y'¦""¦-5¦'l1\\nl2'¦$((2 + 3))
      format '%s\\n'¦'%s-%s\\n'¦'%d\\n'¦'%5s|%-5s|\\n'¦'%03d\\n'¦'plain\\n'¦'100%%\\n'¦'%s'
      seq <count>¦<n> <n>¦1 2 7¦5 -2 1¦¦-2 1
      name <path>¦/a/b.txt¦/a/b/¦/¦b.txt¦a//b
      suffix .txt¦.conf¦b.txt
      sleep 0¦0.01¦x¦
      env V=1 printenv V¦V=1 sh -c 'echo $V'¦V=1 W=2 env | grep '^[VW]=' | sort¦echo hi
      variable V¦UNSET¦V V
      date +%F¦-u¦+%s¦-u +%H:%M¦--nope
      id -u¦-g¦-un¦--nope
      program ls¦cat¦sed grep
      script run.sh¦run.sh¦nope¦empty
      mktemp -d
      shell (set -u; echo $UNSET; echo after)¦(set -u; v=1; echo $v ${UNSET:-d})¦\
      (set -o pipefail; <reader> | cat; echo $?)¦(set -x; echo <word>)¦(set -e; set +e; false; echo on)¦\
      v=<word>; unset v; echo "[$v]"¦export v=<word>; sh -c 'echo $v'¦v=<word>; sh -c 'echo "[$v]"'¦\
      while read a b; do echo "$b/$a"; done < <path>¦eval 'echo $((1 + <n>))'¦(. ./<script>)¦\
      command -v <program> | wc -l¦(exit <n>); echo $?¦(exec echo <word>; echo never)¦\
      for i in 1 2 3; do [ $i = <n> ] && break; echo $i; done¦echo {a,b}{1..2}¦(echo ${UNSET:?}; echo after)¦\
      p=dir/a.conf; echo ${p%.*} ${p##*/} ${#p}¦cd dir; cd sub; cd - >/dev/null; ls
      """;

  private static final Pattern REFERENCE = Pattern.compile("<([a-z0-9]+)(\\?)?>");
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final List<String> LONG = List.of("--nope", "--recurse", "--verbose", "--force");

  /** One program in so many gets an option that was drawn blindly, real or not. */
  private static final int WRONG_ONE_IN = 7;

  private final Map<String, List<String>> rows = new TreeMap<>();
  private final Random random;

  LineGenerator(long seed) {
    random = new Random(seed);
    GRAMMAR
        .lines()
        .map(row -> row.split(" ", 2))
        .forEach(row -> rows.put(row[0], List.of(row[1].split("¦", -1))));
  }

  String next() {
    return draw("line").strip();
  }

  private String draw(String name) {
    if (name.equals("wrong")) {
      return random.nextInt(WRONG_ONE_IN) > 0 ? "" : blindOption();
    }
    List<String> choices = rows.get(name);
    return REFERENCE
        .matcher(choices.get(random.nextInt(choices.size())))
        .replaceAll(found ->
            found.group(2) != null && random.nextInt(3) == 0
                ? ""
                : Matcher.quoteReplacement(draw(found.group(1))));
  }

  private String blindOption() {
    return random.nextInt(5) == 0
        ? LONG.get(random.nextInt(LONG.size()))
        : "-" + LETTERS.charAt(random.nextInt(LETTERS.length()));
  }
}
