package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.CapacityResponses;
import io.drover.engine.coordinator.ReplicaPairModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What status, validate and capacity say of VMs that are recoverable from replicas. */
class ReplicaProtectionTest {
    @TempDir
    private Path home;

    private ReplicaPairModel pair = new ReplicaPairModel(3);

    private String run(int exit, String... arguments) throws IOException {
        try (FakeCluster agent = new FakeCluster().status(pair.status())) {
            agent.capacity = CapacityResponses.of(pair.cluster.view());
            Run.Result result = new Run(home).agents(agent.address()).drover(arguments);
            assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exit);
            return result.out();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aSoundPairPassesAndOnlyTwoVotersNeedQuorumForced(int voters) throws IOException {
        pair = new ReplicaPairModel(voters);
        String status = run(0, "status");
        String validation = run(0, "validate");
        String capacity = run(0, "capacity");

        assertThat(status)
                .containsPattern("protection +2 recoverable from replicas\n")
                .doesNotContain("migration only", "highly available");
        assertThat(validation).startsWith("2 of 2 VMs could be recovered from replicas");
        assertThat(capacity)
                .startsWith("no VM fails over automatically")
                .containsPattern("hv1 +app, db")
                .doesNotContain("may fail");
        assertThat(List.of(status, validation, capacity))
                .allMatch(text -> text.matches("(?s).*(force quorum|quorum force).*") == (voters == 2));
        assertThat(run(0, "validate", "db", "-o", "json")).containsPattern("\"protection\" ?: \"replica\"");
    }

    @Test
    void aVmThatDoesNotFitBesideTheOtherReplicasIsAProblem() throws IOException {
        pair.cluster.running("other", "hv2", 10).ticks(3);

        assertThat(run(1, "status"))
                .contains(
                        "1 highly available, 1 recoverable from replicas, 1 without failover",
                        "VM db could not fail over to its replica");
        assertThat(run(1, "validate")).contains("1 of 3 VMs would fail over", "1 of 3 VMs could be recovered");
        assertThat(run(0, "capacity"))
                .contains("may fail at once for the highly available VMs")
                .containsPattern("hv1 +app +db");
    }

    @Test
    void aLocalVmWithoutAReplicaStaysDownAndStillBlocksADrain() throws IOException {
        pair.cluster.running(ReplicaPairModel.local("scratch", 1), "hv1").ticks(3);

        assertThat(run(0, "status")).contains("2 recoverable from replicas, 1 without failover");
        assertThat(run(0, "capacity")).containsPattern("hv1 +app, db +scratch");
        assertThat(run(1, "validate")).containsPattern("hv1 +no ");
    }

    @Test
    void nothingIsRecoverableWhileTheHostOfTheReplicasIsDown() throws IOException {
        pair.cluster.host("hv2").powerOff();
        pair.cluster.ticks(60);

        assertThat(run(1, "status")).contains("2 without failover").doesNotContain("recoverable", "decision");
        assertThat(run(1, "validate")).startsWith("0 of 2 VMs would fail over");
    }
}
