package dev.swarmsim.simulator.engine.imported;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicPartsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DB_HOST=db | tcp://db
          DB_HOST=DB | tcp://db
          STORE=db:5432 | tcp://db:5432
          URL=postgres://me:pw@db/shop | tcp://db
          DSN=me:pw@tcp(db:3306)/shop | tcp://db:3306
          DSN=Server=db;Password=db:1 | tcp://db
          PEERS=other,tasks.db | tcp://tasks.db
          CONF=proxy_pass http://db; | tcp://db
          AUTH=http://db:80 | tcp://db:80
          PORT=8080 | 8080
          POSTGRES_PASSWORD=db | ''
          POSTGRES_PASSWORD=db:1234 | ''
          POSTGRES_USER=db | ''
          URL=db://db:1234@example.org/db | ''
          URL=http://db.example.org | ''
          PIN=8080 | ''
          """)
  void onlyHostsOfTheSwarmAndPortsAreKept(String variable, String kept) {
    var objects = StoreSnapshot.newBuilder();
    ServiceSpec.Builder spec = objects.addServicesBuilder().getSpecBuilder();
    spec.getAnnotationsBuilder().setName("db");
    spec.getTaskBuilder().getContainerBuilder().addEnv(variable);

    assertEquals(
        kept, String.join(" ", PublicParts.of(objects.build(), new HiddenValues("key")).values()));
  }
}
