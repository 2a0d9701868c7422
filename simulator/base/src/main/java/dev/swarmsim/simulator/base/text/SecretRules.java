package dev.swarmsim.simulator.base.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of names and shapes that mark a value as a secret, or as safe to show. Logs, saved
 * sessions, recordings, imports and advice read it; each knows only the syntax of its input, and
 * what to put in the place of a value.
 */
public final class SecretRules {
  // ---- Names whose values are hidden

  /** Regular expression for the end of a name that suggests a password. */
  public static final String NAME_ENDING =
      "(?i:pass(?:word|wd|phrase)?|_pwd|(?<!-)secret|token|_key)";

  /**
   * Found in the name of a variable, key or option. Charts put the hash of a secret into an
   * annotation, against which a password could be guessed.
   */
  public static final Pattern PASSWORD_NAME =
      Pattern.compile(NAME_ENDING + "$|(?i:_pw|^authorization)$|^checksum/.*(sec|cred)");

  /** The path of a field of Kubernetes whose value no error may quote. */
  public static final Pattern PRIVATE_FIELD =
      Pattern.compile(
          "(?i).*(env|args|command|(?<!meta)data|annotations|header|path|patch|url|options|parameters|attributes|expression\\b|repository|description|credential).*");

  // ---- Words of commands

  /** The word before the password of {@code login}. */
  public static final Pattern LOGIN_FLAG = Pattern.compile("-p|--password|<<<");

  /** The flags of {@code htpasswd} after which a user and a password follow. */
  public static final Pattern HTPASSWD_FLAGS = Pattern.compile("-[Bn]*+b[Bn]*+");

  /** An argument of kubectl that names secrets. */
  public static final Pattern SECRET_RESOURCE = Pattern.compile("(?i)secrets?(/.*)?");

  /** A command whose standard input is a secret. */
  public static final Pattern READS_SECRET = Pattern.compile("secret +create|docker +login");

  /** A word that is piped into a command that reads a secret. */
  public static final Pattern PIPED_SECRET =
      Pattern.compile(
          "(?:echo|printf) +(?:(?:-n|['\"]?%s\\S*) +)?+(['\"]?)([^|;\n]+?)\\1 *\\|[^|;\n]*(?:"
              + READS_SECRET
              + ")");

  /** A word that shows that a kubectl command may have a private value. */
  public static final Pattern PRIVATE_KUBECTL_WORD =
      Pattern.compile("patch|annotate|--|<<<|--(env|from-literal)(=.*)?", Pattern.DOTALL);

  /** A word that shows that a docker command may have a private value. */
  public static final Pattern PRIVATE_DOCKER_WORD =
      Pattern.compile(
          "-[a-z]*[el].*|--(env(-add)?|args|entrypoint|health-cmd|[a-z-]*label(-add)?|[a-z-]*opt|mount(-add)?|token)(=.*)?|.*-opt=.*|<<<",
          Pattern.DOTALL);

  // ---- Secrets in text

  /** The path of a key, as in {@code ETCDCTL_KEY}, is no secret. */
  private static final String KEY_FILE = "(?:\\$\\w++)?/[\\w/-]++\\.key;?$";

  /** The rest of a word after the name of a variable, label or option that suggests a password. */
  public static final Pattern NAMED_PASSWORD =
      Pattern.compile("(?s)" + NAME_ENDING + "=(?!['\"]?$|" + KEY_FILE + ")(.+)");

  /** The password in a URL, after the group. */
  public static final Pattern URL_PASSWORD = Pattern.compile("(://[^\\s/:@]*+:)[^\\s/@'\"]++@");

  private static final String QUOTED =
      "\"((?:[^\"\\\\]|\\\\.)*+)\"(?!\\w)|'((?:[^']|'\\\\''|'')*+)'(?!\\w)";

