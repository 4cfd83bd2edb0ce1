package io.drover.hyperv.wsman;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One character in one name spoils no listing. */
class XmlCharactersTest {
    private static String listing(String name) {
        return "<rows><row>" + name + "</row><row>B\u00FCro &#xE4;&#10;&amp;#11; \uD83D\uDE00</row></rows>";
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u000B", "\0", "\u001F", "\uFFFF", "&#11;", "&#xB;", "&#x0;", "&#xD800;", "&#x110000;"})
    void aForbiddenCharacterGetsASubstituteAndAllElseStays(String forbidden) {
        String document = listing("a" + forbidden + "b");

        assertThat(List.of(
                        XmlReader.read("a listing", document, WsmanLimits.USUAL),
                        XmlReader.read("a listing", document.getBytes(StandardCharsets.UTF_8), WsmanLimits.USUAL),
                        XmlReader.read("a listing", document.getBytes(StandardCharsets.UTF_16), WsmanLimits.USUAL)))
                .allSatisfy(rows -> assertThat(rows.children())
                        .extracting(row -> row.text())
                        .containsExactly("a\uFFFDb", "B\u00FCro \u00E4\n&#11; \uD83D\uDE00"));
    }

    @Test
    void halfASurrogatePairGetsASubstitute() {
        assertThat(XmlCharacters.replaceForbidden("a\uD83Db\uD83D\uDE00")).isEqualTo("a\uFFFDb\uD83D\uDE00");
    }
}
