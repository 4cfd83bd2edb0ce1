package io.drover.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateTextTest {

    @ParameterizedTest
    @CsvSource({
        "10Gbit, 1250000000, 10 Gbit/s",
        "2.5 gbit/s, 312500000, 2.5 Gbit/s",
        "100Mbps, 12500000, 100 Mbit/s",
        "100MiB, 104857600, 839 Mbit/s",
        "1 GiB/s, 1073741824, 8.59 Gbit/s"
    })
    void ratesAreReadInBitsOrBytes(String text, long bytes, String shown) {
        assertThat(RateText.parse(text)).isEqualTo(bytes);
        assertThat(RateText.format(bytes)).isEqualTo(shown);
    }

    @Test
    void aBareNumberIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RateText.parse("10"))
                .withMessageContaining("no unit");
    }
}
