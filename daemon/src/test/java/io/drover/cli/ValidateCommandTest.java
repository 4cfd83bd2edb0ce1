package io.drover.cli;

import static io.drover.engine.coordinator.status.EstimatedCluster.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.status.EstimatedCluster;
import io.drover.model.report.HandleAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.proto.v1.GetStatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidateCommandTest {
    @TempDir
    private Path home;

    private final EstimatedCluster cluster = new EstimatedCluster();

    private GetStatusResponse.Builder status() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty());
    }

    private String succeed(GetStatusResponse.Builder status, String... arguments) throws IOException {
        try (FakeCluster agent = new FakeCluster().status(status.build())) {
            Run.Result result = new Run(home).agents(agent.address()).drover(arguments);
            assertThat(result.exit()).as(result.out() + result.err()).isZero();
            return result.out();
        }
    }

    @Test
    void adviceIsGivenOnceAndDoesNotFailTheValidation() throws IOException {
        cluster.run(vm("a"), vm("b"));
        cluster.report(HandleAccess.Status.DENIED, OptionalLong.of(0));

        Golden.assertOutput("validate.txt", succeed(status(), "validate"));
        Golden.assertOutput("validate.json", succeed(status(), "validate", "a", "-o", "json"));
    }

    /** A voter of an earlier release never reports such a failure. */
    @Test
    void blockedProbesAreAWarningOnceEveryOtherVoterHasTried() throws IOException {
        cluster.run(vm("a"));
        cluster.blockProbesFrom("hv1");
        assertThat(succeed(status(), "validate")).doesNotContain("signs of life");

        cluster.blockProbesFrom("hv3");

        assertThat(succeed(status(), "validate"))
                .containsOnlyOnce("no voter can see")
                .contains("signs of life of hv2", "no answer at smb://hv2:445", "allow TCP port 445 from all nodes");
        assertThat(succeed(status(), "validate", "-o", "json")).contains("blockedProbes", "smb://hv2:445");
    }

    @Test
    void aNamedVmGetsOnlyItsOwnAdvice() throws IOException {
        cluster.run(vm("a"), vm("b").withDisks(List.of(new DiskSpec("\\\\nas1\\vms\\b.vhdx", "vhdx"))));

        assertThat(succeed(status(), "validate", "a")).contains("about 17 s").doesNotContain("nas1");
        assertThat(succeed(status(), "validate", "b")).contains("unknown: 17 s", "nas1");
        assertThat(succeed(status(), "vm", "show", "a")).containsPattern("failover time.*about 17 s");
    }

    @Test
    void showsNoTimesIfTheCoordinatorIsTooOldToEstimateThem() throws IOException {
        cluster.run(vm("a"));
        GetStatusResponse.Builder older = status().clearFailoverAdvice();
        older.getVmsBuilder(0).getFailoverBuilder().clearEstimate();

        assertThat(succeed(older, "validate")).contains("to hv3").doesNotContain("FAILOVER TIME");
    }

    @ParameterizedTest
    @CsvSource({"ok, 0", "warning, 0", "unknown, 1", "failing, 1", "from_a_newer_release, 1"})
    void replicationPassesOnlyIfItIsKnownToWork(String health, int exit) throws IOException {
        cluster.run(vm("a"));
        GetStatusResponse.Builder status = status();
        status.getVmsBuilder(0)
                .getReplicationBuilder()
                .setHealth(health)
                .setRole("primary")
                .setState("replicating")
                .setPeer("dr1");

        try (FakeCluster agent = new FakeCluster().status(status.build())) {
            Run.Result result = new Run(home).agents(agent.address()).drover("validate");
            assertThat(result.exit()).isEqualTo(exit);
            assertThat(result.out()).containsPattern("a +" + health + " +primary +replicating +dr1 +unknown");
        }
    }
}
