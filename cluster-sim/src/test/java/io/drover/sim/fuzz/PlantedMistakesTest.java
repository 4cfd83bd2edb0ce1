package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes in production code, as somebody who is tired makes them, are found by random histories. */
@Tag("search")
class PlantedMistakesTest {
    private static final String HOLDER = "engine.lease.LeaseHolder";
    private static final String COUNT = "ends[known - needed]";

    @TempDir
    private Path folder;

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                new PlantedMistake(
                        "one voter's promise is a lease", HOLDER, COUNT, "ends[known - 1]", Profile.VOTERS, 60),
                new PlantedMistake(
                        "the first of a majority's promises to end is the proof",
                        "engine.lease.ReleaseProof",
                        "ends.get(voters.majority() - 1)",
                        "ends.get(0)",
                        Profile.LEASES,
                        60),
                new PlantedMistake(
                        "a fencing device that does not answer says off",
                        "engine.coordinator.failover.Fencing",
                        "said.state() == PowerState.OFF",
                        "said.state() != PowerState.ON",
                        Profile.FENCING,
                        60),
                new PlantedMistake(
                        "voters change again before a lease has passed, and not after",
                        "engine.coordinator.failover.Voters",
                        ".compareTo(rest) >= 0",
                        ".compareTo(rest) <= 0",
                        Profile.VOTERS,
                        60),
                new PlantedMistake(
                        "a node that is being fenced is gone already",
                        "engine.coordinator.view.NodeStates",
                        "return record.fencing() == FencingState.FENCED || record.fencing() == FencingState.LEFT;",
                        "return record.fencing() != FencingState.CLEAR;",
                        Profile.PARTITIONS,
                        60),
                new PlantedMistake(
                        "that the lease pauses a guest is not put on record",
                        "engine.agent.SelfFencing",
                        "core.markHold();\n            actions.call(",
                        "actions.call(",
                        Profile.LEASES,
                        60),
                new PlantedMistake(
                        "a source takes its guest back when the stream breaks after the hand-over",
                        "engine.migration.SourceMigration",
                        "if (state == State.OFFERED) {\n            takeBack(true, broken);",
                        "if (state != State.SENDING) {\n            takeBack(true, broken);",
                        Profile.HANDOVERS,
                        60),
                new PlantedMistake(
                        "a write of the last epoch keeps the coordinator's seat busy for ever",
                        "node.seat.CoordinatorSeat",
                        "            storing = 0;\n",
                        "",
                        Profile.ZOOKEEPER,
                        500),
                new PlantedMistake(
                        "a read that fails is forgotten, and the coordinator decides on a part of the records",
                        "node.seat.RecordMirror",
                        "            isIncomplete = true;\n            log.detail",
                        "            log.detail",
                        Profile.ZOOKEEPER,
                        500),
                new PlantedMistake(
                        "a guest begins to execute although the lease has ended since that was decided",
                        "node.guests.LeasePermits",
                        " && isLeaseHeld()",
                        "",
                        Profile.FREEZES,
                        500),
                new PlantedMistake(
                        "a lease is counted from the answer, not from the question",
                        "node.lease.LeaseKeeper",
                        "holder.granted(voter, sentAt,",
                        "holder.granted(voter, loop.nanos(),",
                        Profile.LEASES,
                        500),
                new PlantedMistake(
                        "a call that has failed counts as done in a move",
                        "node.move.MoveSession",
                        "failure -> failed(act, failure))",
                        "failure -> new MigrationEvent.ActDone(act))",
                        Profile.HOSTS,
                        500),
                new PlantedMistake(
                        "the guard looks for guests once and never again",
                        "node.guard.Guard",
                        "            listing = 0;\n            guests",
                        "            guests",
                        Profile.FREEZES,
                        500));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeInProductionCodeIsFound(PlantedMistake mistake) throws Exception {
        assertThat(mistake.search(folder))
                .as(mistake + ": in " + mistake.seeds() + " histories of " + mistake.profile())
                .isPresent();
    }

    @Test
    void withoutAMistakeNothingIsFound() throws Exception {
        assertThat(new PlantedMistake("nothing", HOLDER, COUNT, COUNT, Profile.VOTERS, 5).search(folder))
                .isEmpty();
    }

    @Test
    void aMistakeThatNoLongerFitsNamesTheFileThatHasChanged() {
        PlantedMistake mistake = new PlantedMistake("old", HOLDER, "gone since", "", Profile.VOTERS, 1);
        assertThatThrownBy(() -> mistake.search(folder)).hasMessageContaining("LeaseHolder.java has changed");
    }
}
