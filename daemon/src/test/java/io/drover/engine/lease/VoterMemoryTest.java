package io.drover.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class VoterMemoryTest {
    private static final NodeId NODE = new NodeId("hv1");
    private static final Instant AT = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant LATER = AT.plusSeconds(60);

    @Test
    void theLongestPromiseToANodeIsRememberedForItsLatestIncarnation() {
        VoterMemory memory = VoterMemory.EMPTY
                .promising(NODE, new LongPromise(1, Duration.ofSeconds(60)))
                .promising(NODE, new LongPromise(2, Duration.ofSeconds(5)));
        assertThat(memory.longer()).containsEntry(NODE, new LongPromise(2, Duration.ofSeconds(60)));
    }

    @Test
    void theEpochAfterARestoredBackupIsNeverLoweredAndLearnsItsBeginning() {
        VoterMemory restored = VoterMemory.EMPTY.in(3, AT).in(3, LATER);
        assertThat(restored.in(3, LATER).epoch()).isEqualTo(4);
        assertThat(restored.in(4, LATER).epochBegan()).isEqualTo(LATER);
    }

    @Test
    void theFirstRecordsAreRemembered() {
        assertThat(VoterMemory.EMPTY.goingBy(AT).goingBy(LATER).recordsSince()).isEqualTo(AT);
    }

    @Test
    void onlyALaterIncarnationEndsALongPromiseEarly() {
        Duration lease = LeaseTerms.UNSTORED.duration();
        Duration minute = Duration.ofMinutes(1);
        LeaseVoter voter = new LeaseVoter(
                new NodeId("voter"),
                LeaseTerms.UNSTORED,
                VoterMemory.EMPTY.promising(NODE, new LongPromise(2, minute)),
                lease,
                0);

        voter.earlierEnd(NODE, 2);
        assertThat(voter.promiseEndsIn(NODE, 0)).isEqualTo(minute);
        voter.earlierEnd(NODE, 3);
        assertThat(voter.promiseEndsIn(NODE, 0)).isEqualTo(lease);
    }
}
