package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host that a variable, a command or a configuration file names.
 *
 * @param host in lower case
 * @param port 0 if the text has none
 */
public record HostReference(String host, int port) {
  private static final Pattern ADDRESS = Pattern.compile("(\\w[\\w.-]*+)(?::(\\d{1,5})(?!\\w))?");

  /** Comments, the user and password of a URL, and the value after a word such as "password". */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "(?m)^\\h*+#.*|(?<=://)[^\\s,\"']{1,256}@"
              + "|(?:passw(?:or)?d|(?<!(?:proxy|cgi|wsgi|grpc)_)pass|pwd|secret|token|key|auth|no_proxy)[\"']?(?:=|:\\h|\\h(?=[^-]))[\\h=]*+(?!\\w+://)[^\\s;&]++");

  /** What precedes a host without a port: the start of a URL, or a word such as "host". */
  private static final Pattern INTRODUCTION =
      Pattern.compile(
          "(?:://|(?:host(?:name)?|addr(?:ess)?|server|ur[il]|endpoint|upstream|backend|peer|broker|seed|\\s-h)s?[\"']?[\\h=:]+[\\[\"']*)\\z");

  private static final int INTRODUCTION_LENGTH = 24;

  /** Returns the hosts in a text. A variable is given with its name, as in {@code DB_HOST=db}. */
  public static List<HostReference> in(String value) {
    String text = SKIPPED.matcher(value.replace('\0', ' ').toLowerCase(Locale.ROOT)).replaceAll("");
    var found = new LinkedHashSet<HostReference>();
    Matcher introduction = INTRODUCTION.matcher(text);
    Matcher address = ADDRESS.matcher(text);
    int listEnd = -1;
    while (address.find()) {
      int start = address.start();
      boolean hasPort = address.group(2) != null;
      boolean listed = start == listEnd + 1 && text.startsWith(",", listEnd);
      boolean isSchemeOrUser =
          text.startsWith("@", address.end())
              || (!hasPort
                  && text.startsWith(":", address.end())
                  && !text.startsWith(":$", address.end()));
      if (!isSchemeOrUser
          && (hasPort
              || listed
              || introduction.region(Math.max(0, start - INTRODUCTION_LENGTH), start).find())) {
        found.add(
            new HostReference(address.group(1), hasPort ? Integer.parseInt(address.group(2)) : 0));
        listEnd = address.end();
      }
    }
    return List.copyOf(found);
  }

  /** Returns the names by which other services can reach a service, in lower case. */
  public static SortedSet<String> namesOf(ServiceSpec spec) {
    var names = new TreeSet<String>();
    names.add(spec.getAnnotations().getName().toLowerCase(Locale.ROOT));
    for (NetworkAttachmentConfig network : spec.getTask().getNetworksList()) {
      network.getAliasesList().forEach(alias -> names.add(alias.toLowerCase(Locale.ROOT)));
    }
    return names;
  }

  /** Returns the name or alias of the service that it stands for. */
  public String service() {
    return host.replaceFirst("^tasks\\.", "");
  }

  /** Returns a text in which {@link #in} finds it. */
  String url() {
    return "tcp://" + host + (port == 0 ? "" : ":" + port);
  }
}
