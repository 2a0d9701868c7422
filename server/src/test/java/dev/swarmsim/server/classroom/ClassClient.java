package dev.swarmsim.server.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.text.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A student's or the teacher's browser, without the page: a base URL and a cookie. */
record ClassClient(URI base, String cookie) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  static ClassClient at(String url) {
    return new ClassClient(URI.create(url), "other=1");
  }

  HttpResponse<String> tryJoin(String code, String name) {
    return post("join", Json.compact(Map.of("code", code, "name", name)));
  }

  /** Joins, and returns a client for the seat. */
  ClassClient join(String code, String name) {
    HttpResponse<String> joined = tryJoin(code, name);
    assertEquals(200, joined.statusCode(), joined.body());
    String given = joined.headers().firstValue("Set-Cookie").orElseThrow();
    return new ClassClient(
        base.resolve("seat/" + json(joined).get("seat") + "/"),
        cookie + "; " + given.substring(0, given.indexOf(';')));
  }

  HttpResponse<String> get(String path) {
    return send(request(path)).join();
  }

  HttpResponse<String> post(String path, String body) {
    return postLater(path, body).join();
  }

  CompletableFuture<HttpResponse<String>> postLater(String path, String body) {
    return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve(path))
        .header("Cookie", cookie)
        .timeout(Duration.ofMinutes(2));
  }

  static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  static Map<?, ?> json(HttpResponse<String> response) {
    return (Map<?, ?>) Json.parse(response.body());
  }
}
