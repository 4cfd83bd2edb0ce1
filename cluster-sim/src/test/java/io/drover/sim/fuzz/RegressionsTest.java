package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each history that once showed a fault passes today, and fails again when its fix is taken out. */
@Order(5)
class RegressionsTest {
    private static final Path FOLDER = Path.of("src/test/resources/scenarios/regressions");

    /** Either mark alone is enough when the agent restarts after the session has ended. */
    private static final String BOTH_MARKS = """
            vm.session.takesBack();
                    markHold();
                }

                /** A migration has left the guest paused. The mark outlives this process, \
            so the next agent resumes it too. */
                void pausedByMigration(TrackedVm vm) {
                    noteThosePausedByPersons();
                    vm.hold.leftByMigration();
                    markHold();
            """;

    static final Map<String, PlantedMistake> WITHOUT_FIX = Map.ofEntries(
            Map.entry(
                    "rival-for-the-rack-starts-first.yaml",
                    new PlantedMistake(
                            "only rules that keep VMs together tie them",
                            "engine.placement.Affinity",
                            "wideRules(vm).stream().filter(AffinityRule::enforced)",
                            "wideRules(vm).stream().filter(rule -> rule.kind() == AffinityRule.Kind.TOGETHER)")),
            Map.entry(
                    "saved-vm-runs-again-while-its-host-shuts-down.yaml",
                    new PlantedMistake(
                            "a drain never looks again at a VM that it has passed over",
                            "engine.coordinator.scheduling.targets.MovePlanner",
                            "step.state() == StepState.CANCELLED &&",
                            "false &&")),
            Map.entry(
                    "room-comes-free-as-a-victim-is-chosen.yaml",
                    new PlantedMistake(
                            "a VM that has just shut down is taken to keep its room",
                            "engine.coordinator.scheduling.automatic.Preemptions",
                            "vm -> isAboutToGiveRoom(round, vm)",
                            "vm -> false")),
            Map.entry(
                    "partner-in-the-rack-starts-first.yaml",
                    new PlantedMistake(
                            "only partners on one host count",
                            "engine.coordinator.status.Validation",
                            "tiedTo(vm.id())",
                            "group(vm.id()).stream()")),
            Map.entry(
                    "answer-to-a-join-comes-late.yaml",
                    new PlantedMistake(
                            "the lease of the last incarnation is no sign of life",
                            "model.RenewalSeen",
                            "note.joiningFrom().equals(Optional.of(recorded.home()))",
                            "false")),
            Map.entry(
                    "zookeeper-is-lost-during-a-join.yaml",
                    new PlantedMistake(
                            "an agent does not say where it joins from",
                            "node.lease.LeaseKeeper",
                            "renewals.noteIs(RenewalNote.joining(home));",
                            "")),
            Map.entry(
                    "new-folder-and-a-slow-join.yaml",
                    new PlantedMistake(
                            "an agent with a new folder renews nothing until it has joined",
                            "node.Node",
                            "resumeLease(termsKnown);",
                            "")),
            Map.entry(
                    "guard-saves-a-vm-that-was-moved-by-hand.yaml",
                    new PlantedMistake(
                            "a stray that is saved was saved by a person",
                            "engine.agent.OutsideActs",
                            "record.has(Kind.SAVED) && vm.saver == Saver.LEASE",
                            "false")),
            Map.entry(
                    "guard-pauses-a-vm-that-was-resumed-by-hand.yaml",
                    new PlantedMistake(
                            "the guard does not say whom it has paused",
                            "node.guard.Guard",
                            "page.setPaused(vm);",
                            "")),
            Map.entry(
                    "voters-change-while-a-suspect-is-spared.yaml",
                    new PlantedMistake(
                            "the end of a hindrance to fencing is no news",
                            "engine.coordinator.IdleRounds",
                            "isDue.isPresent() && Suspicion.hindrance(view).isPresent()",
                            "false")),
            Map.entry(
                    "host-dies-as-it-moves-a-definition.yaml",
                    new PlantedMistake(
                            "a definition that was moved and not recorded counts as stale",
                            "engine.agent.Retirements",
                            "isOwner && hasMovedUnrecorded(vm, record)",
                            "false")),
            Map.entry(
                    "guest-is-paused-before-its-moved-definition-is-recorded.yaml",
                    new PlantedMistake(
                            "a paused guest with a later definition counts as a copy",
                            "engine.agent.Retirements",
                            "isOwner && hasMovedUnrecorded(vm, record)",
                            "false")),
            Map.entry(
                    "replica-appears-on-the-target.yaml",
                    new PlantedMistake(
                            "a host that keeps memory for a VM lacks nothing",
                            "engine.coordinator.round.Round",
                            "occupancy.kept(vm).orElse(null)",
                            "reserved.get(vm)")),
            Map.entry(
                    "no-preemption-for-a-doubtful-start.yaml",
                    new PlantedMistake(
                            "a VM is shut down for a start beside a stale registration",
                            "engine.coordinator.scheduling.automatic.Preemptions",
                            "Destinations.avoidingStale(round, demand)",
                            "demand")),
            Map.entry(
                    "slow-host-resumes-on-a-short-promise.yaml",
                    new PlantedMistake(
                            "every promise allows the blip of the terms",
                            "engine.lease.ReleaseTime",
                            "TimeOrder.shorter(terms.blip(), room.minus(terms.pauseBefore()))",
                            "terms.blip()")),
            Map.entry(
                    "a-vm-left-behind-bars-its-rack.yaml",
                    new PlantedMistake(
                            "nothing stays with a lost host",
                            "engine.placement.WhatIf",
                            "if (affinity.hasWideRules()) {",
                            "if (lost.isEmpty()) {")),
            Map.entry(
                    "no-failback-from-a-waiting-partner.yaml",
                    new PlantedMistake(
                            "a VM fails back without its waiting partner",
                            "engine.coordinator.scheduling.automatic.Failback",
                            "&& !hasWaitingPartner(round, vm.id())",
                            "")),
            Map.entry(
                    "failback-spares-the-room-while-a-vm-waits.yaml",
                    new PlantedMistake(
                            "a failback takes the spare room",
                            "engine.coordinator.scheduling.automatic.Failback",
                            "SpareRoom.allows(round, moves)",
                            "true")),
            Map.entry(
                    "lease-returns-as-the-agent-wakes.yaml",
                    new PlantedMistake(
                            "the guard's word ends before the lease is known to be back",
                            "node.guests.GuestKeeper",
                            "isHeldByGuard || toldHeldByGuard",
                            "isHeldByGuard")),
            Map.entry(
                    "no-room-made-for-a-held-place.yaml",
                    new PlantedMistake(
                            "room is made for a VM whose place is held",
                            "engine.coordinator.scheduling.automatic.RuleRepair",
                            "round.memoryKept(vm.id()).isPresent()",
                            "false")),
            Map.entry(
                    "no-repair-for-a-held-place.yaml",
                    new PlantedMistake(
                            "a rule repair makes room for a VM whose place is held",
                            "engine.coordinator.scheduling.automatic.RuleRepair",
                            " && !hasPlace(round, vm)",
                            "")),
            Map.entry(
                    "host-is-switched-off-as-it-joins.yaml",
                    new PlantedMistake(
                            "a renewal from before a reboot is the last sign of life of the new agent",
                            "engine.coordinator.view.SignsOfLife",
                            " && !isOfEarlierJoin",
                            "")),
            Map.entry(
                    "new-folder-meets-an-overloaded-server.yaml",
                    new PlantedMistake(
                            "a failed read waits a second while the lease runs out",
                            "node.RecordReader",
                            "isInAHurry.getAsBoolean()",
                            "false")),
            Map.entry(
                    "new-folder-restarts-without-records.yaml",
                    new PlantedMistake(
                            "the next agent does not hear of a resumed lease",
                            "node.lease.LeaseKeeper",
                            "keep(kept.joined(recorded));",
                            "")),
            Map.entry(
                    "transfer-after-its-attempt.yaml",
                    new PlantedMistake(
                            "a guest that arrives late is turned off",
                            "engine.migration.TargetMigration",
                            "leave();",
                            "turnOff();")),
            Map.entry(
                    "lease-shortened-without-voters.yaml",
                    new PlantedMistake(
                            "shorter terms cut the lease that is held",
                            "engine.lease.LeaseHolder",
                            "next.duration().compareTo(terms.duration()) < 0",
                            "false")),
            Map.entry(
                    "new-voter-in-the-second-network.yaml",
                    new PlantedMistake(
                            "only a voter itself names its further addresses",
                            "node.lease.VoterPaths",
                            "from.ifPresent(sender -> sender.otherVoters().forEach(this::heardOf));",
                            "")),
            Map.entry(
                    "group-with-a-member-that-waits.yaml",
                    new PlantedMistake(
                            "a group is only joined if none of it waits",
                            "engine.placement.RepairUnit",
                            "if (kept.isEmpty()) {",
                            "if (kept.isEmpty() || members.stream().anyMatch(member -> member.at().isEmpty())) {")),
            Map.entry(
                    "preemption-after-a-failed-move.yaml",
                    new PlantedMistake(
                            "a failed move has freed its memory at once",
                            "engine.coordinator.scheduling.automatic.Preemptions",
                            "!OperationHistory.movedAutomatically(round, REPORTED).isEmpty() || hasJustLeftAHostInService(round)",
                            "false")),
            Map.entry(
                    "preemption-just-after-an-evacuation.yaml",
                    new PlantedMistake(
                            "an evacuation has freed its memory at once",
                            "engine.coordinator.scheduling.automatic.Preemptions",
                            "|| hasJustLeftAHostInService(round)",
                            "")),
            Map.entry(
                    "pause-lands-after-the-care-was-lowered.yaml",
                    new PlantedMistake(
                            "a late pause of a guest that is no longer protected is a person's",
                            "engine.agent.SelfFencing",
                            "noteLatePause(vm);",
                            "")),
            Map.entry(
                    "repair-that-failback-undoes.yaml",
                    new PlantedMistake(
                            "a repair ignores failback",
                            "engine.coordinator.scheduling.automatic.RuleRepair",
                            "FailbackWishes.wouldUndo(round, move)",
                            "false")),
            Map.entry(
                    "way-cleared-for-a-vetoed-move.yaml",
                    new PlantedMistake(
                            "a repair checks only its first step",
                            "engine.coordinator.scheduling.automatic.RuleRepair",
                            "!vetoes.isEmpty()",
                            "false")),
            Map.entry(
                    "group-fails-back-to-a-refusal.yaml",
                    new PlantedMistake(
                            "a group tries a node that has refused a member",
                            "engine.coordinator.scheduling.automatic.Failback",
                            "members.size() == 1 || !barred.contains(target)",
                            "true")),
            Map.entry(
                    "room-of-a-preemption.yaml",
                    new PlantedMistake(
                            "the room of a preemption is free for all until it is reported",
                            "engine.coordinator.scheduling.automatic.JointPlan",
                            "Preemptions.holdRoom(round, plan);",
                            "")),
            Map.entry(
                    "failback-during-a-repair.yaml",
                    new PlantedMistake(
                            "a failback ignores a repair",
                            "engine.coordinator.scheduling.automatic.Failback",
                            "!RuleRepair.mayMove(round, vm.id())",
                            "true")),
            Map.entry(
                    "dependents-hold-the-room.yaml",
                    new PlantedMistake(
                            "a VM reserves room although its dependency has none",
                            "engine.coordinator.scheduling.automatic.JointPlan",
                            "!placed.contains(name)",
                            "false")),
            Map.entry(
                    "lost-after-a-switch-over.yaml",
                    new PlantedMistake(
                            "a lost guest starts as its old generation",
                            "model.VmRecord",
                            "isLost ? generation + 2 : generation",
                            "generation")),
            Map.entry(
                    "voter-with-empty-disk.yaml",
                    new PlantedMistake(
                            "a voter with an empty disk may grant",
                            "sim.checks.VotersAreTold",
                            "&& !hasLostItsDisk(member, set)",
                            "")),
            Map.entry(
                    "paused-and-agent-restarts.yaml",
                    new PlantedMistake(
                            "that a migration paused a guest is not put on record",
                            "engine.agent.CoreState",
                            BOTH_MARKS,
                            BOTH_MARKS.replace("markHold();", ""))),
            Map.entry(
                    "paused-without-an-agent.yaml",
                    new PlantedMistake(
                            "a recovery does not put the pause on record",
                            "engine.agent.Recoveries",
                            "core.pausedByMigration(vm);",
                            "vm.hold.leftByMigration();")),
            Map.entry(
                    "paused-and-source-rejoins.yaml",
                    new PlantedMistake(
                            "a source does not put the pause on record",
                            "engine.migration.SourceMigration",
                            "act(new MigrationAction.MarkHold());",
                            "")),
            Map.entry(
                    "lease-from-earlier-voters.yaml",
                    new PlantedMistake(
                            "a lease from earlier voters is forgotten",
                            "engine.coordinator.failover.Fencing",
                            "node.record().mayHoldEarlierLease())\n                .isPresent",
                            "false)\n                .isPresent")),
            Map.entry(
                    "slow-host-before-joining.yaml",
                    new PlantedMistake(
                            "the time to self-fence is unknown until the agent joins",
                            "node.lease.LeaseKeeper",
                            "releaseChanged();\n        vote.judge",
                            "vote.judge")),
            Map.entry(
                    "stop-delivered-late.yaml",
                    new PlantedMistake(
                            "a call counts from its delivery",
                            "sim.shell.AgentGuests",
                            "permit::holds, decidedAt,",
                            "permit::holds, cluster.world().kernel().now(),")),
            Map.entry(
                    "poll-from-before-a-move.yaml",
                    new PlantedMistake(
                            "an old poll proves that a guest runs",
                            "engine.agent.NodeCore",
                            "&& tracked != null && !core.isBlind(tracked)",
                            "")),
            Map.entry(
                    "stop-read-late.yaml",
                    new PlantedMistake(
                            "a stop counts from when it is written",
                            "sim.checks.StoppedForAReason",
                            "agent.stopReadAt(vm)",
                            "java.util.Optional.<Long>empty()")),
            Map.entry(
                    "slow-host-within-its-longer-promise.yaml",
                    new PlantedMistake(
                            "every promise has the usual length",
                            "sim.checks.OnlyWithLease",
                            "isPromised(machine.id(), lease, now - killTime)",
                            "false")),
            Map.entry(
                    "guard-saves-a-vm-after-its-backup.yaml",
                    new PlantedMistake(
                            "an agent goes only by the saves that it has seen",
                            "engine.agent.SelfFencing",
                            "vm.is(GuestState.SAVED) && vm.saver != Saver.LEASE",
                            "false")),
            Map.entry(
                    "voters-restart-and-forget-a-renewal.yaml",
                    new PlantedMistake(
                            "a voter that has just started vouches for a long silence",
                            "engine.coordinator.view.SignsOfLife",
                            "knownSince(voter, view)",
                            "Instant.MIN")),
            Map.entry(
                    "guard-pauses-a-vm-whose-care-was-lowered.yaml",
                    new PlantedMistake(
                            "a guest that is not protected was paused by a person",
                            "engine.agent.SelfFencing",
                            "vm.hold.leftByLostCall();",
                            "")),
            Map.entry(
                    "room-of-a-vm-that-waits-is-taken.yaml",
                    new PlantedMistake(
                            "a VM that waits for another keeps its room",
                            "engine.placement.StartRounds",
                            "held.isEmpty()",
                            "true")),
            Map.entry(
                    "preempted-vm-spares-a-dependency.yaml",
                    new PlantedMistake(
                            "only a VM that waits needs its dependency",
                            "engine.coordinator.scheduling.automatic.Preemptions",
                            "own.compareTo(priority) < 0",
                            "false")),
            Map.entry(
                    "dependency-takes-the-room-first.yaml",
                    new PlantedMistake(
                            "the first plan is the last", "engine.placement.StartRounds", "held.isEmpty()", "true")),
            Map.entry(
                    "folder-is-lost-as-the-guard-starts.yaml",
                    new PlantedMistake(
                            "a guard has no list until it first polls",
                            "node.guard.GuardList",
                            "agents.get().orElse(ProtectedGuests.NONE)",
                            "ProtectedGuests.NONE")),
            Map.entry(
                    "unprotected-vm-is-also-saved.yaml",
                    new PlantedMistake(
                            "a lack of protection hides a worse problem",
                            "engine.coordinator.status.VmProblems",
                            "return ofRecord(vm, condition, view)",
                            "return ofRecord(vm, condition, view).or(() -> ofCare(vm))")),
            Map.entry(
                    "dependency-dies-before-the-claim.yaml",
                    new PlantedMistake(
                            "a VM that had a host needs no dependency",
                            "engine.coordinator.scheduling.targets.Starts",
                            "StartOrder.awaited(round, vm.spec()).isPresent()",
                            "false")),
            Map.entry(
                    "host-is-cut-off-after-a-move-by-hand.yaml",
                    new PlantedMistake(
                            "a guest that was saved for the lease is never a stray",
                            "engine.agent.OutsideActs",
                            "(isHeld || hasDied)",
                            "hasDied")),
            Map.entry(
                    "host-dies-after-a-move-by-hand.yaml",
                    new PlantedMistake(
                            "a guest that is off is never a stray",
                            "engine.agent.OutsideActs",
                            "(isHeld || hasDied)",
                            "isHeld")),
            Map.entry(
                    "guest-crashes-after-a-move-by-hand.yaml",
                    new PlantedMistake(
                            "a guest that has just arrived is handed back",
                            "engine.agent.OutsideActs",
                            "vm.handOver.isHeld(core.now)",
                            "false")),
            Map.entry(
                    "agent-stops-before-it-has-joined.yaml",
                    new PlantedMistake(
                            "only a member asks for the long promise",
                            "node.Node",
                            "keeper == null && lease.keeper().incarnation() > 0",
                            "false")),
            Map.entry(
                    "vm-arrives-before-the-settings-are-read.yaml",
                    new PlantedMistake(
                            "an agent acts before it knows the feature level",
                            "engine.agent.VmReconciler",
                            "core.isFollowing && core.hasSettings",
                            "core.isFollowing")),
            Map.entry(
                    "share-answers-without-the-files-of-a-vm.yaml",
                    new PlantedMistake(
                            "a file that a share withholds is the VM's own fault",
                            "node.guests.ActionRunner",
                            "isOnShare.test(vm)",
                            "false")),
            Map.entry(
                    "late-save-outlives-its-agent.yaml",
                    new PlantedMistake(
                            "a call to save is forgotten with its agent",
                            "node.guests.GuestKeeper",
                            "lease.keeper().page().noteSave(call.vm(), loop.nanos());",
                            "")),
            Map.entry(
                    "plan-changes-without-a-waiting-vm.yaml",
                    new PlantedMistake(
                            "the first plan is the last", "engine.placement.StartRounds", "held.isEmpty()", "true")),
            Map.entry(
                    "start-after-the-lease.yaml",
                    new PlantedMistake(
                            "every host turns a late guest off equally fast",
                            "sim.checks.OnlyWithLease",
                            "allowed(host, execution)\n",
                            "killTime\n")));

    static Stream<Path> histories() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("histories")
    void passesToday(Path history) {
        assertThat(new PlayFile().apply(history.toString())).isEmpty();
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}")
    @MethodSource("histories")
    void failsWithoutItsFix(Path history, @TempDir Path folder) throws Exception {
        String name = history.getFileName().toString();
        assertThat(WITHOUT_FIX).containsKey(name);

        assertThat(WITHOUT_FIX.get(name).run(folder, PlayFile.class, history.toString()))
                .as("%s, when %s", name, WITHOUT_FIX.get(name))
                .isPresent();
    }

    /** Takes the path of a scenario, and returns its first broken promise or expectation. */
    public static final class PlayFile implements Function<String, Optional<String>> {
        @Override
        public Optional<String> apply(String path) {
            Path file = Path.of(path);
            try {
                return Play.play(ScenarioReader.read(Files.readString(file), file), 0).broken().stream()
                        .findFirst();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (IllegalStateException e) {
                // The simulator breaks off a history in which something spins.
                return Optional.of(e.toString());
            }
        }
    }
}
