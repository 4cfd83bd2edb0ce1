package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.ScenarioReader;
import io.drover.sim.shell.Defects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories find the mistakes that a tired programmer makes. */
@Tag("release")
class PlantedMistakesTest {
    private static final String HOLDER = "engine.lease.LeaseHolder";
    private static final String RULE = "engine.coordinator.failover.FencingRule";
    private static final String REPORTS = "engine.coordinator.requests.TurnReports";
    private static final String TRIALS = "engine.coordinator.scheduling.automatic.HostTrials";
    private static final String AFTER_UPDATE = "engine.coordinator.status.HostAfterUpdate";
    private static final String OLD_COPIES = "engine.coordinator.view.OldCopies";
    private static final String COUNT = "ends[known - needed]";
    private static final String STAGES = "engine.coordinator.scheduling.operations.PlannedFailoverStages";
    private static final String EVIDENCE = "engine.coordinator.view.PlannedFailovers";

    @TempDir
    private Path folder;

    static Stream<Arguments> mistakes() {
        return Stream.of(
                        mistakesInFencing(),
                        mistakesInLimits(),
                        mistakesInFiles(),
                        mistakesInOwnership(),
                        mistakesInGuests(),
                        mistakesInLocalVms(),
                        mistakesInUpdates(),
                        mistakesInHistory(),
                        mistakesInPlannedFailovers(),
                        mistakesInPreviews())
                .flatMap(Function.identity());
    }

    private static Stream<Arguments> mistakesInPreviews() {
        return Stream.of(Arguments.of(
                new PlantedMistake(
                        "a drain chooses its hosts anew instead of keeping to its preview",
                        "engine.coordinator.scheduling.automatic.JointPlan",
                        "if (previewed.isEmpty())",
                        "if (!hosts.isEmpty())"),
                "drain-keeps-to-its-preview.yaml"));
    }

    private static Stream<Arguments> mistakesInHistory() {
        return Stream.of(
                mistake(
                        "a host's log does not shorten an outage",
                        "api.history.VmTimeline",
                        "runs.add(run, entry.since(), entry.until());",
                        "",
                        Profile.PARTITIONS,
                        100),
                mistake(
                        "a returning host's last poll moves an outage",
                        "api.history.VmTimeline",
                        ".setUntil(Times.toProto(until))",
                        "",
                        Profile.CRASHES,
                        100));
    }

    private static Stream<Arguments> mistakesInUpdates() {
        return Stream.of(
                mistake(
                        "an updated host's VMs need not run",
                        AFTER_UPDATE,
                        "if (isLeftToAPerson(vm))",
                        "if (isLeftToAPerson(vm) || !Reports.isWorking(view, vm))",
                        Profile.WINDOWS,
                        100),
                mistake(
                        "an updated host's VMs need not be ready",
                        AFTER_UPDATE,
                        "StartOrder.whyNotReady(view, vm).map(",
                        "Optional.<String>empty().map(",
                        Profile.WINDOWS,
                        100),
                mistake(
                        "an updated host need not rejoin its Windows cluster",
                        AFTER_UPDATE,
                        "return absence;",
                        "return Optional.empty();",
                        Profile.WINDOWS,
                        100),
                // An update waits for a repair before it asks, so random histories hardly ever meet a refusal.
                Arguments.of(
                        new PlantedMistake(
                                "a refused pause is not repeated",
                                "node.NodePauses",
                                "current.repeatAt = loop.instant().plus(REPEAT_AFTER);",
                                ""),
                        "windows/refused-pause-is-repeated.yaml"));
    }

