package io.drover.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.FailoverPolicy.Mode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SafeModeCodecTest {
    private static final String OLDER_REASON = "safe mode: the records are older than what hv1 remembers";
    private static final FailoverPolicy SAFE = FailoverPolicy.DEFAULTS.inSafeMode("records are lost");
    private static final FailoverPolicy PLANNED =
            FailoverPolicy.DEFAULTS.suspended(Optional.empty(), OLDER_REASON + " soon");

    @Test
    void theModeIsStoredWhateverTheReasonSays() {
        assertThat(PolicyCodec.fromProto(PolicyCodec.toProto(SAFE))).isEqualTo(SAFE);
        assertThat(PolicyCodec.fromProto(PolicyCodec.toProto(PLANNED))).isEqualTo(PLANNED);
    }

    @Test
    void whatAnEarlierReleaseDoesAfterwardsCounts() {
        for (FailoverPolicy before : List.of(FailoverPolicy.DEFAULTS, SAFE, PLANNED)) {
            assertThat(rewritten(before, false, "")).isEqualTo(Mode.ARMED);
            assertThat(rewritten(before, true, "safe mode for the switch firmware"))
                    .isEqualTo(Mode.DISARMED);
            assertThat(rewritten(before, true, OLDER_REASON)).isEqualTo(Mode.SAFE_MODE);
        }
    }

    private static Mode rewritten(FailoverPolicy before, boolean isSuspended, String reason) {
        return PolicyCodec.fromProto(PolicyCodec.toProto(before).toBuilder()
                        .setDisarmed(isSuspended)
                        .setDisarmReason(reason)
                        .build())
                .mode();
    }
}
