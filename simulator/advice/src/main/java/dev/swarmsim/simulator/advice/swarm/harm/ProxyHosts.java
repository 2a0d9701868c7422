package dev.swarmsim.simulator.advice.swarm.harm;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the labels for a reverse proxy in which a host name is empty or lacks a part, as in {@code
 * Host(`app.`)} after an unset variable. Traefik rejects a rule with an empty host, and Caddy a
 * site without an address.
 */
final class ProxyHosts {
  private static final Pattern RULE =
      Pattern.compile("(?i)traefik\\.(http|tcp)\\.routers\\..*\\.rule");
  private static final Pattern MATCHER = Pattern.compile("(?i)(?<!!)\\bHost(?:SNI)?\\(([^)]*)\\)");

  /** The rule of Traefik 1, such as {@code Host:a.org,b.org;Path:/x}. */
  private static final Pattern FRONTEND = Pattern.compile("(?i)traefik\\.(.+\\.)?frontend\\.rule");

  private static final Pattern FRONTEND_MATCHER = Pattern.compile("\\bHost:([^;]*)");
  private static final Pattern SITE = Pattern.compile("caddy(_\\d+)?");

  /** Matches "", ".a.org", "a..org" and "app.". A name such as "a.org." is complete. */
  private static final Pattern INCOMPLETE = Pattern.compile("|\\..*|.*\\.\\..*|[^.]+\\.");

  private ProxyHosts() {}

  /** Returns the keys of such labels. A value that the import has hidden counts as complete. */
  static SortedSet<String> incomplete(ServiceView server) {
    var keys = new TreeSet<String>();
    if (!LabelProxy.isDisabled(server)) {
      addRules(keys, server, RULE, MATCHER);
      addRules(keys, server, FRONTEND, FRONTEND_MATCHER);
    }
    for (var site : server.labels(SITE).entrySet()) {
      // Without a route, a label without a value holds Caddy's global options.
      boolean routes =
          !server.labels(Pattern.compile(site.getKey() + "\\..*reverse_proxy")).isEmpty();
      if (routes && hasIncompleteAddress(site.getValue())) {
        keys.add(site.getKey());
      }
    }
    return keys;
  }

  private static void addRules(
      SortedSet<String> keys, ServiceView server, Pattern key, Pattern matcher) {
    for (var rule : server.labels(key).entrySet()) {
      if (matcher.matcher(rule.getValue()).results().anyMatch(ProxyHosts::hasIncompleteHost)) {
        keys.add(rule.getKey());
      }
    }
  }

  private static boolean hasIncompleteHost(MatchResult matcher) {
    String hosts = matcher.group(1).replaceAll("[`\"\\s]", "");
    return Stream.of(hosts.split(",", -1)).anyMatch(INCOMPLETE.asMatchPredicate());
  }

  /** Checks a Caddy site. An address with only a scheme or a port is valid, for all hosts. */
  private static boolean hasIncompleteAddress(String addresses) {
    return addresses.isBlank()
        || Stream.of(addresses.split("[,\\s]+", -1))
            .map(address -> address.replaceAll("^\\w+://|[:/].*", ""))
            .anyMatch(host -> !host.isEmpty() && INCOMPLETE.matcher(host).matches());
  }
}
