package io.drover.sim.lab;

import static io.drover.sim.lab.QemuCluster.VMS;
import static io.drover.sim.lab.QemuCluster.vmOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.DrainStatus;
import io.drover.proto.v1.OperationState;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guests move live, and count on whatever disturbs the move. */
interface QemuMigrationSteps extends QemuSteps {
    /** In MiB a second. A move then takes about ten seconds, which is enough to disturb it. */
    long SLOW = 2;

    @Test
    default void aDrainAndAResumeReportTheTrueBlackout() {
        try (GuestWatch watch = lab().watchGuests()) {
            done("node", "drain", "node2", "--wait", "--yes");
            assertThat(Statuses.on(lab().status(), "node2")).isEmpty();
            awaitDrain("node2", DrainStatus.DRAIN_STATUS_COMPLETED);

            done("node", "resume", "node2", "--failback", "immediate", "--wait", "--yes");
            assertThat(Statuses.on(lab().awaitAllUp(), "node2")).containsExactly("vm2");
            Guests.assertCounting(lab(), VMS);

            assertThat(ReportVerification.of(watch.finish(), cluster().operations(), Lab.TICK)
                            .rows())
                    .allSatisfy(row -> assertThat(row.faults()).as(row.vm()).isEmpty())
                    .filteredOn(row -> row.vm().equals("vm2"))
                    .extracting(ReportVerification.Row::moves)
                    .containsExactly(2);
        }
        cluster().assertUnharmed();
    }

    @Test
    @Tag("long")
    default void aDrainOutlivesTheCoordinatorAndTheZooKeeperLeader() {
        LabNode coordinator = cluster().coordinator();
        LabNode source = cluster().others().getFirst();
        LabNode target = cluster().others().getLast();
        ProcessHandle guest = coordinator.guest(vmOf(coordinator)).orElseThrow();
        LabNode leader = lab().zookeeper().leader();
        ProcessHandle server = leader.zookeeper().orElseThrow();
        lab().setBandwidth(SLOW);
        CompletableFuture<String> drain = CompletableFuture.supplyAsync(
                () -> done("node", "drain", source.name(), "--to", target.name(), "--wait", "--yes"),
                Thread::startVirtualThread);
        cluster().awaitMoving(vmOf(source));

        coordinator.killAgent();
        server.destroyForcibly();
        coordinator.startAgent();

        assertThat(drain).succeedsWithin(Lab.LIMIT);
        cluster().awaitRestartedAgents();
        lab().awaitVoters();
        assertThat(Statuses.on(lab().status(), source.name())).isEmpty();
        assertThat(leader.zookeeper()).isPresent().get().isNotEqualTo(server);
        assertThat(coordinator.guest(vmOf(coordinator))).contains(guest);
        cluster().assertUnharmed();
    }

    @Test
    default void aDrainTriesAgainWhenTheArrivingCopyDies() {
        ProcessHandle guest = lab().node("node1").guest("vm1").orElseThrow();
        lab().setBandwidth(SLOW);
        done("node", "drain", "node1", "--yes");
        LabNode target = cluster().awaitMoving("vm1");
        ProcessHandle arriving = target.guest("vm1").orElseThrow();

        arriving.destroyForcibly();
        lab().setBandwidth(0);

        awaitDrain("node1", DrainStatus.DRAIN_STATUS_COMPLETED);
        assertThat(guest.onExit()).succeedsWithin(Lab.LIMIT);
        assertThat(cluster().events())
                .anyMatch(event -> event.getText().contains("did not move from node1 to " + target + ": "));
        cluster().assertUnharmed();
    }

    @Test
    default void aCancelledMoveLeavesTheGuestOnItsSourceAndSaysWhy() {
        ProcessHandle guest = lab().node("node1").guest("vm1").orElseThrow();
        lab().setBandwidth(1);
        done("vm", "migrate", "vm1", "--to", "node2", "--yes");
        LabNode target = cluster().awaitMoving("vm1");

        done("vm", "cancel", "vm1", "--yes", "--reason", "not today");

        cluster().awaitIdle();
        assertThat(cluster().operations()).singleElement().satisfies(move -> {
            assertThat(move.getState()).isEqualTo(OperationState.OPERATION_STATE_CANCELLED);
            assertThat(lab().drover("op", "show", move.getId()).out()).contains("Cancelled", "cancel");
        });
        assertThat(lab().node("node1").guest("vm1")).contains(guest);
        await("the end of the half-arrived copy")
                .atMost(Lab.LIMIT)
                .until(() -> target.guest("vm1").isEmpty());
        cluster().assertUnharmed();
    }

    @Test
    default void aDrainThatPassesItsDeadlineSaysWhatIsLeft() {
        lab().setBandwidth(1);

        assertThat(exits(TIMED_OUT, "node", "drain", "node2", "--wait", "--deadline", "2s", "--yes")
                        .all())
                .contains("the deadline passed", "left");

        awaitDrain("node2", DrainStatus.DRAIN_STATUS_FAILED);
        assertThat(Statuses.on(lab().status(), "node2")).containsExactly("vm2");
        cluster().assertUnharmed();
    }

    @Test
    default void aVmMovesByARestart() {
        // These guests ignore the power button.
        done("config", "set", "shutdownTimeout=1s");

        assertThat(done("vm", "migrate", "vm1", "--to", "node2", "--type", "restart", "--wait", "--yes"))
                .containsPattern("vm1 +Done +Restart +node1 +node2");

        assertThat(Statuses.on(lab().awaitAllUp(), "node2")).contains("vm1");
        cluster().assertUnharmedBut("vm1");
    }

    /** The node's record is written a moment after the operation's. */
    private void awaitDrain(String node, DrainStatus outcome) {
        lab().awaitStatus(
                        node + ": " + outcome,
                        status -> Statuses.node(status, node).getDrainStatus() == outcome);
    }
}
