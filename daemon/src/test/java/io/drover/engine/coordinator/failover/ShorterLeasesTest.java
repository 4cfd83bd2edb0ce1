package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.UsualSettings;
import io.drover.model.UsualTerms;
import io.drover.model.node.FencingState;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Leases are made shorter: what was promised before, and who has not heard of it, goes by the longer ones. */
class ShorterLeasesTest {
    private static final LeaseTerms LONG = UsualTerms.lasting(Duration.ofSeconds(20));

    private final ClusterModel cluster =
            ClusterModel.of(3).settings(UsualSettings.NEWEST.withLease(LONG).withLease(LeaseTerms.UNSTORED));

    private Duration longest() {
        return cluster.view().settings().longestLease().duration();
    }

    @Test
    void longerOnesCountUntilEverybodyHasGoneByTheShorterForThatLong() {
        cluster.ticks(19);
        assertThat(longest()).isEqualTo(LONG.duration());

        cluster.ticks(4);
        assertThat(longest()).isEqualTo(LeaseTerms.UNSTORED.duration());
    }

    /** Two of three: nobody can prove that they are gone. */
    @Test
    void longerOnesCountWhileNodesAreSilentThatMayBeAlive() {
        cluster.ticks(10);
        cluster.host("hv2").cut(true);
        cluster.host("hv3").cut(true);
        cluster.ticks(8);
        cluster.host("hv2").cut(false);
        cluster.host("hv3").cut(false);
        cluster.ticks(8);
        assertThat(longest()).isEqualTo(LONG.duration());
    }

    @Test
    void nodeThatIsGoneKeepsNobodyWaiting() {
        cluster.host("hv3").cut(true);
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, Duration.ofMinutes(1));

        cluster.ticks(25);

        assertThat(longest()).isEqualTo(LeaseTerms.UNSTORED.duration());
    }

    @Test
    void killTimeThatWasLongerIsWaitedForUntilThen() {
        LeaseTerms slow = UsualTerms.killing(Duration.ofSeconds(9));
        ClusterSettings next = UsualSettings.NEWEST.withLease(slow).withLease(LeaseTerms.UNSTORED);

        assertThat(next.longestLease().killTime()).isEqualTo(slow.killTime());
        assertThat(next.leaseKnown().longestLease()).isEqualTo(LeaseTerms.UNSTORED);
    }

    @Test
    void theShorterOnesComeToCountInASuspendedClusterToo() {
        cluster.settings(cluster.settings().withFailover(FailoverPolicy.DEFAULTS.suspended(Optional.empty(), "")));
        cluster.ticks(25);
        assertThat(longest()).isEqualTo(LeaseTerms.UNSTORED.duration());
    }
}
