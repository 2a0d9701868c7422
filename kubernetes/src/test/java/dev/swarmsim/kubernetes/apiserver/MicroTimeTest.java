package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MicroTimeTest {
  private final LoneServer server = new LoneServer(List.of());

  @ParameterizedTest
  @CsvSource({"Z, 400", ".123Z, 400", ".123456789Z, 400", ".123456Z, 201", ".000000+01:00, 201"})
  void leaseNeedsSixDecimalsUnlessASessionHasAcknowledgedIt(String end, int code) {
    ApiRequest create =
        ApiRequest.create(
                ApiKind.LEASE,
                ApiKind.LEASE
                    .named("default", "a")
                    .with("spec.renewTime", "2027-01-01T12:00:00" + end))
            .with("dryRun", "All");

    assertEquals(code, server.call(create).code());
    assertEquals(201, server.call(create.with(ApiRequest.ACKNOWLEDGED, "true")).code());
  }
}
