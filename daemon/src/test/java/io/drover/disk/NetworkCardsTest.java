package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NetworkCardsTest {
    private static List<byte[]> found(String... addresses) {
        return Stream.of(addresses).map(HexFormat.of()::parseHex).toList();
    }

    @Test
    void cardsCountAndNotWhatSoftwareMadeUp() {
        assertThat(NetworkCards.choose(found("", "3cecef0012ab", "0242ac110002", "000000000000", "3cecef0012ab")))
                .containsExactly("3cecef0012ab");
    }

    @Test
    void virtualMachineIsKnownByTheAddressesThatItHas() {
        assertThat(NetworkCards.choose(found("", "525400a1b2c3"))).containsExactly("525400a1b2c3");
    }
}
