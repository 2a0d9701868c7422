package dev.swarmsim.scheduler.allocator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CidrTest {
  @ParameterizedTest
  @CsvSource({
    "10.1.2.3/16, 10.1.0.0/16",
    "FD00:0:0:1:0:0:0:9/64, fd00:0:0:1::/64",
    "::/0, ::/0",
    "::1/128, ::1/128",
    "1:0:2:3:4:5:6:7/128, 1:0:2:3:4:5:6:7/128",
    "1:0:0:2:3:0:0:4/128, 1::2:3:0:0:4/128"
  })
  void subnetIsWrittenAsGoWritesIt(String text, String canonical) {
    assertEquals(canonical, Cidr.parse(text).orElseThrow().toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.1.0.0",
        "10.1.0.0/33",
        "fd00::/129",
        "1::2::3/64",
        "1:2:3/64",
        "1:2:3:4::5:6:7:8/64",
        "fd000::/64",
        ":1::/64"
      })
  void malformedSubnetIsRejected(String text) {
    assertTrue(Cidr.parse(text).isEmpty());
  }

  @Test
  void subnetsOverlapOnlyWithinOneFamily() {
    Cidr wide = Cidr.parse("::/0").orElseThrow();

    assertTrue(Cidr.parse("fd00::/8").orElseThrow().overlaps(wide));
    assertFalse(Cidr.parse("10.0.0.0/8").orElseThrow().overlaps(wide));
  }
}
