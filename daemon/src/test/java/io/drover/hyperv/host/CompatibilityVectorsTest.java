package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ProcessorVector;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompatibilityVectorsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 5, 5, true", "0, 5, 4, false", "1, 7, 3, true", "1, 2, 3, false", "2, 3, 7, true", "2, 8, 7, false",
        "3, 8, 7, true", "3, 1, 7, false", "4, 5, 4, true", "4, 4, 4, false", "5, 4, 4, true", "6, 3, 4, true",
        "6, -1, 4, false", "7, 4, 4, true", "8, 6, 3, true", "8, 6, 0, false", "9, 3, 6, true", "9, 0, 6, false",
        "10, 1, 1, false"
    })
    void vectorsAreComparedWithTheVmOnTheLeft(int operation, long vm, long host, boolean fits) {
        Optional<ProcessorVector> misfit = ProcessorVector.misfit(
                List.of(new ProcessorVector(1, operation, vm)), List.of(new ProcessorVector(1, operation, host)));
        assertThat(misfit.isEmpty()).isEqualTo(fits);
        assertThat(ProcessorVector.misfit(
                        List.of(new ProcessorVector(2, operation, vm)), List.of(new ProcessorVector(1, 0, host))))
                .isPresent();
    }

    @Test
    void vectorsGoToAnotherHostAndBackAsText() {
        List<ProcessorVector> vectors =
                List.of(new ProcessorVector(1, 0, 0x756E6547L), new ProcessorVector(65535, 2, -1));
        String text = CompatibilityVectors.text(vectors);
        assertThat(text).isEqualTo("hyperv-vectors:1/0/756e6547,65535/2/ffffffffffffffff");
        assertThat(CompatibilityVectors.parse(text)).isEqualTo(vectors);
        assertThat(CompatibilityVectors.text(List.of())).isEmpty();
        assertThat(CompatibilityVectors.text(Collections.nCopies(65, new ProcessorVector(1, 0, 1))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hyperv-vectors:", "hyperv-vectors:1/2", "vectors:1/2/3", "hyperv-vectors:1/2/3,,"})
    void whatIsNoVectorsIsRefused(String text) {
        assertThatExceptionOfType(HypervisorException.class).isThrownBy(() -> CompatibilityVectors.parse(text));
    }
}
