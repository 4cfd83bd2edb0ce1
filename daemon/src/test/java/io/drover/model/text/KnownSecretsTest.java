package io.drover.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '>', quoteCharacter = '`', textBlock = """
            -ProxyPassword|winter               > -ProxyPassword (secret)
            -P|two words|status                 > -P (secret) status
            --api-key=a&b;c                     > --api-key=(secret)
            /password:winter                    > /password:(secret)
            admin|Winter-4711                   > admin (secret)
            -c|TOKEN=abc; get --pass 'x y' abcd > -c TOKEN=(secret); get --pass '(secret)' abcd
            http://anna:winter@proxy.example    > http://anna:(secret)@proxy.example
            -H|Authorization: Bearer abc        > -H Authorization: Bearer (secret)
            --key-file|/etc/key|hv01.example    > --key-file /etc/key hv01.example
            -ExecutionPolicy|Bypass|-File       > -ExecutionPolicy Bypass -File
            -c|echo RAID5 passed today          > -c echo RAID5 passed today
            """)
    void aProgramThatRepeatsItsArgumentsShowsAllButTheSecrets(String arguments, String shown) {
        List<String> command = List.of(("program|" + arguments).split("\\|", -1));

        assertThat(new KnownSecrets(KnownSecrets.inCommand(command)).hideIn(arguments.replace('|', ' ')))
                .isEqualTo(shown);
    }
}
