package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From libpq's two forms to JDBC. Nothing is connected to. */
class PostgresDsnTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            postgres://u:pw@h:45432/d?sslmode=disable   | h:45432/d    | {password=pw, sslmode=disable, user=u}
            postgresql://u@h                            | h:5432/u     | {user=u}
            postgres://u:p%2F+w@:x@[::1]:1/a%20b        | [::1]:1/a+b  | {password=p/+w@:x, user=u}
            postgres:///d?host=h&user=u&search_path=s   | h:5432/d     | {currentSchema=s, user=u}
            host=h port = 1 user=u dbname=d pool_size=3 | h:1/d        | {user=u}
            host=::1 user=u password='p \\'w\\\\'       | [::1]:5432/u | {password=p 'w\\, user=u}
            """)
    void isTranslated(String dsn, String url, String properties) throws IOException {
        PostgresDsn parsed = new PostgresDsn(dsn);
        assertThat(parsed.url()).isEqualTo("jdbc:postgresql://" + url);
        assertThat(new TreeMap<>(parsed.properties())).hasToString(properties);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            postgres://u:pw@/d?host=/run/postgresql | not a Unix socket
            user=u password=pw                      | one TCP host
            postgres://u:pw@h1,h2/d                 | one TCP host
            postgres://u:pw/x@h/d                   | one TCP host
            host=h password=pw                      | must name a user
            postgres://u:%pw@h/d                    | neither
            host=h user=u password='pw              | neither
            mysql://u:pw@h/d                        | neither
            """)
    void isRefusedWithoutItsPassword(String dsn, String cause) {
        assertThatIOException().isThrownBy(() -> new PostgresDsn(dsn)).withMessageContaining(cause)
                .withMessageNotContaining("pw").withNoCause();
    }
}
