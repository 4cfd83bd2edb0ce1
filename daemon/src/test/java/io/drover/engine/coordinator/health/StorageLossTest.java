package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.FakeHost;
import io.drover.model.ShareReach;
import io.drover.model.Vitals;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageLossTest extends HealthFixture {
    @Test
    void onlyTheVmsOfTheLostShareRestartAndOnlyWhereItIsReached() {
        cluster.running("other", "hv1", 4);
        cluster.host("hv1").reaches(SHARE, ShareReach.HUNG);
        List.of("hv3", "hv4", "hv5").forEach(host -> cluster.host(host).reaches(SHARE, ShareReach.UNKNOWN));
        cluster.ticks(55);
        assertThat(problems()).containsExactly("storage /vms is not reached by hv1");
        assertThat(cluster.nodeOf("a")).isEqualTo("hv1");

        cluster.ticks(15);
        assertThat(cluster.nodeOf("a")).isEqualTo("hv2");
        assertThat(cluster.nodeOf("other")).isEqualTo("hv1");
        assertThat(cluster.movesBegun()).isZero();
    }

    @Test
    void aGuestThatWorksOnWithItsOpenDisksIsLeftAlone() {
        cluster.host("hv1").reaches(SHARE, ShareReach.MISSING);
        assertThat(cluster.ticks(120).operations()).isEmpty();

        cluster.host("hv1").vitals("a", Vitals.STALLED);
        assertThat(cluster.ticks(10).nodeOf("a")).isNotIn("hv1", "nowhere");
    }

    @Test
    void whenAllLoseItNothingMovesAndThereIsOneFault() {
        cluster.hosts()
                .values()
                .forEach(host -> host.reaches(SHARE, ShareReach.HUNG).vitals("a", Vitals.STALLED));
        cluster.ticks(300);

        assertThat(cluster.operations()).isEmpty();
        assertThat(faults()).containsExactly("storage_lost//vms");
    }

    @Test
    void storageThatReturnsToOneHostAfterAnotherRestartsNothing() {
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, ShareReach.HUNG));
        cluster.ticks(300);
        cluster.hosts().values().stream()
                .sorted(Comparator.comparing(FakeHost::id).reversed())
                .forEach(host -> {
                    host.reaches(SHARE, QUICK);
                    cluster.ticks(3);
                });

        assertThat(cluster.operations()).isEmpty();
    }

    @Test
    void aHostThatIsFarSlowerThanItsPeersIsAvoidedAndThenEmptiedLive() {
        cluster.host("hv1").reaches(SHARE, ShareReach.reachedIn(Duration.ofMillis(900)));
        cluster.ticks(100);
        assertThat(problems()).singleElement().asString().contains("hv1", "10 times slower");
        assertThat(cluster.operations()).isEmpty();

        cluster.ticks(40);
        assertThat(cluster.nodeOf("a")).isNotEqualTo("hv1");
        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void storageThatIsSlowForAllBlamesNobody() {
        cluster.hosts().values().forEach(host -> host.reaches(SHARE, ShareReach.reachedIn(Duration.ofSeconds(2))));

        assertThat(cluster.ticks(200).operations()).isEmpty();
    }
}
