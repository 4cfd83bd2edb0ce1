package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.GuestState;
import org.junit.jupiter.api.Test;

class PresenceTest {
    private final Presence presence = new Presence();

    @Test
    void onlyARecordFromAfterItsArrivalMakesAGuestTheNodesOwn() {
        presence.arrived(5);
        presence.acknowledge(5);
        assertThat(presence.hasArrived()).isTrue();

        presence.acknowledge(6);
        assertThat(presence.isOwn()).isTrue();
    }

    @Test
    void aGuestThatSomebodyStartsIsNoCopyThatWasLeftBehind() {
        presence.acknowledge(1);
        presence.changed(GuestState.RUNNING, GuestState.OFF, 2);
        assertThat(presence.isOwn()).isTrue();

        presence.changed(GuestState.OFF, GuestState.RUNNING, 3);
        assertThat(presence.isOwn()).isFalse();
    }

    @Test
    void aGuestWhoseTransferEndsLateIsNoCopyThatWasLeftBehind() {
        presence.acknowledge(1);
        presence.changed(GuestState.INCOMING, GuestState.PAUSED, 2);
        assertThat(presence.hasArrived()).isTrue();
    }

    @Test
    void aGuestThatTheClusterBringsBackIsNotMissed() {
        presence.went(false, false);
        assertThat(presence.hasVanished()).isTrue();

        presence.explained();
        assertThat(presence.hasVanished()).isFalse();
        assertThat(presence.isGone()).isTrue();
    }
}
