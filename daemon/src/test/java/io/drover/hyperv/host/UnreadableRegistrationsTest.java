package io.drover.hyperv.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.guests.SystemFacts;
import io.drover.model.VmId;
import io.drover.model.vm.ReplicationRole;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class UnreadableRegistrationsTest {
    private static final int OFF = 3;
    private static final int STORAGE_LOST = 3;
    private static final SystemFacts VM = new SystemFacts(
            "GUID",
            new VmId("web"),
            "web",
            OFF,
            "",
            false,
            0,
            OptionalLong.empty(),
            List.of(STORAGE_LOST),
            0,
            0,
            0,
            1,
            ReplicationRole.NONE,
            OptionalLong.empty());

    private final UnreadableRegistrations registrations = new UnreadableRegistrations();

    @Test
    void aVmIsCheckedOnceItHasBeenUnreadableForAMinuteWithoutABreak() {
        assertThat(registrations.toCheck(List.of(VM), Instant.ofEpochSecond(0))).rejects(VM);
        assertThat(registrations.toCheck(List.of(VM), Instant.ofEpochSecond(60)))
                .accepts(VM);
        assertThat(registrations.toCheck(List.of(), Instant.ofEpochSecond(61))).rejects(VM);
        assertThat(registrations.toCheck(List.of(VM), Instant.ofEpochSecond(62)))
                .rejects(VM);
    }
}
