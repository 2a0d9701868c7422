import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Script that doubles two Swarm services for a sale, and sets their label {@code load} to peak. */
final class ScaleOut {
  private static final String ENGINE = System.getenv("DOCKER_HOST").replace("tcp:", "http:");
  private static final String NORMAL = "\"load\":\"normal\"";
  private static final String PEAK = "\"load\":\"peak\"";
  private static final String REPLICAS = "\"Replicas\":";
  private static final long RETRY_MILLIS = 250;
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] args) throws InterruptedException {
    for (String name : List.of("web", "proxy")) {
      scale("/v1.44/services/" + name, List.of(args).contains("fixed"));
    }
  }

  private static void scale(String path, boolean fixed) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        String service = send("GET", path, "");
        String spec = specOf(service);
        // Bug: a retry skips this test, although the failed attempt may have been stored.
        if ((attempt == 1 || fixed) && spec.contains(PEAK)) {
          return;
        }
        long replicas = numberAfter(REPLICAS, spec);
        String doubled =
            spec.replace(REPLICAS + replicas, REPLICAS + 2 * replicas).replace(NORMAL, PEAK);
        send("POST", path + "/update?version=" + numberAfter("\"Index\":", service), doubled);
        System.out.println("scaled " + path + " to " + 2 * replicas);
        return;
      } catch (IOException e) {
        System.err.println("retrying after: " + e);
        Thread.sleep(RETRY_MILLIS);
      }
    }
  }

  /** Returns the JSON of a service's specification, whose strings must contain no braces. */
  private static String specOf(String service) {
    int start = service.indexOf('{', service.indexOf("\"Spec\":"));
    int end = start + 1;
    for (int depth = 1; depth > 0; end++) {
      if (service.charAt(end) == '{') {
        depth++;
      } else if (service.charAt(end) == '}') {
        depth--;
      }
    }
    return service.substring(start, end);
  }

  private static long numberAfter(String key, String json) {
    var match = Pattern.compile(key + "(\\d+)").matcher(json).results().findFirst().orElseThrow();
    return Long.parseLong(match.group(1));
  }

  private static String send(String method, String path, String body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(ENGINE + path))
            .header("Content-Type", "application/json")
            .timeout(Duration.ofSeconds(10))
            .method(method, BodyPublishers.ofString(body))
            .build();
    var response = CLIENT.send(request, BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(response.body());
    }
    return response.body();
  }
}
