package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Each host has eight processors. */
class HotSpotsTest extends HealthFixture {
    @Test
    void aFailoverPrefersAnIdleHostToAnEmptierOne() {
        cluster.running("d", "hv4", 20)
                .running("e", "hv5", 2)
                .load("b", 7)
                .load("c", 7)
                .load("e", 7)
                .ticks(2);
        cluster.host("hv1").powerOff();

        assertThat(cluster.ticks(30).nodeOf("a")).isEqualTo("hv4");
    }

    @Test
    void aHostThatStaysOverloadedIsRelievedOnce() {
        set("placement.balance", "automatic");
        cluster.running("d", "hv1", 4).load("a", 4).load("d", 3.5).ticks(14 * 60);
        assertThat(cluster.movesBegun()).isZero();

        cluster.ticks(45 * 60);
        assertThat(cluster.nodeOf("a")).isNotEqualTo(cluster.nodeOf("d"));
        assertThat(cluster.movesBegun()).isOne();
    }

    @Test
    void aVmThatWouldOverloadAnyHostStays() {
        set("placement.balance", "automatic");

        assertThat(cluster.load("a", 8).ticks(30 * 60).movesBegun()).isZero();
    }
}