    private static Stream<Arguments> mistakesInProofs() {
        return Stream.of(
                lapse(
                        "a resume proves a host",
                        REPORTS,
                        "isProvenLate(turn.get(), report, guests)",
                        "report.endedAt().isPresent() && !turn.get().host().record().isPausedByUpdate()",
                        "resume-proves-nothing"),
                lapse(
                        "a cancelled turn needs no trials",
                        REPORTS,
                        "&& observed.hasPassed()",
                        "&& observed.isApplied() || new RollingUpdateState(turn.view()).run().wasCancelledAt(observed.node())",
                        "cancellation-proves-nothing"),
                lapse(
                        "a host without a test VM needs no start",
                        TRIALS,
                        "report.hasStartedAVm() || report.after()",
                        "!report.hasStartedBefore() || report.after()",
                        "no-test-vm-proves-nothing"),
                lapse(
                        "a start that fails after the update passes",
                        REPORTS,
                        "report.withAfter(test)",
                        "report.withAfter(Optional.of(TestStart.STARTED))",
                        "resume-proves-nothing"),
                lapse(
                        "a host to which no VM returns needs no migration",
                        TRIALS,
                        "|| hasArrival();",
                        "|| hasArrival() || moves().anyMatch(move -> move.shownSteps().isEmpty());",
                        "another-vm-makes-the-trial"));
    }

    private static Stream<Arguments> mistakesInPlannedFailovers() {
        return Stream.of(
                mistake(
                        "a VM whose replication is not reversed returns to its old copy",
                        STAGES,
                        "round.put(with(vm, ended),",
                        "round.put(with(last == Stage.NOT_REVERSED ? vm.stopped(planned.source()) : vm, ended),",
                        Profile.PLANNED_FAILOVERS,
                        400),
                mistake(
                        "the last changes count as sent once the source has answered",
                        EVIDENCE,
                        "ReplicaOrder.Kind.SYNCHRONIZE)",
                        "ReplicaOrder.Kind.SYNCHRONIZE).isPresent() || Optional.<ReplicaResult>empty()",
                        Profile.PLANNED_FAILOVERS,
                        400),
                mistake(
                        "the preparation is cancelled after the failover",
                        "engine.coordinator.PlannedFailoverOrders",
                        "case REVERSING -> Optional.of(Kind.READ);",
                        "case REVERSING -> Optional.of(Kind.CANCEL);",
                        Profile.PLANNED_FAILOVERS,
                        400),
                mistake(
                        "replication is reversed onto a copy that is no longer prepared",
                        EVIDENCE,
                        "old.isPrepared() ||",
                        "old.isOff() ||",
                        Profile.PLANNED_FAILOVERS,
                        400),
                mistake(
                        "a guest is shut down without the hosts' checks",
                        STAGES,
                        "PlannedFailoverWaits.of(round, vm, planned).isEmpty()",
                        "true",
                        Profile.PLANNED_FAILOVERS,
                        400),
                mistake(
                        "the loss of the source turns a planned failover into an unplanned one",
                        STAGES,
                        ".findFirst();\n        if (failure.isPresent())",
                        ".findFirst(); if (isGone(planned.source()) && replica.isPresent()) commit(replica.get());"
                                + " else if (failure.isPresent())",
                        Profile.PLANNED_FAILOVERS,
                        400));
    }

    private static Stream<Arguments> mistakesInLocalVms() {
        return Stream.of(
                mistake(
                        "a host's shutdown takes local VMs away from Hyper-V",
                        "engine.coordinator.scheduling.targets.ShutdownRules",
                        "report.abilities().hasRegistrations()",
                        "false",
                        Profile.REPLICAS,
                        100),
                mistake(
                        "the last host to shut down does not wait for the replica's host",
                        "engine.coordinator.view.UnheardReplicas",
                        "copy.clearance().wasAlone() || isAlone(view)",
                        "false",
                        Profile.REPLICAS,
                        100),
                // Few random histories keep a host cut off for longer than the start delay.
                Arguments.of(
                        new PlantedMistake(
                                "an old copy keeps running beside the recovered VM",
                                OLD_COPIES,
                                "CopyStates.works(view, vm)",
                                "false"),
                        "replicas/unprepared-copy-starts-later.yaml"),
                mistake(
                        "an old copy is saved although the recovered VM is off",
                        OLD_COPIES,
                        "CopyStates.works(view, vm)",
                        "true",
                        Profile.REPLICAS,
                        100));
    }

