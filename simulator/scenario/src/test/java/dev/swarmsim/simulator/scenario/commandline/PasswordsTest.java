package dev.swarmsim.simulator.scenario.commandline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          login -u a -p 'x y' hub.example                | login -u a -p *** hub.example
          docker A=1 login -px --password=y              | docker A=1 login -p*** --password=***
          login --password-stdin -u a <<< x              | login --password-stdin -u a <<< ***
          export ETCDCTL_KEY=$P/server.key API_KEY=/x/y | export ETCDCTL_KEY=$P/server.key API_KEY=***
          run -p 80:80 -e 'DB_PASSWORD=x y' login        | run -p 80:80 -e DB_PASSWORD=*** login
          run -e URL=db://a:x@db/shop app                | run -e URL=db://a:***@db/shop app
          create secret generic a --from-literal=b=x     | create secret generic a --from-literal=b=***
          create secret generic a --from-literal 'b=x y' | create secret generic a --from-literal b=***
          create configmap a --from-literal=b=c          | create configmap a --from-literal=b=c
          patch secret/a -p '{"data": {"b": "eA=="}}'    | patch secret/a -p ***
          patch secrets a --patch='{"data": {"b": "x"}}' | patch secrets a --patch=***
          patch deployment a -p '{}'                     | patch deployment a -p '{}'
          apply -f - <<< '{kind: Secret, data: {b: x}}'  | apply -f - <<< ***
          secret create pin - <<< x                      | secret create pin - <<< ***
          run --entrypoint htpasswd httpd -Bbn ci x      | run --entrypoint htpasswd httpd -Bbn ci ***
          service create --secret=a -e PASSWORD_FILE=/a b | service create --secret=a -e PASSWORD_FILE=/a b
          """)
  void onlyPasswordsAreHidden(String line, String shown) {
    assertEquals(shown, Passwords.hide(line));
  }
}
