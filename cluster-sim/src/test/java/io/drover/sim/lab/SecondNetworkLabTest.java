package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.LeaseTerms;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new cluster whose hosts share two networks. */
@WithClusters
class SecondNetworkLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2");

    private Lab lab;

    @Test
    void guestsRunOnWhileTheFirstNetworkIsDownForLongerThanALease(Clusters clusters) {
        lab = clusters.lab(
                node -> {
                    node.setProxied();
                    node.setUsualLease();
                    node.setSecondNetwork();
                },
                256,
                256,
                256);
        lab.awaitVoters();
        lab.addGuest("vm1", "node1", 48, 16);
        lab.addGuest("vm2", "node2", 48, 16);
        Guests.assertCounting(lab, VMS);
        assertThat(lab.status().getAdviceList())
                .as("a new cluster rides out blips")
                .isEmpty();

        List<Long> incarnations = incarnations();
        lab.setCut(true);
        Waits.pass(LeaseTerms.DEFAULTS.duration().plusSeconds(3));

        Guests.assertCounting(lab, VMS);
        lab.setCut(false);
        lab.awaitAllUp();
        assertThat(incarnations()).as("no node has joined again").isEqualTo(incarnations);
        assertThat(lab.drover("events").all()).doesNotContain("is paused");
    }

    private List<Long> incarnations() {
        return lab.status().getNodesList().stream()
                .map(node -> node.getIncarnation())
                .toList();
    }
}
