package io.drover.node.guests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.LeaseState;
import io.drover.node.port.Permit;
import org.junit.jupiter.api.Test;

/** Until when a guest may begin to execute, though the call that lets it may wait for long. */
class LeasePermitsTest {
    private LeaseState state = LeaseState.HELD;
    private final LeasePermits permits = new LeasePermits(() -> state);

    private void become(LeaseState next) {
        state = next;
        permits.leaseIs(next);
    }

    @Test
    void itHoldsAsLongAsTheLeaseDoes() {
        Permit permit = permits.issue();
        assertThat(permit.holds()).isTrue();

        state = LeaseState.ENDING;

        assertThat(permit.holds()).as("though nobody has noticed yet").isFalse();
    }

    /** Others may have had the guest meanwhile. */
    @Test
    void aLeaseThatIsHeldAgainBringsNoneBack() {
        Permit before = permits.issue();

        become(LeaseState.ENDING);
        become(LeaseState.HELD);

        assertThat(before.holds()).isFalse();
        assertThat(permits.issue().holds()).isTrue();
    }

    @Test
    void noneOutlivesTheIncarnation() {
        Permit permit = permits.issue();

        permits.close();

        assertThat(permit.holds()).isFalse();
        assertThat(permits.issue().holds()).isFalse();
    }
}
