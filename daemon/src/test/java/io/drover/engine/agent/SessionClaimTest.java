package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SessionClaimTest {
    private final SessionClaim session = new SessionClaim();

    @Test
    void aSessionThatTakesItsGuestBackKeepsTheMarkUntilItEnds() {
        session.began();
        assertThat(session.keepsMark()).isFalse();

        session.takesBack();
        session.began();
        assertThat(session.keepsMark()).isTrue();

        session.ended();
        assertThat(session.keepsMark()).isFalse();
    }

    @Test
    void aSessionOfAnEarlierIncarnationBlocksNoDuty() {
        session.takesBack();
        assertThat(session.keepsMark()).isTrue();
        assertThat(session.isOpen()).isFalse();
    }
}