    private static Stream<Arguments> mistakesInLimits() {
        return Stream.of(
                mistake(
                        "a guest that uses its disks counts as idle",
                        "engine.agent.ShutdownWait",
                        "diskRequests.equals(progress.diskRequests())",
                        "true",
                        Profile.SLOW,
                        100),
                mistake(
                        "the progress of a migration extends nothing",
                        "engine.migration.LastProgress",
                        "advances ? now : at",
                        "at",
                        Profile.SLOW,
                        100));
    }

    private static Stream<Arguments> mistakesInFencing() {
        return Stream.of(
                mistake(
                        "a VM fails over to its replica although its host has just rejoined",
                        "engine.coordinator.scheduling.operations.ReplicaFailoverSteps",
                        "Set.of(source, target)",
                        "Set.of(target)",
                        Profile.REPLICAS,
                        200),
                mistake(
                        "an expired lease lets a VM fail over to its replica",
                        "engine.coordinator.scheduling.targets.ReplicaRules",
                        "!PowerReadings.isOffNow(host, view)",
                        "false",
                        Profile.REPLICAS,
                        60),
                mistake(
                        "a host that is off keeps its handles",
                        RULE,
                        "true, HandleLimit.UNLIMITED",
                        "true, HandleLimit.NEVER",
                        Profile.SILENCE,
                        500),
                mistake(
                        "free disks release no VM",
                        RULE,
                        "new Ruling(isLeaseOver, closing",
                        "new Ruling(false, closing",
                        Profile.SILENCE,
                        500),
                mistake(
                        "disks that are not known to be open count as free",
                        RULE,
                        "evidence.disks == DiskUse.FREE",
                        "evidence.disks != DiskUse.OPEN",
                        Profile.SILENCE,
                        500),
                mistake(
                        "the probes of a silent host are not awaited",
                        RULE,
                        "evidence.host == Liveness.UNCHECKED",
                        "false",
                        Profile.SILENCE,
                        500),
                mistake(
                        "a host with signs of life loses its VMs",
                        RULE,
                        "host == Liveness.ALIVE ||",
                        "",
                        Profile.SILENCE,
                        500),
                mistake(
                        "a host with signs of life is never powered off",
                        RULE,
                        "HandleLimit.NEVER, isPowerOffUseful(evidence)",
                        "HandleLimit.NEVER, false",
                        Profile.SILENCE,
                        500),
                mistake(
                        "a host is powered off for a VM that would not start elsewhere",
                        RULE,
                        "case NONE -> false",
                        "case NONE -> true",
                        Profile.SILENCE,
                        500),
                mistake(
                        "a host with other VMs gets no time to save its highly available ones",
                        "engine.coordinator.failover.TimeToSave",
                        "time.isZero() ||",
                        "true ||",
                        Profile.SILENCE,
                        500),
                mistake(
                        "an unreachable host keeps its handles",
                        RULE,
                        "? HandleLimit.ONCE",
                        "? HandleLimit.NEVER",
                        Profile.SILENCE,
                        500),
                mistake(
                        "handles that reappear are closed again",
                        RULE,
                        "? HandleLimit.ONCE",
                        "? HandleLimit.UNLIMITED",
                        Profile.SILENCE,
                        500),
                mistake(
                        "strict fencing takes an unreachable host for dead",
                        RULE,
                        "isStrict && host",
                        "false && host",
                        Profile.SILENCE,
                        500),
                mistake(
                        "whoever answers at a host's address is that host",
                        "node.EndpointProbes",
                        "identity.equals(Optional.of(endpoint.identity()))",
                        "identity.isPresent()",
                        Profile.SILENCE,
                        500));
    }

