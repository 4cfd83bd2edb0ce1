package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmPriority;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator decides with the command, and the agents carry out. */
interface QemuAdministrationSteps extends QemuSteps {

    @Test
    default void anAgentSaysThatItServesAndWhat() {
        try (ServedServices link = new ServedServices(lab().node("node1").address())) {
            for (String service : List.of("", "drover.v1.ClusterService", "drover.v1.MigrationService")) {
                assertThat(link.health(service)).as("health of '%s'", service).isEqualTo(ServingStatus.SERVING);
            }
            assertThat(link.services())
                    .contains("drover.v1.ClusterService", "drover.v1.LeaseService", "grpc.health.v1.Health");
        }
    }

    @Test
    default void aSuspensionIsShownAndEndsWhenAskedOrByItself() {
        assertThat(done("failover", "suspend", "--reason", "switches"))
                .contains("has suspended automatic failover: automatic fencing", "switches");
        assertThat(exits(1, "status").out())
                .contains("Degraded, quorate, automatic failover suspended", "the cluster is disarmed (switches)");
        assertThat(done("failover", "resume")).isEqualTo("cluster has resumed automatic failover\n");
        assertThat(refusal(REFUSED, "failover", "resume")).contains("automatic failover is already enabled");

        done("failover", "suspend", "--for", "2s", "--reason", "a moment");
        cluster().awaitHealthy();
    }

    @Test
    default void settingsAreChangedAllOrNoneAndReturnToTheirDefaults() {
        assertThat(done("config", "set", "migrationsPerNode=3", "retryDelay=2s"))
                .contains("migrationsPerNode=3");
        assertThat(refusal(USAGE, "config", "set", "migrationsPerNode=5", "attemptsPerStep=0"))
                .contains("attemptsPerStep");
        assertThat(refusal(USAGE, "config", "set", "speed=9")).contains("setting 'speed': unknown");
        assertThat(done("config", "get", "migrationsPerNode")).contains("value         3\n", "default       2\n");

        assertThat(done("config", "set", "migrationsPerNode=", "retryDelay="))
                .isEqualTo(
                        "cluster settings: migrationsPerNode reset to its default, retryDelay reset to its default\n");
        assertThat(done("config", "get", "migrationsPerNode")).contains("value         2\n");
        // The first one records that a person has chosen the value.
        done("config", "set", "migrationsPerNode=2");
        assertThat(done("config", "set", "migrationsPerNode=2")).isEqualTo("no change was needed\n");
    }

    @Test
    default void aVmsSettingsAreChangedAndTakenBack() {
        done("vm", "set", "vm1", "priority=high", "preferredOwners=node1,node2");
        assertThat(Statuses.vm(lab().status(), "vm1").getPriority()).isEqualTo(VmPriority.VM_PRIORITY_HIGH);
        assertThat(refusal(USAGE, "vm", "set", "vm1", "priority=urgent")).contains("priority: 'urgent'");

        done("vm", "set", "vm1", "priority=medium", "preferredOwners=");
        assertThat(Statuses.vm(lab().status(), "vm1").getSpec().getPreferredOwnersList())
                .isEmpty();
    }

    @Test
    default void anEnforcedRuleMovesVmsApartAndKeepsThemSo() {
        done("vm", "migrate", "vm2", "--to", "node1", "--wait", "--yes");

        done("rules", "add", "apart", "separate", "vm1", "vm2", "--enforced");

        lab().awaitStatus(
                        "the VMs run apart",
                        status -> Statuses.on(status, "node1").size() == 1);
        String taken = Statuses.vm(cluster().awaitIdle(), "vm2").getNode();
        done("rules", "add", "near", "together", "vm1", "vm2");
        assertThat(done("rules", "list"))
                .containsPattern("apart +Separate +vm1, vm2 +yes +yes +-")
                .containsPattern("near +Together +vm1, vm2 +no +no +vm. on node.; vm. on node.; it is not enforced");
        done("rules", "remove", "near");
        assertThat(refusal(REFUSED, "vm", "migrate", "vm1", "--to", taken, "--yes"))
                .contains("apart");
        assertThat(done("vm", "explain", "vm1")).contains("vm1 is running on ").containsPattern(taken + " +no +.*vm2");
        done("rules", "remove", "apart");
        assertThat(refusal(USAGE, "rules", "remove", "apart")).contains("rule 'apart': there is none");
        assertThat(done("rules", "list", "-o", "json").strip()).isEqualTo("[ ]");
    }

    @Test
    default void capacityAndRacksAreShownAndRacksAreRestored() {
        assertThat(done("capacity"))
                .startsWith("1 host may fail at once: the spare capacity covers 2, and the quorum tolerates 1");

        String backup = lab().root().resolve("racks.backup").toString();
        done("rack", "set", "r1", "node1,NODE2", "--site", "north", "--uplink", "40Gbit");
        done("backup", backup);
        done("rack", "remove", "r1");
        assertThat(done("rack", "list")).doesNotContain("r1");
        done("restore", backup);
        assertThat(done("rack", "list")).containsPattern("r1 +north .* 40 Gbit/s +node1, node2");
    }

    @Test
    default void aVoterIsRemovedAndAddedAgain() {
        String voter = cluster().others().getFirst().name();
        assertThat(done("quorum", "show")).contains("3 of 3 voters answer, 2 are needed: 1 more may fail");

        done("quorum", "remove-voter", voter, "--yes");
        lab().awaitStatus(
                        "two vote",
                        status -> status.getQuorum().getVotersCount() == 2
                                && status.getQuorum().getKnown());
        assertThat(done("node", "show", voter)).contains("vote          no\n");

        done("quorum", "add-voter", voter);
        lab().awaitVoters();
        assertThat(done("node", "show", voter)).contains("vote          yes\n", "lease         Held\n");
        cluster().assertUnharmed();
    }

    /** It goes last, because the cluster would miss the witness until its lease had ended. */
    @Test
    @Tag("long")
    @Order(Journey.LAST + 3)
    default void aWitnessIsShownAsOneAndIsGivenNothing() throws IOException {
        Path config = QemuStranger.witness(lab(), "witness");
        try (Command _ = lab().begin("witness", "--config", config.toString())) {
            lab().awaitStatus(
                            "the witness is up",
                            status -> Statuses.node(status, "witness").getState() == NodeState.NODE_STATE_UP);

            assertThat(done("node", "show", "witness")).contains("as a witness that runs no VMs");
            assertThat(lab().drover("status").out()).containsPattern("witness +Up .*witness");
            assertThat(QemuStranger.dataFolder(config).resolve("guard/server.pid"))
                    .doesNotExist();
            assertThat(refusal(REFUSED, "node", "drain", "witness", "--yes"))
                    .contains("it is a witness, which runs no VMs");
            assertThat(refusal(REFUSED, "vm", "migrate", "vm1", "--to", "witness", "--yes"))
                    .contains("witness: is a witness");
        }
    }
}
