package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.Alone;
import io.drover.node.TestDisk;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node's own voter is asked without the network: the only node of a cluster has no other, and it may be cut off. */
class VoterAccessTest {
    private static final NodeId SELF = new NodeId("a");
    private static final NodeId OTHER = new NodeId("b");
    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private final TestDisk disk = new TestDisk();
    private final LocalVoter localVoter = new LocalVoter(SELF, LeaseTerms.UNSTORED, disk.voter(), disk, () -> 0);
    private final VoterAccess access = new VoterAccess(SELF, localVoter, new Alone(), Map.of());

    @Test
    void coordinatorReachesTheVoterOfItsOwnNode() {
        localVoter.isNew();
        VoterSet alone = VoterSet.NONE.with(SELF);
        assertThat(access.announce(SELF, alone, Map.of(), 1, DEADLINE))
                .isCompletedWithValue(new VoterCalls.Announced(alone.version(), ""));
        assertThat(access.revoke(SELF, OTHER, 3, 1, DEADLINE)).isCompleted();
        assertThat(disk.voter().memory().isRevoked(OTHER, 3)).isTrue();
    }

    @Test
    void voterWhoseAddressNobodyKnowsIsNoAnswer() {
        assertThat(access.revoke(OTHER, SELF, 3, 1, DEADLINE)).isCompletedExceptionally();
        assertThat(access.announce(OTHER, VoterSet.NONE.with(OTHER), Map.of(), 1, DEADLINE))
                .isCompletedExceptionally();
        assertThat(disk.voter().memory().isRevoked(SELF, 3)).isFalse();
    }
}