  /** A password in a script, a configuration file or a URL. It is the group that matches. */
  public static final Pattern PASSWORD_IN_TEXT =
      Pattern.compile(
          String.join(
              "|",
              "://[^\\s/:@]*+:([^\\s/\"]+)@",
              "(-----BEGIN [A-Z ]*PRIVATE KEY-----(?s:.*?)(?:-----END [A-Z ]*-----|\\z))",
              "(?m:^)[ \\t#]*+[\\w.-]*"
                  + NAME_ENDING
                  + "[ \\t]*+(?:=|: )[ \\t]*+(?:(?:"
                  + QUOTED
                  + ")(?m:[,; ]*$)|(.+))",
              "'[\\w.-]*" + NAME_ENDING + "=((?:[^']|'\\\\'')++)'",
              "(?:"
                  + NAME_ENDING
                  + "(?:=|\": *+(?=\"))|(?<!\\S)--[\\w-]*"
                  + NAME_ENDING
                  + " ++(?!-)|htpasswd -[Bn]*b[Bn]* \\S+ )(?:"
                  + QUOTED
                  + "|(\\S*[^\\s;'\"]))"));

  /** Logins in a command or a label, whatever they look like. The group is the password. */
  public static final List<Pattern> LOGINS =
      Stream.of(
              "\\bBearer +",
              "(?i:Authorization): *Basic +",
              "\\b(?:mysql|mariadb)[\\w-]* (?:[^;|&\n]*? )?-p['\"]?(?!\\d+:\\d)",
              "\\bcurl (?:[^;|&\n]*? )?(?:-u ?|--user[ =])['\"]?[^\\s:]*:",
              "\\bredis-cli (?:[^;|&\n]*? )?-a ['\"]?",
              ":\\$+(?:apr1|2[aby]|[156])\\$+")
          // The password itself, or the default of a variable in its place.
          .flatMap(start ->
              Stream.of(
                  start + "(?!hidden[-:]|[$%{<`])([^\\s'\"\\\\;|&,)]+)",
                  start + "\\$\\{\\w+:?-(?!hidden[-:])([^\\s${}]+)"))
          .map(Pattern::compile)
          .toList();

  /** Found in the manifest of a Kubernetes secret. */
  public static final Pattern SECRET_MANIFEST = Pattern.compile("kind\\W{1,8}Secret\\b");

  /** Found in a text that is hidden as a whole if it does not parse. */
  public static final Pattern SUSPECT =
      Pattern.compile("(?i)secret|login|://\\S*@|PRIVATE KEY|" + NAME_ENDING);

  // ---- Names whose values stay

  /** A variable that holds a place, such as a host or a file. */
  public static final Pattern PLACE_VARIABLE =
      Pattern.compile(
          "(?i)(.*[_.])?(HOSTS?|(HOST|USER)?NAME|SERVERS?|ADDR(ESS)?|PORT|SERVICE|NAMESPACE|USER|DB"
              + "|DATABASE|FILE|DIR|PATH|IMAGE|TAG|VERSION)");

  /**
   * The beginning of a label or an annotation that clients or controllers act on. For recordings.
   */
  public static final Pattern PUBLIC_LABEL =
      Pattern.compile(
          "com\\.docker\\.|(dev\\.)?swarmsim\\.|([a-z]+\\.)?(beta\\.)?(kubernetes\\.io|helm\\.sh)/");

  /**
   * An annotation that controllers, kubectl or helm act on, and that holds no free text. For
   * imports.
   */
  public static final Pattern PUBLIC_ANNOTATION =
      Pattern.compile(
          "deployment\\.kubernetes\\.io/(revision(-history)?|(desired|max)-replicas)"
              + "|deprecated\\.daemonset\\.template\\.generation"
              + "|pv\\.kubernetes\\.io/(bind-completed|bound-by-controller|provisioned-by|migrated-to)"
              + "|volume\\.(beta\\.)?kubernetes\\.io/(storage-provisioner|storage-class|selected-node)"
              + "|(storage|ingress)class\\.(beta\\.)?kubernetes\\.io/is-default-class"
              + "|batch\\.kubernetes\\.io/job-(completion-index|index-(ignored-)?failure-count)"
              + "|controller\\.kubernetes\\.io/pod-deletion-cost"
              + "|kubectl\\.kubernetes\\.io/(default-container|restartedAt)"
              + "|service\\.kubernetes\\.io/topology-mode"
              + "|cluster-autoscaler\\.kubernetes\\.io/(safe-to-evict|scale-down-disabled)"
              + "|karpenter\\.sh/do-not-disrupt|meta\\.helm\\.sh/release-name(space)?"
              + "|swarmsim\\.dev/((exits|health)(\\..+)?|(cpu|memory)-load|attach-time|pod-security)");

