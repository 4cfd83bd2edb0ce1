package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.event.Grounds;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an agent does next about a VM. */
class DutiesTest extends DutiesFixture {

    private static String name(Optional<Duty> duty) {
        return duty.map(found -> found instanceof GuestCall call
                        ? call.kind().name()
                        : found.getClass().getSimpleName())
                .orElse("-");
    }

    @Test
    void filesMoveOnlyOfAGuestThatRunsHereAndIsToGoOn() {
        StoragePlan plan = new StoragePlan("\\\\fs\\fast", new TreeMap<>());
        VmRecord asked = record(phase("placed")).movingStorage(new StorageMove(OPERATION, 1, plan));

        assertThat(name(next(asked, guest(GuestState.RUNNING)))).isEqualTo("MoveStorage");
        assertThat(name(next(asked, guest(GuestState.PAUSED)))).isEqualTo("-");
        assertThat(name(next(asked.withStopRequest(StopRequest.of(OPERATION, false)), guest(GuestState.RUNNING))))
                .isEqualTo("SHUT_DOWN");
        assertThat(asked.stopped(SELF).storageMove()).isEmpty();
        assertThat(asked.claimedBy(SELF, INCARNATION + 1).storageMove()).isPresent();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // phase            absent   RUNNING        PAUSED         OFF      SAVED    INCOMING ARRIVED  DEPARTED
        "assigned,          Store,   Store,         Store,         Store,   FORGET,  Recover, Recover, Recover",
        "placed before,     Store,   Store,         Store,         Store,   Store,   Recover, Recover, Recover",
        "placed,            START,   -,             -,             START,   RESTORE, Recover, Recover, Recover",
        "placed later,      -,       -,             -,             -,       -,       -,       -,       -",
        "leaving,           Recover, Send,          Recover,       Recover, Recover, Recover, Recover, Recover",
        "leaving before,    Recover, Recover,       Recover,       Recover, Recover, Recover, Recover, Recover",
        "coming,            Recover, Recover,       Recover,       Recover, Recover, Recover, Recover, Recover",
        "placed elsewhere,  -,       TURN_OFF_COPY, TURN_OFF_COPY, -,       FORGET,  Recover, Recover, Recover",
        "moving elsewhere,  -,       TURN_OFF_COPY, TURN_OFF_COPY, -,       FORGET,  Recover, Recover, Recover",
        "assigned elsewhere,-,       -,             -,             -,       -,       Recover, Recover, Recover",
        "stopped,           -,       Store,         -,             -,       -,       Recover, Recover, Recover",
        "stopped elsewhere, -,       -,             -,             -,       FORGET,  Recover, Recover, Recover",
    })
    void dutyFollowsFromPhaseAndGuest(
            String phase,
            String absent,
            String running,
            String paused,
            String off,
            String saved,
            String incoming,
            String arrived,
            String departed) {
        VmRecord record = record(phase(phase));
        LocalGuest fresh = LocalGuest.UNKNOWN.withStartable(true);
        List<String> found = new ArrayList<>(List.of(name(next(record, fresh))));
        for (GuestState state : GuestState.values()) {
            found.add(name(next(record, fresh.withState(Optional.of(state)))));
        }

        assertThat(found).containsExactly(absent, running, paused, off, saved, incoming, arrived, departed);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // what is asked        absent RUNNING PAUSED OFF    SAVED  INCOMING ARRIVED DEPARTED
        "shut down,             Store, PT5S,   PT0S,  Store, Store, Recover, Recover, Recover",
        "turn off,              Store, PT0S,   PT0S,  Store, Store, Recover, Recover, Recover",
        "not wanted,            Store, PT5S,   PT0S,  Store, Store, Recover, Recover, Recover",
    })
    void aStopEndsWhateverTheGuestDoes(
            String asked,
            String absent,
            String running,
            String paused,
            String off,
            String saved,
            String incoming,
            String arrived,
            String departed) {
        VmRecord vm = record(phase("placed"));
        VmRecord record = asked.equals("not wanted")
                ? vm.withDesired(DesiredState.OFF)
                : vm.withStopRequest(StopRequest.of(OPERATION, asked.equals("turn off")));
        List<String> found = new ArrayList<>(List.of(stopping(record, LocalGuest.UNKNOWN)));
        for (GuestState state : GuestState.values()) {
            found.add(stopping(record, guest(state)));
        }

        assertThat(found).containsExactly(absent, running, paused, off, saved, incoming, arrived, departed);
    }

    private static String stopping(VmRecord record, LocalGuest guest) {
        Optional<Duty> duty = next(record, guest);
        return duty.get() instanceof GuestCall stop && stop.isStop()
                ? stop.grace().toString()
                : name(duty);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, OFF, false, true",
        "false, true, OFF, false, false",
        "true, false, OFF, false, false",
        "true, true, SAVED, false, true",
        "true, true, OFF, true, false",
        "true, true, SAVED, true, false"
    })
    void aPreparedVmStartsWithItsHostInASuspendedClusterButNotInSafeMode(
            boolean isPrepared, boolean hasBooted, GuestState state, boolean isSafeMode, boolean acts) {
        VmRecord vm = ADDED.withSpec(
                ADDED.spec().withProtectionLevel(ProtectionLevel.MOVED).withPrepareReplica(isPrepared));
        FailoverPolicy enabled = UsualSettings.NEWEST.failover();
        ClusterSettings settings = UsualSettings.NEWEST.withFailover(
                isSafeMode ? enabled.inSafeMode("test") : enabled.suspended(Optional.empty(), "test"));

        Optional<Duty> duty =
                DUTIES.next(record(vm, phase("placed")), guest(state).withIsLostWithHost(hasBooted), settings, NOW);

        assertThat(duty.isPresent()).isEqualTo(acts);
    }

    @Test
    void aClaimNamesThisIncarnationAndKeepsTheGeneration() {
        Duty.Store claim =
                (Duty.Store) next(record(phase("assigned")), LocalGuest.UNKNOWN).orElseThrow();

        assertThat(claim.next().phase()).isEqualTo(new Phase.Placed(SELF, INCARNATION));
        assertThat(claim.next().generation()).isEqualTo(3);
        assertThat(claim.next().revision()).isEqualTo(10);
        assertThat(claim.why()).isEqualTo("is accepted by hv1");
    }

    @Test
    void aNewIncarnationAdoptsWhatTheOneBeforeItOwned() {
        Duty.Store adoption = (Duty.Store)
                next(record(phase("placed before")), guest(GuestState.RUNNING)).orElseThrow();

        assertThat(adoption.next().phase()).isEqualTo(new Phase.Placed(SELF, INCARNATION));
        assertThat(adoption.next().failures()).isEmpty();
        assertThat(adoption.why()).isEqualTo("stays on hv1, whose agent has joined again");
        assertThat(next(adoption.next(), guest(GuestState.RUNNING))).isEmpty();
    }

    @Test
    void aStopThatIsUnderWayIsCarriedOnByTheNextIncarnation() {
        VmRecord record = record(phase("placed before")).withStopRequest(StopRequest.of(OPERATION, false));
        Duty.Store adoption =
                (Duty.Store) next(record, guest(GuestState.RUNNING)).orElseThrow();

        assertThat(next(adoption.next(), guest(GuestState.RUNNING)))
                .contains(GuestCall.stop(ShutdownWait.FIRST_CALL, Grounds.STOP_REQUESTED));
    }

    @Test
    void anEndedStopIsRecordedAndTheRequestIsGone() {
        VmRecord record = record(phase("placed")).withStopRequest(StopRequest.of(OPERATION, false));
        Duty.Store end = (Duty.Store) next(record, guest(GuestState.OFF)).orElseThrow();

        assertThat(end.next().phase()).isEqualTo(new Phase.Stopped(Optional.of(SELF)));
        assertThat(end.next().stopRequest()).isEmpty();
        assertThat(end.next().failed()).isFalse();
        assertThat(end.why()).isEqualTo("is off");
    }

    @Test
    void aGuestIsNeverMadeToRunButUnderAClaimOfThisIncarnation() {
        List<String> phases = List.of(
                "assigned",
                "assigned elsewhere",
                "placed before",
                "placed later",
                "placed elsewhere",
                "leaving",
                "leaving before",
                "coming",
                "moving elsewhere",
                "stopped");
        for (String phase : phases) {
            for (VmRecord vm : preferences()) {
                for (LocalGuest guest : guests()) {
                    assertThat(name(next(record(vm, phase(phase)), guest)))
                            .as("%s, %s, %s", phase, vm, guest)
                            .isNotIn("START", "RESUME", "RESTORE");
                }
            }
        }
    }

    @Test
    void nothingIsStartedThatIsNotWantedOrIsAskedToStop() {
        for (LocalGuest guest : guests()) {
            VmRecord placed = record(phase("placed"));
            assertThat(name(next(placed.withDesired(DesiredState.OFF), guest))).isNotIn("START", "RESUME", "RESTORE");
            assertThat(name(next(placed.withStopRequest(StopRequest.of(OPERATION, false)), guest)))
                    .isNotIn("START", "RESUME", "RESTORE");
        }
    }

    @Test
    void nothingIsDoneWhileAMigrationOfTheVmIsUnderWayHere() {
        for (VmRecord vm : preferences()) {
            for (LocalGuest guest : guests()) {
                for (String phase : List.of("assigned", "placed", "leaving", "coming", "placed elsewhere", "stopped")) {
                    assertThat(next(record(vm, phase(phase)), guest.withHasSession(true)))
                            .isEmpty();
                }
            }
        }
    }

    private static List<VmRecord> preferences() {
        StopRequest request = StopRequest.of(OPERATION, true);
        return List.of(
                ADDED,
                ADDED.withDesired(DesiredState.OFF),
                ADDED.withStopRequest(request),
                ADDED.withFailed(true),
                ADDED.withFailure(new VmFailure(NOW, SELF, "it fell over")));
    }

    private static List<LocalGuest> guests() {
        List<LocalGuest> guests = new ArrayList<>();
        for (boolean startable : new boolean[] {true, false}) {
            LocalGuest guest = LocalGuest.UNKNOWN.withStartable(startable);
            guests.add(guest);
            for (GuestState state : GuestState.values()) {
                guests.add(guest.withState(Optional.of(state)));
                guests.add(guest.withState(Optional.of(state))
                        .withSeen(Optional.of(new LocalGuest.Attempt(OPERATION, 1))));
            }
        }
        return guests;
    }

    @Test
    void anAttemptIsSentOnce() {
        VmRecord record = record(phase("leaving"));
        LocalGuest fresh = guest(GuestState.RUNNING);
        Phase.Migrating migration = (Phase.Migrating) record.phase();

        assertThat(next(record, fresh)).contains(new Duty.Send(migration));
        assertThat(next(record, fresh.withSeen(Optional.of(new LocalGuest.Attempt(OPERATION, 1)))))
                .contains(new Duty.Recover());
    }

    @Test
    void theNextAttemptAndAnotherOperationAreSentAgain() {
        VmRecord record = record(phase("leaving"));
        LocalGuest running = guest(GuestState.RUNNING);

        assertThat(name(next(record, running.withSeen(Optional.of(new LocalGuest.Attempt(OPERATION, 2))))))
                .isEqualTo("Send");
        assertThat(name(next(record, running.withSeen(Optional.of(new LocalGuest.Attempt(new OperationId("1-2"), 1))))))
                .isEqualTo("Send");
    }

    @Test
    void aCopyThatIsTurnedOffSaysToWhomTheRecordGivesTheVm() {
        assertThat(next(record(phase("placed elsewhere")), guest(GuestState.RUNNING)))
                .contains(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        assertThat(next(record(phase("moving elsewhere")), guest(GuestState.PAUSED)))
                .contains(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
    }

    @Test
    void aStoppedVmThatALateCallMayHaveStartedIsTurnedOff() {
        VmRecord stopped =
                record(phase("stopped")).withDesired(DesiredState.OFF).stopped(SELF);
        LocalGuest running = guest(GuestState.RUNNING);
        LocalGuest late = running.withLateStartUntil(Optional.of(NOW.plusSeconds(60)));

        assertThat(next(stopped, running)).as("a person may have started it").isEmpty();
        assertThat(name(next(stopped, late))).isEqualTo("TURN_OFF_COPY");
        assertThat(DUTIES.next(stopped, late, UsualSettings.NEWEST, NOW.plusSeconds(60)))
                .as("much later that is no explanation")
                .isEmpty();
    }

    /** As long as it executes here, nobody else may have it. */
    @Test
    void aGuestAssignedElsewhereIsLeftAloneUnlessAStartFailedHere() {
        VmRecord stopped =
                record(phase("stopped")).withDesired(DesiredState.RUNNING).stopped(SELF);
        LocalGuest running = guest(GuestState.RUNNING);

        assertThat(next(stopped, running))
                .contains(new Duty.Store(
                        stopped.assignedTo(SELF).claimedBy(SELF, INCARNATION), "runs here again, as desired"));
        assertThat(name(next(stopped, running.withLateStartUntil(Optional.of(NOW.plusSeconds(60))))))
                .isEqualTo("TURN_OFF_COPY");
    }

    @Test
    void theSameQuestionHasTheSameAnswer() {
        for (LocalGuest guest : guests()) {
            VmRecord record = record(phase("placed"));
            assertThat(next(record, guest)).isEqualTo(next(record, guest));
        }
    }

    @ParameterizedTest
    @CsvSource({"placed elsewhere, true, HAND_OVER", "placed elsewhere, false, -", "assigned elsewhere, true, -"})
    void savedMemoryGoesOnlyToTheVeryNextOwnerOnceThatHasClaimedTheVm(String phase, boolean isLastHere, String duty) {
        assertThat(name(DUTIES.handOver(
                        record(phase(phase)), guest(GuestState.SAVED).withIsLastHere(isLastHere))))
                .isEqualTo(duty);
    }
}
