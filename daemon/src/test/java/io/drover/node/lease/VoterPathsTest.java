package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.VoterPath;
import io.drover.node.port.VoterCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VoterPathsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId VOTER = new NodeId("hv2");
    private static final VoterPath MAIN = new VoterPath(VOTER, "10.0.0.2:7443");
    private static final VoterPath FURTHER = new VoterPath(VOTER, "10.0.1.2:7443");
    private static final VoterPath OF_A_NEW_VOTER = new VoterPath(new NodeId("hv4"), "10.0.1.4:7443");

    private final List<List<VoterPath>> kept = new ArrayList<>();
    private final VoterPaths paths = new VoterPaths(List.of(), kept::add);

    private static Optional<VoterCalls.Sender> from(NodeId voter) {
        return Optional.of(new VoterCalls.Sender(voter, List.of(FURTHER.address()), List.of(OF_A_NEW_VOTER)));
    }

    private List<String> due(long now) {
        return paths.due(VOTER, Optional.of(MAIN.address()), now);
    }

    @BeforeEach
    void learnTheFurtherAddress() {
        assertThat(due(0)).containsExactly(MAIN.address());
        assertThat(paths.answered(MAIN, 0, from(VOTER))).isTrue();
        assertThat(due(SECOND)).containsExactly(MAIN.address(), FURTHER.address());
    }

    @Test
    void anotherHostAtAFurtherAddressPromisesNothing() {
        assertThat(paths.answered(FURTHER, SECOND, from(new NodeId("hv3")))).isFalse();
        assertThat(paths.answered(FURTHER, SECOND, Optional.empty()))
                .as("an older version")
                .isFalse();
    }

    @Test
    void anAddressThatNeverAnswersIsSeldomTriedAndNotReported() {
        LongStream.range(1, 9).forEach(second -> paths.missed(FURTHER, second * SECOND));

        paths.answered(MAIN, 9 * SECOND, from(VOTER));
        assertThat(due(9 * SECOND)).containsExactly(MAIN.address());
        paths.answered(MAIN, 11 * SECOND, from(VOTER));
        assertThat(due(11 * SECOND)).hasSize(2);
        assertThat(paths.broken()).isEmpty();
    }

    @Test
    void anUntestedAddressIsTriedWithEachRenewalWhenItsVoterFallsSilent() {
        paths.missed(FURTHER, SECOND);

        assertThat(due(2 * SECOND)).hasSize(2);
        assertThat(due(9 * SECOND)).hasSize(2);
        assertThat(due(12 * SECOND)).as("the voter is gone").containsExactly(MAIN.address());
    }

    @Test
    void aPathThatHasWorkedIsKeptAndReportedWhileItIsBroken() {
        paths.answered(FURTHER, SECOND, from(VOTER));
        LongStream.range(2, 6).forEach(second -> paths.missed(FURTHER, second * SECOND));

        assertThat(kept).containsExactly(List.of(FURTHER));
        assertThat(paths.broken()).containsExactly(FURTHER);

        paths.answered(FURTHER, 9 * SECOND, from(VOTER));
        LongStream.range(5, 9).forEach(late -> paths.missed(FURTHER, late * SECOND));

        assertThat(paths.broken()).isEmpty();
    }

    @Test
    void aNewVoterIsFoundThroughAnotherOne() {
        NodeId added = OF_A_NEW_VOTER.voter();
        assertThat(paths.due(added, Optional.empty(), SECOND)).isEmpty();

        paths.answered(FURTHER, SECOND, from(VOTER));

        assertThat(paths.due(added, Optional.empty(), 2 * SECOND)).containsExactly(OF_A_NEW_VOTER.address());
    }
}
