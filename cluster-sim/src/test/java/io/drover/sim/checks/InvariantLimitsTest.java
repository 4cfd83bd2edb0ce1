package io.drover.sim.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.node.port.Disk;
import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.ScenarioReader;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.FaultRates;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Truth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Cases that an invariant must tolerate, each beside the nearest case that it must report. The invariants under test do
 * not observe guests or writes, so they know only of the events that a test gives them.
 */
class InvariantLimitsTest {
    private static final NodeId NODE1 = new NodeId("node1");
    private static final NodeId NODE2 = new NodeId("node2");
    private static final NodeId NODE3 = new NodeId("node3");
    private static final VmId VM = new VmId("vm1");

    private final List<String> violations = new ArrayList<>();
    private final Judgements judgements = new Judgements(new Tally(), (invariant, text) -> violations.add(text));

    @Test
    void aTurnOffUnderAValidLeaseIsToleratedOnlyIfItsCallerHungAfterTheCheck() {
        Play play = tenSeconds("");
        assertThat(play.run()).isEmpty();
        Invariant check = new TurnOffsAreNeeded(play.cluster(), judgements);
        long now = play.cluster().world().kernel().now();

        check.turnsOffForLease(new Truth.TurnOff(VM, NODE1, now - 1, 0, OptionalLong.empty()));
        assertThat(violations).isEmpty();

        check.turnsOffForLease(new Truth.TurnOff(VM, NODE1, now, 0, OptionalLong.empty()));
        assertThat(violations).singleElement().asString().contains("under a valid lease");
    }

    @Test
    void aWithdrawnStopRequestJustifiesAStopOnlySoonAfterTheOwnerHasReadIt() {
        Play play = tenSeconds("timeline: [{at: 5s, stop: {vm: vm1, off: true}}, {at: 7s, start: {vm: vm1}}]");
        assertThat(play.run()).isEmpty();
        Invariant check = new StoppedForAReason(
                play.cluster(),
                new Executions(play.cluster(), new Reachability(play.cluster()), judgements),
                judgements);

        check.executes(VM, NODE1, false, GuestEvent.TURNED_OFF, false);
        assertThat(violations).isEmpty();

        play.cluster().runUntil(Duration.ofSeconds(20).toNanos());
        check.executes(VM, NODE1, false, GuestEvent.TURNED_OFF, false);
        assertThat(violations).singleElement().asString().contains("vm1 on node1 is turned off");
    }

    /** Of three voters, only node1 knows of the fenced node. The added one, node3, has not been notified. */
    @Test
    void aVoterWithAnEmptyDiskDoesNotCountTowardsAMajorityForAFencedNode() {
        SimCluster cluster = tenSeconds("").cluster();
        NodeRecord fenced =
                NodeRecord.unseen(new NodeId("node4"), false).joined().withFencing(FencingState.FENCED, "test");
        cluster.world().ensemble().seed(RecordKey.of(fenced.id()), fenced);
        VoterSet before = new VoterSet(100, new TreeSet<>(List.of(NODE1, NODE2)), new TreeSet<>(List.of(NODE1)), true);
        VoterSet next = before.with(NODE3);
        VoterMemory notified = VoterMemory.EMPTY.knowing(next);
        cluster.machine(NODE1)
                .disk()
                .seed(notified.revoking(fenced.id(), fenced.incarnation()), Disk.LeaseRecord.NOTHING);
        Invariant check = new VotersAreTold(cluster, judgements);
        List<Ensemble.Changed> addVoter = List.of(
                new Ensemble.Changed(RecordKey.VOTERS, before, next),
                new Ensemble.Changed(RecordKey.VOTERS, next, next.nowKnown()));

        cluster.machine(NODE2).disk().wipe();
        check.committed(NODE1, Optional.empty(), addVoter);
        assertThat(violations).isEmpty();

        cluster.machine(NODE2).disk().seed(notified, Disk.LeaseRecord.NOTHING);
        check.committed(NODE1, Optional.empty(), addVoter);
        assertThat(violations).singleElement().asString().contains("node4");
    }

