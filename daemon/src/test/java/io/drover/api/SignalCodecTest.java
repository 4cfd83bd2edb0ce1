package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.Signal;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalHistory;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.proto.v1.WindowsSignalReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignalCodecTest {
    private static final SignalReport REPORT = SignalHistory.ifItLasted(
                    SignalReading.of(Signal.OWNERS, List.of(ObservedPart.of(PartState.ROLE_OWNERS, "web", "hv1")))
                            .withRoles(Map.of(
                                    "web", RoleFacts.USUAL,
                                    "db",
                                            new RoleFacts(
                                                    DrainMove.UNKNOWN,
                                                    Optional.of(new GroupDisks(List.of("E:"), 2)),
                                                    "why"),
                                    "mail", new RoleFacts(DrainMove.SHUT_DOWN, Optional.empty(), "denied"))),
                    List.of())
            .withInquiry("");

    @Test
    void unreadFactsStayApartFromEmptyOnes() {
        assertThat(SignalCodec.fromProto(SignalCodec.toProto(REPORT))).contains(REPORT);
    }

    @Test
    void aReportOfRelease08HasOwnersAndNoFacts() {
        WindowsSignalReport old = SignalCodec.toProto(REPORT).toBuilder()
                .clearRoles()
                .clearInquiry()
                .build();

        assertThat(SignalCodec.fromProto(old).orElseThrow().inquiry()).isEmpty();
        assertThat(SignalCodec.fromProto(old).orElseThrow().reading())
                .isEqualTo(REPORT.reading().withRoles(Map.of()));
    }
}