    private static Stream<Arguments> mistakesInFiles() {
        return Stream.of(
                mistake(
                        "an unknown error on the share selects an import in place",
                        "hyperv.failover.FailoverFiles",
                        "switch (ShareFailures.kind(e))",
                        "switch (ShareFailures.kind(e) == ShareException.Kind.UNKNOWN ? ShareException.Kind.FULL :"
                                + " ShareFailures.kind(e))",
                        Profile.FILES,
                        500),
                mistake(
                        "a registration runs although its configuration has been replaced",
                        "hyperv.failover.StartSequence",
                        "files.refuseSuperseded(vm, definition);",
                        "",
                        Profile.FILES,
                        500),
                mistake(
                        "a registration that names no disks has no checkpoints to merge",
                        "hyperv.failover.FailoverFiles",
                        "mark.ifPresent(found -> named.addAll(found.checkpointDisks()));",
                        "",
                        Profile.FILES,
                        500),
                mistake(
                        "a memory file is not looked for under its retired name",
                        "hyperv.files.LargeFiles",
                        ", transfer.source() + RetiredDefinitions.RETIRED",
                        "",
                        Profile.FILES,
                        500),
                mistake(
                        "the list of pending files is deleted before they are moved",
                        "hyperv.files.LargeFiles",
                        "List<Transfer> toCopy =",
                        "files.delete(note.get().file()); List<Transfer> toCopy =",
                        Profile.FILES,
                        500),
                mistake(
                        "a look at a disk that ends in an error has reached it",
                        "node.DiskPolls",
                        "failure == null ? found : DiskAccess.UNKNOWN",
                        "failure == null ? found : DiskAccess.READ",
                        Profile.SHARES,
                        500));
    }

    private static Stream<Arguments> mistakesInOwnership() {
        return Stream.of(
                mistake("one voter's promise is a lease", HOLDER, COUNT, "ends[known - 1]", Profile.VOTERS, 60),
                mistake(
                        "the first of a majority's promises to end is the proof",
                        "engine.lease.ReleaseProof",
                        "ends.get(voters.majority() - 1)",
                        "ends.get(0)",
                        Profile.LEASES,
                        500),
                mistake(
                        "a fencing device that does not answer says off",
                        "engine.coordinator.failover.Fencing",
                        "said.state() == PowerState.OFF",
                        "said.state() != PowerState.ON",
                        Profile.FENCING,
                        60),
                mistake(
                        "voters change again before a lease has passed, and not after",
                        "engine.coordinator.failover.Voters",
                        ".compareTo(rest) >= 0",
                        ".compareTo(rest) <= 0",
                        Profile.VOTERS,
                        60),
                mistake(
                        "a node is fenced before its lease has ended",
                        "engine.coordinator.failover.Fencing",
                        ".filter(at -> !view.now().isBefore(at))",
                        "",
                        Profile.PARTITIONS,
                        60),
                mistake(
                        "that the lease pauses a guest is not put on record",
                        "engine.agent.SelfFencing",
                        "core.markHold();\n            vm.escalation.pauseBegins(",
                        "vm.escalation.pauseBegins(",
                        Profile.LEASES,
                        60),
                mistake(
                        "a source takes its guest back when the stream breaks after the hand-over",
                        "engine.migration.SourceMigration",
                        "if (state == State.OFFERED) {\n            takeBack(true, broken);",
                        "if (state != State.SENDING) {\n            takeBack(true, broken);",
                        Profile.HANDOVERS,
                        60),
                mistake(
                        "a write of the last epoch keeps the coordinator's seat busy for ever",
                        "node.seat.CoordinatorSeat",
                        "            storing = 0;\n",
                        "",
                        Profile.ZOOKEEPER,
                        500),
                mistake(
                        "a read that fails is forgotten, and the coordinator decides on a part of the records",
                        "node.seat.RecordMirror",
                        "            isIncomplete = true;\n            log.detail",
                        "            log.detail",
                        Profile.ZOOKEEPER,
                        500),
                mistake(
                        "a guest begins to execute although the lease has ended since that was decided",
                        "node.guests.LeasePermits",
                        " && isLeaseHeld()",
                        "",
                        Profile.FREEZES,
                        500),
                mistake(
                        "a lease is counted from the answer, not from the question",
                        "node.lease.LeaseKeeper",
                        "holder.granted(voter, sentAt,",
                        "holder.granted(voter, loop.nanos(),",
                        Profile.LEASES,
                        500),
                mistake(
                        "a call that has failed counts as done in a move",
                        "node.move.MoveSession",
                        "failure -> failed(act, failure))",
                        "failure -> new MigrationEvent.ActDone(act))",
                        Profile.HOSTS,
                        500));
    }

