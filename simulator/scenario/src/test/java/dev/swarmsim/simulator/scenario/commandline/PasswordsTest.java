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
          run -p 80:80 -e 'DB_PASSWORD=x y' login        | run -p 80:80 -e DB_PASSWORD=*** login
          run -e URL=db://a:x@db/shop app                | run -e URL=db://a:***@db/shop app
          secret create pin - <<< x                      | secret create pin - <<< ***
          run --entrypoint htpasswd httpd -Bbn ci x      | run --entrypoint htpasswd httpd -Bbn ci ***
          service create --secret=a -e PASSWORD_FILE=/a b | service create --secret=a -e PASSWORD_FILE=/a b
          """)
  void onlyPasswordsAreHidden(String line, String shown) {
    assertEquals(shown, Passwords.hide(line));
  }
}
