package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.files.ShareException;
import io.drover.model.report.DiskAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutineDiskChecksTest {
    private static final String DISK = "\\\\fs\\vms\\web.vhdx";

    private final List<String> opened = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private DiskAccess hostAnswer = DiskAccess.MISSING;

    private DiskAccess open(String path) {
        opened.add(path);
        return hostAnswer;
    }

    @Test
    void aMissingDelegationIsFoundWithoutOpeningTheDisk() {
        RoutineDiskChecks checks = new RoutineDiskChecks(path -> {}, this::open, nanos::get);
        assertThat(checks.reach(DISK)).isEqualTo(DiskAccess.IN_USE);

        hostAnswer = DiskAccess.DENIED;
        assertThat(checks.reach(DISK)).isEqualTo(DiskAccess.IN_USE);
        nanos.set(Duration.ofMinutes(1).toNanos());
        assertThat(checks.reach(DISK)).isEqualTo(DiskAccess.DENIED);
        assertThat(opened).hasSize(2).doesNotContain(DISK);
    }

    @ParameterizedTest
    @CsvSource({"UNREACHABLE, MISSING", "SLOW, HUNG", "DENIED, DENIED", "UNKNOWN, UNKNOWN"})
    void aFailedCheckOpensNothingEither(ShareException.Kind error, DiskAccess expected) {
        RoutineDiskChecks.AttributeReader failing = path -> {
            throw new ShareException(error, path, "");
        };

        assertThat(new RoutineDiskChecks(failing, this::open, nanos::get).reach(DISK))
                .isEqualTo(expected);
        assertThat(opened).isEmpty();
    }
}