  // ---- Values that stay

  /** A swarm's join token or unlock key, which the simulation has made itself. */
  public static final Pattern SWARM_TOKEN = Pattern.compile("SWM(TKN|KEY)-1-[\\w+/=-]+\\s*");

  /** A switch, a variable or the start of a block of YAML, in the place of a password. */
  public static final Pattern NO_PASSWORD =
      Pattern.compile(
          "(?i)true|false|yes|no|null|~|[|>][-+]?|\\$+\\{\\w+}|\\$\\(\\w+\\) *"
              + "|\\$+(?-i:[A-Z]+_[A-Z_]*)"
              + NAME_ENDING);

  /** A word that has only names, numbers and placeholders between punctuation. */
  public static final Pattern PLAIN_WORD =
      Pattern.compile(
          "(?:\\P{Alnum}|(?:[a-z]{0,15}+(?:[A-Z][a-z]{2,15}+)*+|[A-Z]{1,15}|[a-z]{1,6}\\d{1,2}"
              + "|\\d{1,9}[a-zA-Z]{0,2}|h?\\d+x+|\\p{Alnum}{1,4})(?<=\\p{Alnum})(?!\\p{Alnum}))*+");

  /** A value that is too common to be searched for, such as {@code true} or a path. */
  public static final Pattern COMMON_VALUE =
      Pattern.compile("(?s).{0,7}|[A-Za-z][a-z]{0,10}|(/[a-z.]{1,11})++/?");

  /** A value that may also be the name of a service, an image, a path or a number. */
  public static final Pattern NAME_LIKE =
      Pattern.compile("(?s).{0,5}|\\d{1,9}|[A-Z]?[a-z/]++(?:[-_./][a-z]++)*+/?");

  /** An address without a token, or a value that has a placeholder already. */
  public static final Pattern PUBLIC_VALUE =
      Pattern.compile(
          "(?s)(\\w+://[\\w.-]+(:\\d{1,5})?|[\\w.-]+:\\d{1,5})(/[a-z]{0,15})*+|.*hidden[-:]\\d.*");

  /** An argument that stays readable for every program in a container's command. */
  public static final Pattern PLAIN_ARGUMENT =
      Pattern.compile(
          "-([a-zA-Z]|[efkLOqrsSuvxz]{2,4})?-?|--(fail|no-verbose|quiet|silent|spider|(timeout|tries)=\\d\\d?)"
              + "|[12]?>(>|&[12])?|]|/dev/null|infinity|localhost|127\\.0\\.0\\.1");

  /** A number, with the word before it that makes it a time, an exit code or a port. */
  public static final Pattern PLAIN_NUMBER =
      Pattern.compile(
          "((.*/)?sleep|exit|-[mTw]|localhost|127\\.0\\.0\\.1) \\d{1,9}(\\.\\d{1,3})?[smhd]?");

  /** A message of Kubernetes that consists of names and numbers. */
  public static final Pattern PUBLIC_MESSAGE =
      Pattern.compile(
          "(secret|configmap) \"[\\w.-]+\" not found|couldn't find key [\\w.-]+ in"
              + " (Secret|ConfigMap) [\\w./-]+|back-off \\w+ restarting failed container=[\\w-]+"
              + " pod=[\\w.()-]+|containers with \\w+ status: \\[[\\w -]+]|ReplicaSet \"[\\w.-]+\""
              + " (has successfully progressed|is progressing|has timed out"
              + " progressing)\\.|Deployment (has|does not have) minimum availability\\.|[Kk]ubelet"
              + " (has|is|stopped) [A-Za-z .]+|Job has reached the specified backoff limit");

  /** A task's error that cannot quote a command, a variable or mount options. */
  public static final Pattern PUBLIC_TASK_ERROR =
      Pattern.compile(
          "|task: non-zero exit \\(-?\\d+\\)(: dockerexec: unhealthy container)?|No such"
              + " (image|container): \\S+|no suitable node.*|assigned node no longer meets"
              + " constraints|invalid mount config for type \"bind\": bind source path does not"
              + " exist.*|starting container failed: unable to get \\w+ from \\w+ store: \\w+ \\w+"
              + " not found");

  private SecretRules() {}
}