    private static Stream<Arguments> mistakesInGuests() {
        return Stream.of(
                mistake(
                        "a turn-off for the lease is not noted",
                        "node.watchdog.TurnOffNotes",
                        ".forEach(noted::add)",
                        ".skip(1).forEach(noted::add)",
                        Profile.RELEASES,
                        500),
                mistake(
                        "the guard turns guests off without having tried to pause them",
                        "engine.watchdog.WatchdogRules",
                        "if (needsPause(vm, now) &&",
                        "if (needsPause(vm, now) && isAssumed &&",
                        Profile.FREEZES,
                        60),
                // In random histories, a guest hardly ever begins to run after the lease while its agent hangs.
                Arguments.of(
                        new PlantedMistake(
                                "the watchdog process looks for guests once and never again",
                                "node.watchdog.Watchdog",
                                "            listing = 0;\n            guests",
                                "            guests"),
                        "regressions/watchdog-process-goes-on-looking-for-guests.yaml"),
                mistake(
                        "a guest that somebody has moved here is taken for a copy",
                        "engine.agent.OutsideActs",
                        "} else if (isStray(vm)) {",
                        "} else if (false) {",
                        Profile.OUTSIDER,
                        60),
                mistake(
                        "the end of a lease proves that a VM without one is off",
                        "engine.coordinator.failover.SilentHost",
                        "if (vm.spec().isUnleased() &&",
                        "if (false &&",
                        Profile.OUTSIDER,
                        60),
                mistake(
                        "every clustered guest is put under the lease",
                        "engine.agent.ClusteredGuests",
                        "return spec.isUnleased() && !isToBeCovered(spec);",
                        "return false;",
                        Profile.OUTSIDER,
                        60),
                mistake(
                        "a guard goes by names, and so misses a VM that was renamed",
                        "model.vm.ProtectedGuests",
                        "byIdentifier.get(identifier.toUpperCase(Locale.ROOT))",
                        "byIdentifier.get(\"\")",
                        Profile.IDENTITIES,
                        500),
                mistake(
                        "a guard takes a namesake for the VM",
                        "model.vm.ProtectedGuests",
                        "entry(vm).orElseThrow().mayBe(identifier)",
                        "true",
                        Profile.IDENTITIES,
                        500),
                mistake(
                        "an agent that remembers nothing takes every guest for protected",
                        "engine.agent.ClusteredGuests",
                        "|| !listed.contains(vm.id);",
                        "|| !(listed.contains(vm.id) || core.lease.isYetToCome());",
                        Profile.IDENTITIES,
                        500),
                mistake(
                        "a guard without identifiers holds every guest",
                        "model.vm.ProtectedGuests",
                        "public Optional<VmId> vmOf(VmId name, String identifier) {",
                        "public Optional<VmId> vmOf(VmId name, String identifier) { if (identifier.isEmpty()) return"
                                + " Optional.of(name);",
                        Profile.IDENTITIES,
                        500),
                mistake(
                        "a host's shutdown moves a VM that somebody has saved",
                        "model.vm.VmRecord",
                        "isParked() || has(OutsideAct.Kind.SAVED)",
                        "isParked()",
                        Profile.MEMORY,
                        500),
                mistake(
                        "a guard turns off a paused guest that nobody asks for",
                        "engine.watchdog.PausedGuest",
                        "isWanted && isHopeless",
                        "isHopeless",
                        Profile.MEMORY,
                        500),
                mistake(
                        "a drain restarts a VM elsewhere without being forced",
                        "engine.coordinator.scheduling.targets.LeavingSteps",
                        "if (operation.policy().force()",
                        "if (true",
                        Profile.MOVES,
                        200),
                mistake(
                        "a watched VM is restarted",
                        "engine.agent.OutsideActs",
                        "record.spec().isWatched() ? watch(vm, record) : saved(vm, record)",
                        "saved(vm, record)",
                        Profile.OUTSIDER,
                        200));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"mistakesInFencing", "mistakesInLimits", "mistakesInFiles"})
    void aMistakeInFencingLimitsOrFilesIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInOwnership")
    void aMistakeInOwnershipIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInGuests")
    void aMistakeAboutGuestsIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInHistory")
    void aMistakeInTheHistoryIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertThat(mistake.run(folder, Search.class, histories))
                .get()
                .asString()
                .contains("outages are true and final");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInUpdates")
    void aMistakeInRollingUpdatesIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInProofs")
    void aMistakeInTheProofOfAHostIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertThat(mistake.run(folder, Search.class, histories))
                .get()
                .asString()
                .contains("a bad patch is contained");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInPlannedFailovers")
    void aMistakeInPlannedFailoversIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInLocalVms")
    void aMistakeAboutLocalVmsIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesInPreviews")
    void aMistakeInPreviewsIsFound(PlantedMistake mistake, String histories) throws Exception {
        assertFound(mistake, histories);
    }

    private void assertFound(PlantedMistake mistake, String histories) throws Exception {
        assertThat(mistake.run(folder, Search.class, histories))
                .as("%s, in %s", mistake, histories)
                .isPresent();
    }

    @Test
    void withoutAMistakeNothingIsFound() throws Exception {
        assertThat(new PlantedMistake("nothing", HOLDER, COUNT, COUNT).run(folder, Search.class, "VOTERS 5"))
                .isEmpty();
    }

    @Test
    void aMistakeThatNoLongerFitsNamesTheFileThatHasChanged() {
        PlantedMistake mistake = new PlantedMistake("old", HOLDER, "gone since", "");
        assertThatThrownBy(() -> mistake.run(folder, Search.class, "VOTERS 1"))
                .hasMessageContaining("LeaseHolder.java has changed");
    }

    private static Arguments mistake(
            String what, String type, String text, String replacement, Profile profile, int seeds) {
        return Arguments.of(new PlantedMistake(what, type, text, replacement), profile + " " + seeds);
    }

    /** A way in which a bad patch passes its first host, and the scenario that shows it. */
    private static Arguments lapse(String what, String type, String text, String replacement, String scenario) {
        return Arguments.of(new PlantedMistake(what, type, text, replacement), "bad-patches/" + scenario + ".yaml");
    }

    /** Takes a profile and a number of seeds, or a scenario's file, and returns the first failure. */
    public static final class Search implements Function<String, Optional<String>> {
        @Override
        public Optional<String> apply(String histories) {
            if (histories.endsWith(".yaml")) {
                return play(Path.of("src/test/resources/scenarios", histories));
            }
            String[] words = histories.split(" ", -1);
            Fuzz fuzz = Fuzz.forPlantedDefects(OptionalInt.empty(), Profile.valueOf(words[0]), Defects.NONE);
            return LongStream.rangeClosed(1, Long.parseLong(words[1]))
                    .mapToObj(seed -> fuzz.run(seed, 0).failure())
                    .flatMap(Optional::stream)
                    .findFirst();
        }

        private static Optional<String> play(Path file) {
            try {
                return Play.play(ScenarioReader.read(Files.readString(file), file), 0).broken().stream()
                        .reduce((first, next) -> first + "; " + next);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