    @Test
    void randomFaultsExcuseACancelledMigrationOnlyOnceTheyHaveHitOneOfItsHosts() {
        Play play = new Play(ScenarioReader.read("""
            nodes: {count: 3}
            vms: [{name: vm1, owner: node1}]
            timeline: [{at: 1s, slowMigration: {vm: vm1, takes: 10m}}, {at: 10s, migrate: {vm: vm1, to: node2}}]
            until: 20s
            """, Path.of("limits.yaml")), 0);
        assertThat(play.run()).isEmpty();
        SimCluster cluster = play.cluster();
        Invariant check =
                new WorkMayFinish(cluster, new Executions(cluster, new Reachability(cluster), judgements), judgements);
        // To a new check, every agent has just started.
        check.poll(play.now());
        cluster.runUntil(play.now() + Duration.ofMinutes(1).toNanos());
        Truth.Work migration = new Truth.Work(VM, NODE1, 0, play.now());
        cluster.world().faultRates(new FaultRates(0, 0, 0, 0, 1, 0, 0, 0, 0, 0));

        failACall(cluster.machine(NODE3));
        check.cancelsMigration(migration, NODE2);
        assertThat(violations).singleElement().asString().contains("vm1 is kept from node2");

        failACall(cluster.machine(NODE2));
        check.cancelsMigration(migration, NODE2);
        assertThat(violations).hasSize(1);
        assertThat(judgements.tally().of(Excuse.SEEMS_TO_FAIL)).isEqualTo(1);
    }

    private static void failACall(Machine host) {
        host.hypervisor().forget(host.agent(), new VmId("other"), outcome -> {});
    }

    @Test
    void aSpareHostIsSureOnlyWhileTheOthersHaveRoomInAnyOrder() {
        assertThat(threeHostsWithOneVmEach("8GiB").isSureOfASpareHost()).isTrue();
        assertThat(threeHostsWithOneVmEach("9GiB").isSureOfASpareHost()).isFalse();
    }

    private static Seating threeHostsWithOneVmEach(String memory) {
        String scenario = """
            nodes: [{name: node1, memory: 16GiB}, {name: node2, memory: 16GiB}, {name: node3, memory: 16GiB}]
            vms:
              - {name: vm1, owner: node1, memory: SIZE}
              - {name: vm2, owner: node2, memory: SIZE}
              - {name: vm3, owner: node3, memory: SIZE}
            until: 10s
            """.replace("SIZE", memory);
        return new Seating(new Play(ScenarioReader.read(scenario, Path.of("limits.yaml")), 0).cluster());
    }

    /** Only the check sees the single voter, so the cluster does not add the others again. */
    @Test
    void oneVoterIsTooFewOnceAnotherHostHasBeenFitForFiveMinutes() {
        Play play = tenSeconds("");
        assertThat(play.run()).isEmpty();
        Ensemble records = play.cluster().world().ensemble();
        VoterSet all = records.truth(RecordKey.VOTERS).orElseThrow();
        VoterShortage shortage = new VoterShortage(play.cluster());
        List<Boolean> isNeedless = new ArrayList<>();

        for (int minute = 1; minute <= 7; minute++) {
            play.cluster().runUntil(Duration.ofMinutes(minute).toNanos());
            records.seed(RecordKey.VOTERS, all.without(NODE2).without(NODE3));
            shortage.poll(play.now());
            isNeedless.add(shortage.isNeedless());
            records.seed(RecordKey.VOTERS, all);
        }

        assertThat(isNeedless).containsExactly(false, false, false, false, false, true, true);
    }

    private static Play tenSeconds(String timeline) {
        String cluster = """
            nodes: {count: 3}
            vms: [{name: vm1, owner: node1, possibleOwners: [node1]}]
            until: 10s
            """;
        Play play = new Play(ScenarioReader.read(cluster + timeline, Path.of("limits.yaml")), 0);
        play.cluster().leaps(false);
        return play;
    }
}
