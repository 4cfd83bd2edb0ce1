package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.engine.migration.RefusalCause;
import io.drover.hypervisor.HostFacts;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Migrations that go well, are refused, cancelled or too slow. */
class MigrationsTest extends TwoAgents {
    // ---- the way it should go

    @Test
    void anAcceptedGuestRunsOnTheTargetAndTheRecordSaysSoWithTheFigures() {
        begin();
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 1));
        assertThat(record().generation()).isEqualTo(2);
        assertThat(b.guest(VM)).contains(GuestState.RUNNING);
        assertThat(a.guest(VM)).isEmpty();
        MigrationResult result = record().lastMigration().orElseThrow();
        assertThat(result.outcome()).isEqualTo(MigrationResult.Outcome.SUCCEEDED);
        assertThat(result.hypervisorTime()).isEqualTo(Duration.ofMillis(7));
        assertThat(result.bytes()).isEqualTo(1000);
        assertThat(result.blackout()).isPositive().isLessThan(result.duration());
        assertThat(a.results).containsExactly(result);
        assertThat(a.progress).isNotEmpty();
        assertThat(b.promisedMemory()).isZero();
    }

    @Test
    void anAtomicHypervisorsGuestIsCommittedWhereItRuns() {
        close();
        open(true);
        begin();
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 1));
        assertThat(b.guest(VM)).contains(GuestState.RUNNING);
        assertThat(a.guest(VM)).isEmpty();
    }

    @Test
    void theSourceSaysHowFarTheCopyIsAndTheTargetKeepsItsPromise() {
        hosts.hold(FakeHosts.Gate.COPY);
        begin();
        await().until(() -> !a.progress.isEmpty());
        assertThat(a.progressOf(VM).orElseThrow().percent()).isEqualTo(50);
        assertThat(a.isMoving(VM) && b.isMoving(VM)).isTrue();
        assertThat(b.progressOf(VM)).as("it sends nothing").isEmpty();
        assertThat(b.promisedMemory()).isEqualTo(MEMORY);
        hosts.release(FakeHosts.Gate.COPY);
        settled(a, b);
    }

    @Test
    void aMoveThatIsAskedForAgainWhileItIsUnderWayIsMadeOnce() {
        hosts.hold(FakeHosts.Gate.COPY);
        begin();
        await().until(() -> !a.progress.isEmpty());
        a.begin(records.find(RecordKey.of(VM)).orElseThrow());
        hosts.release(FakeHosts.Gate.COPY);
        settled(a, b);
        assertThat(a.host.sendings).hasValue(1);
        assertThat(a.results).hasSize(1);
        assertThat(b.refusals).isEmpty();
    }

    @Test
    void aPlannedVmIsAdaptedAtTheTargetBeforeTheGuestArrives() {
        a.host.isPreparing = true;
        begin();
        settled(a, b);
        assertThat(b.host.fitted).containsExactly(spec());
        assertThat(b.host.expected).isEmpty();
        assertThat(b.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestStaysWhereWhatWasPreparedForItDoesNotFit() {
        a.host.isPreparing = true;
        b.host.isFittingFailing = true;
        begin();
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(A, 1));
        assertThat(a.guest(VM)).contains(GuestState.RUNNING);
        assertThat(b.guest(VM)).isEmpty();
        assertThat(record().lastMigration().orElseThrow().reason()).contains("b: no switch for 'Old'");
    }

    // ---- refusals

    /** Causes that do not go away by themselves. */
    private static final Set<RefusalCause> LASTING = EnumSet.of(
            RefusalCause.INCOMPATIBLE_CPU,
            RefusalCause.STORAGE_UNREACHABLE,
            RefusalCause.NETWORK_MISSING,
            RefusalCause.TRANSPORT_UNSUPPORTED);

    static Stream<Arguments> refusals() {
        return Stream.of(
                refusal(RefusalCause.NOT_ENOUGH_MEMORY, test -> test.b.host.memoryFree = MEMORY - 1),
                refusal(RefusalCause.NO_SLOT, test -> test.fillSlots()),
                refusal(RefusalCause.INCOMPATIBLE_CPU, test -> test.b.facts = facts(List.of(), "pc-1", List.of("lan"))),
                refusal(RefusalCause.STORAGE_UNREACHABLE, test -> test.b.host.unreachable.add("/disks/vm1")),
                refusal(
                        RefusalCause.NETWORK_MISSING,
                        test -> test.b.facts = facts(List.of("aes"), "pc-1", List.of("other"))),
                refusal(
                        RefusalCause.TRANSPORT_UNSUPPORTED,
                        test -> test.b.facts = facts(List.of("aes"), "pc-2", List.of("lan"))),
                refusal(RefusalCause.NOT_ACCEPTING, test -> test.b.notAccepting = Optional.of("it is draining")),
                refusal(RefusalCause.HYPERVISOR_FAILED, test -> test.b.host.isReceiveFailing = true),
                refusal(RefusalCause.HYPERVISOR_FAILED, test -> test.b.host.isSilent = true),
                refusal(RefusalCause.HYPERVISOR_FAILED, test -> test.b.host.put(VM, GuestState.DEPARTED)),
                refusal(RefusalCause.NO_LEASE, test -> test.b.isLeaseHeld = false),
                refusal(RefusalCause.STALE_RECORD, test -> test.b.voidAttempt(VM, OPERATION, 1)));
    }

    private static Arguments refusal(RefusalCause cause, Consumer<MigrationsTest> arrange) {
        return Arguments.of(cause, !LASTING.contains(cause), arrange);
    }

    private static HostFacts facts(List<String> cpu, String machine, List<String> networks) {
        return new HostFacts(1L << 30, 4, cpu, machine, "fake/tcp", networks, "1");
    }

    private void fillSlots() {
        b.settings = ClusterSettingsBuilder.builder(UsualSettings.NEWEST)
                .migrationsPerNode(1)
                .downtimeLimit(Duration.ofMillis(100))
                .build();
        VmSpec other = VmSpec.of(new VmId("other"), MEMORY);
        hosts.host(A).put(other.id(), GuestState.RUNNING);
        hosts.hold(FakeHosts.Gate.COPY);
        begin(other);
        await().until(() -> b.isMoving(other.id()));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aRefusalIsTypedAndLeavesTheGuestRunningAtTheSource(
            RefusalCause cause, boolean isRetryable, Consumer<MigrationsTest> arrange) {
        arrange.accept(this);
        begin();
        await().until(() -> record().phase().equals(new Phase.Placed(A, 1)));
        // The source is told before the figures are.
        await().until(() -> !b.refusals.isEmpty());
        assertThat(b.refusals).containsExactly(cause);
        assertThat(record().lastMigration()).hasValueSatisfying(result -> {
            assertThat(result.outcome())
                    .isEqualTo(
                            cause == RefusalCause.NO_SLOT
                                    ? MigrationResult.Outcome.NO_SLOT
                                    : MigrationResult.Outcome.FAILED);
            assertThat(result.reason()).contains("b");
            assertThat(result.remedy()).isNotEmpty();
            assertThat(result.retryable()).isEqualTo(isRetryable);
        });
        assertThat(a.guest(VM)).contains(GuestState.RUNNING);
        await().until(() -> !a.isMoving(VM) && !b.isMoving(VM));
    }

    @Test
    void twoOffersAreNotPromisedTheSameMemory() {
        b.host.memoryFree = MEMORY + MEMORY / 2;
        hosts.hold(FakeHosts.Gate.COPY);
        VmSpec other = VmSpec.of(new VmId("other"), MEMORY);
        hosts.host(A).put(other.id(), GuestState.RUNNING);
        begin(other);
        await().until(() -> b.isMoving(other.id()));
        begin();
        await().until(() -> !b.refusals.isEmpty());
        assertThat(b.refusals).containsExactly(RefusalCause.NOT_ENOUGH_MEMORY);
        assertThat(b.promisedMemory()).isEqualTo(MEMORY);
    }

    @Test
    void anAttemptIsTakenOnlyOnce() {
        hosts.hold(FakeHosts.Gate.COPY);
        begin();
        await().until(() -> !a.progress.isEmpty());
        a.cancel(VM, OPERATION, 1);
        settled(a, b);
        begin();
        await().until(() -> !b.refusals.isEmpty());
        assertThat(b.refusals).containsExactly(RefusalCause.STALE_RECORD);
    }

    @Test
    void anAttemptThatWasRefusedMayBeOfferedAgain() {
        b.notAccepting = Optional.of("it is draining");
        begin();
        settled(a, b);
        b.notAccepting = Optional.empty();
        begin();
        await().until(() -> b.guest(VM).equals(Optional.of(GuestState.RUNNING)));
        settled(a, b);
    }

    // ---- cancel and time limit

    @Test
    void aCancelDuringTheCopyLeavesTheGuestAtTheSource() {
        hosts.hold(FakeHosts.Gate.COPY);
        begin();
        await().until(() -> !a.progress.isEmpty());
        a.cancel(VM, OPERATION, 1);
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(A, 1));
        assertThat(record().lastMigration().orElseThrow().outcome()).isEqualTo(MigrationResult.Outcome.CANCELLED);
        assertThat(a.guest(VM)).contains(GuestState.RUNNING);
        assertThat(b.guest(VM)).isEmpty();
    }

    @Test
    void aCancelAfterTheSwitchOverBeganIsTooLateAndTheMigrationGoesOn() {
        hosts.hold(FakeHosts.Gate.SWITCH);
        begin();
        await().until(() -> a.guest(VM).equals(Optional.of(GuestState.PAUSED)));
        // The pause is told before the gate; the cancel comes after it on the same loop.
        a.cancel(VM, OPERATION, 1);
        await().until(() -> a.log.says("too late"));
        hosts.release(FakeHosts.Gate.SWITCH);
        settled(a, b);
        assertThat(record().phase()).isEqualTo(new Phase.Placed(B, 1));
    }

    @Test
    void aCopyThatDoesNotConvergeIsEndedAndSaysWithWhichFigures() {
        a.settings = ClusterSettingsBuilder.builder(UsualSettings.NEWEST)
                .downtimeLimit(Duration.ofMillis(100))
                .migrationTimeout(Duration.ofMillis(300))
                .build();
        hosts.hold(FakeHosts.Gate.COPY);
        begin();
        settled(a, b);
        MigrationResult result = record().lastMigration().orElseThrow();
        assertThat(result.reason()).contains("did not converge", "dirties 10.0 MB/s", "link 5.0 MB/s");
        assertThat(result.remedy()).contains("migrationBandwidth", "downtimeLimit");
        assertThat(a.guest(VM)).contains(GuestState.RUNNING);
    }
}
