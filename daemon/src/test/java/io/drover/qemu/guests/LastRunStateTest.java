package io.drover.qemu.guests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.GuestState;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.QmpEvent;
import io.drover.qemu.qmp.RunState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LastRunStateTest {
    private static final QmpEvent STOP = new QmpEvent("STOP", Json.object());
    private static final RunState RUNNING = new RunState("running", "", false, false);

    private final LastRunState last = new LastRunState();

    @BeforeEach
    void guestRuns() {
        last.answered(last.version(), RUNNING);
    }

    @Test
    void stopIsEvidenceUntilResume() {
        last.accept(STOP);
        assertThat(last.isFlushing()).isTrue();

        last.accept(new QmpEvent("RESUME", Json.object()));
        assertThat(last.isFlushing()).isFalse();
        assertThat(last.state()).isEqualTo(GuestState.RUNNING);
    }

    @Test
    void anOlderResponseDoesNotOverrideStop() {
        long version = last.version();
        last.accept(STOP);
        last.answered(version, RUNNING);

        assertThat(last.state()).isEqualTo(GuestState.PAUSED);
    }

    @Test
    void stopDuringAMigrationIsNoEvidence() {
        last.accept(new QmpEvent("MIGRATION", Json.object().put("status", "active")));
        last.accept(STOP);

        assertThat(last.isFlushing()).isFalse();
        assertThat(last.state()).isEqualTo(GuestState.RUNNING);
    }

    @Test
    void stopOnANewConnectionMayBelongToAMigration() {
        last.reconnected();
        last.accept(STOP);

        assertThat(last.isFlushing()).isFalse();
    }
}
