package io.drover.hyperv.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.model.report.DiskAccess;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskCodesTest {
    @ParameterizedTest
    @CsvSource({
        "'', (0x80070020), IN_USE",
        "'', (0x80070035), MISSING",
        "'', (0x80070040), MISSING",
        "'', (0x80070043), MISSING",
        "'', (0x80004005) (0x80070079), HUNG",
        "'', (0x80070005), DENIED",
        "'', (0x80070570), UNKNOWN",
        "32779, '', MISSING",
        "32769, '', DENIED",
        "0, '', UNKNOWN"
    })
    void onlyASharingViolationLetsAFailedJobReachTheDisk(String id, String text, DiskAccess expected) {
        assertThat(DiskCodes.of(List.of(new HostError(id, text)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, READ", "32768, UNKNOWN", "32769, DENIED", "32772, HUNG", "32779, MISSING"})
    void onlySuccessLetsACallReachTheDisk(long value, DiskAccess expected) {
        assertThat(DiskCodes.ofReturn(value)).isEqualTo(expected);
    }
}
