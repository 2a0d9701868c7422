import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Script that removes a tenant from Kubernetes: its deployment, its secret and last its record. */
final class Offboard {
  private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/acme";
  private static final String SECRET = "/api/v1/namespaces/default/secrets/acme";
  private static final String RECORD = "/api/v1/namespaces/default/configmaps/acme";
  private static final long RETRY_MILLIS = 250;
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static void main(String[] args) throws IOException, InterruptedException {
    if (List.of(args).contains("fixed")) {
      for (String path : List.of(DEPLOYMENT, SECRET, RECORD)) {
        deleteWithRetry(path);
      }
    } else if (send("GET", RECORD)) {
      try {
        send("DELETE", DEPLOYMENT);
        send("DELETE", SECRET);
      } finally {
        // Bug: the record is also deleted after an error, so the next run has nothing to do.
        send("DELETE", RECORD);
      }
    }
  }

  private static void deleteWithRetry(String path) throws InterruptedException {
    while (true) {
      try {
        send("DELETE", path);
        return;
      } catch (IOException e) {
        System.err.println("retrying after: " + e);
        Thread.sleep(RETRY_MILLIS);
      }
    }
  }

  /** Sends one request, and returns whether the object existed. */
  private static boolean send(String method, String path) throws IOException, InterruptedException {
    // The simulator's port also accepts plain HTTP.
    var uri = URI.create(setting("server").replace("https:", "http:") + path);
    var request =
        HttpRequest.newBuilder(uri)
            .header("Authorization", "Bearer " + setting("token"))
            .timeout(Duration.ofSeconds(10))
            .method(method, BodyPublishers.noBody())
            .build();
    var response = CLIENT.send(request, BodyHandlers.ofString());
    int status = response.statusCode();
    System.out.println(method + " " + path + " " + status);
    if (status >= 300 && status != 404) {
      throw new IOException(response.body());
    }
    return status != 404;
  }

  private static String setting(String key) throws IOException {
    String kubeconfig = Files.readString(Path.of(System.getenv("KUBECONFIG")));
    return Pattern.compile(key + ": (\\S+)")
        .matcher(kubeconfig)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}
