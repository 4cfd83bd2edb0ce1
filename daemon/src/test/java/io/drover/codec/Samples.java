package io.drover.codec;

import io.drover.coordination.Epoch;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostEndpoint;
import io.drover.model.node.HostFault;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerCycle;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.ProofKind;
import io.drover.model.node.UnmanagedGuests;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.BalanceMode;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.settings.HealthPolicy;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RaisedLease;
import io.drover.model.settings.ReadySign;
import io.drover.model.settings.RuleScope;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.settings.TestedHost;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.GuestStop;
import io.drover.model.update.HostTurn;
import io.drover.model.update.Immovable;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.TerminalCommand;
import io.drover.model.update.TerminalRun;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateList;
import io.drover.model.update.UpdateQuestion;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GiveUp;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Need;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.OwnSettings;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsNotes;
import io.drover.proto.v1.Provenance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records with every field set to something that is not its default. */
final class Samples {
    static final NodeId HV1 = new NodeId("hv1");
    static final NodeId HV2 = new NodeId("hv2");
    static final OperationId OPERATION = new OperationId("7-1");
    static final StoragePlan PLACES =
            new StoragePlan("\\\\fs\\fast", new TreeMap<>(Map.of("log.vhdx", "E:\\log.vhdx")));
    static final Instant AT = Instant.parse("2026-11-23T10:15:30.123456789Z");
    static final Provenance PROVENANCE = Provenance.newBuilder()
            .setSchema(1)
            .setWriter("hv1")
            .setWriteId("w1")
            .setOperation("7-1")
            .setEpoch(7)
            .build();

    private Samples() {}

    static VmSpec spec() {
        return new VmSpec(
                new VmId("sql1"),
                4L << 30,
                4,
                List.of(
                        new DiskSpec("/mnt/a.vhdx", "vhdx", 1L << 31, "op-7.1"),
                        new DiskSpec("/mnt/b.vhdx", "vhdx", 1L << 30, "op-7.1")),
                List.of("lan", "storage"),
                Priority.HIGH,
                List.of(HV1),
                List.of(HV1, HV2),
                true,
                FailbackMode.IMMEDIATE,
                5,
                2,
                "/mnt/boot.img",
                "5a1c",
                "\\\\fs\\vms\\sql1\\5a1c.vmcx",
                true,
                true,
                List.of(new VmId("db1")),
                Duration.ofSeconds(30),
                new ReadySign("db1:1433"),
                Duration.ofMinutes(2),
                Optional.of(MachineSpec.of(
                        "pc-q35-7.2", "EPYC", "uefi", "ide", List.of("52:54:00:00:00:01", "52:54:00:00:00:02"))),
                ProtectionLevel.MOVED,
                true,
                true,
                true,
                new VmTraits(
                        "HV1",
                        1L << 30,
                        List.of(MobilityLimit.SHARED_DISK),
                        List.of(new Need(Need.Kind.VERSION, List.of("9.0"))),
                        5L << 30,
                        List.of("D:\\images\\base.vhdx")),
                true,
                true,
                true,
                false);
    }

    static VmRecord vm(Phase phase) {
        return new VmRecord(
                spec(),
                DesiredState.OFF,
                9,
                31,
                phase,
                Optional.of(StopRequest.of(OPERATION, true)),
                Optional.of(migration(MigrationResult.Outcome.FAILED)),
                List.of(new VmFailure(AT, HV2, "disk gone", 8, true)),
                true,
                Optional.of(HV2),
                Optional.of(new StorageMove(OPERATION, 2, PLACES)),
                Optional.of(new OutsideAct(
                        OutsideAct.Kind.SAVED,
                        new NodeId("hv2"),
                        Optional.of(Instant.parse("2030-01-01T00:00:00Z")),
                        true)),
                Optional.empty(),
                SavedState.UNKNOWN,
                List.of(),
                Optional.empty(),
                false,
                new ReplicaRecord(
                        StartAction.START,
                        true,
                        Optional.of(new ReplicaRecord.TestResult(OPERATION, AT, true)),
                        Optional.of(new PlannedFailover(
                                OPERATION,
                                2,
                                HV1,
                                HV2,
                                PlannedFailover.Stage.NOT_REVERSED,
                                AT,
                                100,
                                "refused",
                                OptionalLong.of(4))),
                        true,
                        List.of("D:\\logs.vhdx")),
                Set.of("HV2", "HV3"),
                new OwnSettings(new BootValues(3, 4, Optional.of(Duration.ofMinutes(2))), true),
                Optional.of(AT));
    }

    static VmRecord givenUpVm() {
        return VmRecord.added(spec(), DesiredState.RUNNING)
                .givenUp(new GiveUp(AT, true, 2))
                .withOtherCopies(List.of(
                        new OtherCopy(
                                HV1,
                                OtherCopy.State.CONFLICTING,
                                AT,
                                OtherCopy.Activity.OVERTAKEN,
                                true,
                                "boot",
                                true,
                                new OtherCopy.Clearance(3, true)),
                        new OtherCopy(
                                HV2,
                                OtherCopy.State.CONFLICTING,
                                AT,
                                OtherCopy.Activity.STOPPED,
                                true,
                                "boot",
                                true,
                                new OtherCopy.Clearance(3, true))))
                .withSavedState(SavedState.BY_DROVER.withRefusal(HV2));
    }

    static VmRecord shutDownVm() {
        return bareVm(new Phase.Stopped(Optional.of(HV2)))
                .withDesired(DesiredState.OFF)
                .withOutsideAct(OutsideAct.Kind.SHUT_DOWN, HV2, AT);
    }

    static VmRecord bareVm(Phase phase) {
        return new VmRecord(
                VmSpec.of(new VmId("sql1"), 1L << 20),
                DesiredState.RUNNING,
                0,
                0,
                phase,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                Optional.empty());
    }

    static Phase.Migrating migrating() {
        return new Phase.Migrating(HV1, 3, HV2, OPERATION, 2, PLACES);
    }

    static MigrationResult migration(MigrationResult.Outcome outcome) {
        return new MigrationResult(
                OPERATION,
                2,
                HV1,
                HV2,
                outcome,
                "no memory",
                "free some",
                true,
                Duration.ofMillis(37),
                Duration.ofSeconds(12),
                Duration.ofNanos(11_999_999_999L),
                1L << 33);
    }

    static NodeRecord node() {
        return new NodeRecord(
                HV1,
                4,
                FencingState.FENCED,
                "power is off",
                NodeMode.PAUSED,
                DrainStatus.COMPLETED,
                Optional.of(OPERATION),
                true,
                "rack-2",
                "new fans",
                "ada",
                List.of(AT, AT.plusSeconds(60)),
                Optional.of(AT.plusSeconds(7200)),
                true,
                new UnmanagedGuests(
                        4,
                        new TreeSet<>(List.of(new VmId("own1"), new VmId("own2"))),
                        new TreeSet<>(List.of(new VmId("own3")))),
                new NodeHome("5f0c", new TreeSet<>(List.of("3cecef0012ab", "3cecef0012ac")), "10.0.0.1:7071"),
                Optional.of(AT.plusSeconds(90)),
                true,
                3,
                Optional.of(OPERATION),
                true,
                List.of(new HostFault(new ProbeStatus("hardware", HealthLevel.CRITICAL, "DIMM 2", AT, true), true)),
                true,
                true,
                Optional.of(new PowerCycle(AT, PowerCycle.Stage.OFF)),
                ProofKind.POWER_OFF,
                Optional.of(AT),
                new HostIdentity(
                        "HV1", List.of(new HostEndpoint("smb://10.0.0.1:445", "a1b2")), Set.of(new NodeId("hv2"))),
                new WindowsNotes(
                        "HV1",
                        4,
                        List.of(role("sql1")),
                        Optional.of(new WindowsNotes.RoleLoss(
                                AT, true, List.of(role("sql2")), List.of(role("sql3")), Map.of("sql3", HV2))),
                        List.of(new WindowsNotes.AwayRole(role("sql3"), "HV2")),
                        true,
                        "b007",
                        true,
                        true),
                List.of(new StoppedRole(role("sql4"), OPERATION, StoppedRole.Stage.STARTING, AT, 4)));
    }

    private static WindowsNotes.NotedRole role(String vm) {
        return new WindowsNotes.NotedRole(new VmId(vm), "SCVMM " + vm + " Resources");
    }

    static LiveNode live() {
        return new LiveNode(HV1, 4, "10.0.0.1:7071", "10.0.0.1:7072", "0.1.0", "5f0c", "b007");
    }

    static Assignments assignments() {
        return Assignments.none(HV1).follow(vm(migrating()));
    }

    static ClusterSettings settings() {
        ClusterSettings settings = ClusterSettingsBuilder.builder(ClusterSettings.UNSTORED)
                .chosen(Set.of("failover.closeHandles", "migrationsPerNode"))
                .health(new HealthPolicy(
                        3,
                        Duration.ofMinutes(5),
                        Duration.ZERO,
                        Duration.ofMinutes(1),
                        Duration.ofHours(1),
                        true,
                        IgnoredSignals.parse("pool,groups")))
                .integrations(Integrations.NONE.with(new Integration(
                        IntegrationType.BMC,
                        "hv1",
                        Map.of("url", "https://bmc"),
                        Set.of("password"),
                        "key:text",
                        new TestedHost("folder", Set.of("3cecef0012ab")))))
                .migrationsPerNode(3)
                .migrationsPerCluster(9)
                .attemptsPerStep(4)
                .retryDelay(Duration.ofSeconds(2))
                .operationsKept(Duration.ofDays(1))
                .migrationBandwidth(1_000_000)
                .migrationTimeout(Duration.ofMinutes(5))
                .shutdownTimeout(Duration.ofSeconds(30))
                .lease(new LeaseTerms(
                        Duration.ofSeconds(8),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(9),
                        Duration.ofSeconds(3),
                        Duration.ofMillis(20),
                        200))
                .failover(new FailoverPolicy(
                                FailoverPolicy.Mode.SAFE_MODE,
                                Optional.of(AT),
                                "new switches",
                                FailbackMode.IMMEDIATE,
                                ShutdownPolicy.FREEZE,
                                Duration.ofSeconds(3),
                                7,
                                Duration.ofHours(2),
                                5,
                                Duration.ofHours(3),
                                Duration.ofHours(4),
                                true,
                                true,
                                0,
                                2,
                                Optional.of(new RaisedLease(Duration.ofSeconds(10), Duration.ofMinutes(5))))
                        .accepting(9))
                .rules(List.of(new AffinityRule(
                        "apart",
                        AffinityRule.Kind.SEPARATE,
                        List.of(new VmId("sql1"), new VmId("sql2")),
                        true,
                        RuleScope.RACK)))
                .build()
                .withPlacement(new PlacementPolicy(
                        50,
                        4,
                        1,
                        true,
                        BalanceMode.AUTOMATIC,
                        1_000,
                        true,
                        Racks.of(List.of(new Rack("r1", "north", List.of(HV1), 2_000, 3_000)))))
                .withRollingUpdate(
                        new RollingUpdate(
                                3,
                                "admin",
                                List.of(HV1),
                                RollingUpdate.Stage.WORKING,
                                2,
                                List.of(new NodeId("hv2")),
                                Map.of(
                                        new NodeId("hv3"),
                                        new RollingUpdate.Setback(RollingUpdate.Setback.Kind.FAILED, "exited with 1")),
                                true,
                                1,
                                Optional.of(Instant.ofEpochSecond(1_800_000_000))),
                        new RollingUpdateLead(
                                Optional.of(updateOrder()),
                                Optional.of(AT),
                                "it waits",
                                Optional.of(new HostTurn(
                                        HV1,
                                        new OperationId("3-1"),
                                        Optional.of(new HostTurn.OrderedReboot(AT, "b007")),
                                        List.of(new VmId("web")),
                                        List.of("SQL role"))),
                                Optional.of(new TerminalRun(
                                        updateOrder(),
                                        RollingUpdateTerms.Reboots.ALWAYS,
                                        List.of(TerminalCommand.offered(HV1, RollingUpdateTask.REBOOT_COMMAND, AT)
                                                .exited(7, "exited with 7")),
                                        Optional.of(Ending.PAUSED)))))
                .with(Map.of(
                        "maintenance.window",
                        "sat 02:00-06:00 UTC",
                        "maintenance.immovable",
                        "save",
                        "maintenance.leaveOthers",
                        "true",
                        "maintenance.limit",
                        "2h"))
                .withForcedQuorum(Optional.of(
                        new ForcedQuorum(NodeId.setOf(List.of("hv1", "hv2")), NodeId.setOf(List.of("hv3")), "fire")));
        // A new window has cleared it.
        TurnReport turn = new TurnReport(
                HV1,
                7,
                AT,
                Optional.of(AT.plusSeconds(8)),
                Optional.of(new UpdateQuestion(UpdateQuestion.Kind.TEST_AFTER, AT)),
                Optional.of(new PendingUpdates(
                        AT, PendingUpdates.Need.SOME, new UpdateList(List.of("KB1"), 2), true, "slow")),
                true,
                Optional.of(new UpdateList(List.of("KB2"), 3)),
                Optional.of(TestStart.notChecked("full")),
                Optional.of(TestStart.failed("no worker")),
                4,
                true,
                true,
                true,
                Optional.of("b007"),
                Optional.of(AT.plusSeconds(5)),
                "b008",
                Optional.of(new PendingUpdates(
                        AT, PendingUpdates.Need.SOME, new UpdateList(List.of("KB3"), 1), true, "slow")),
                true,
                true,
                true,
                Optional.of("no worker"),
                List.of(new GuestStop(new VmId("sql1"), Duration.ofSeconds(3), Optional.of(AT))));
        UpdateHistory.Miss miss = new UpdateHistory.Miss(AT.plusSeconds(9), "it was down", true);
        return settings.withUpdateHistory(new UpdateHistory(
                Map.of(
                        HV1,
                        new UpdateHistory.Entry(Optional.of(AT), Optional.of(miss), Optional.of(turn), List.of(turn))),
                Optional.of(AT)));
    }

    static Epoch epoch() {
        return new Epoch(7, HV1, AT, AT.minusSeconds(60));
    }

    static Operation operation() {
        return new Operation(
                OPERATION,
                OperationKind.DRAIN,
                Purpose.HOST_SHUTDOWN,
                Optional.of(HV1),
                Optional.of(new VmId("sql1")),
                OperationState.FAILED,
                "ada",
                "new fans",
                AT,
                Optional.of(AT.plusSeconds(60)),
                Optional.of(AT.plusSeconds(50)),
                Optional.of(HV2),
                FailbackMode.NONE,
                true,
                List.of(step()),
                "1 VM is left",
                "request-1",
                2,
                new DrainPolicy(true, true, Immovable.SAVE, true, true, true),
                List.of(new RoleStep("SCVMM sql1 Resources", step())));
    }

    static Operation bareOperation() {
        return new Operation(
                OPERATION,
                OperationKind.START,
                Purpose.REQUEST,
                Optional.empty(),
                Optional.empty(),
                OperationState.RUNNING,
                "ada",
                "",
                AT,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                FailbackMode.POLICY,
                false,
                List.of(OperationStep.waiting(new VmId("web1"), MoveKind.LIVE, Optional.empty(), "for a slot")),
                "",
                "",
                0,
                DrainPolicy.DEFAULT,
                List.of());
    }

    private static OperationStep step() {
        return new OperationStep(
                new VmId("sql1"),
                MoveKind.RESTART,
                true,
                Optional.of(HV1),
                Optional.of(HV2),
                StepState.FAILED,
                3,
                2,
                List.of(HV2),
                Optional.of(AT.plusSeconds(1)),
                Optional.of(AT.plusSeconds(2)),
                Optional.of(AT.plusSeconds(3)),
                "no memory",
                Remedy.later(
                        "free some",
                        Action.of(ActionKind.MIGRATE_VM, "SQL --old")
                                .with(ActionOption.TO, "hv2")
                                .setting("a", "b")),
                Optional.of(new MigrationFigures(
                        Duration.ofMillis(37), Duration.ofSeconds(12), Duration.ofSeconds(11), 1L << 33)),
                true,
                PLACES,
                Optional.of(AT.plusSeconds(4)),
                Optional.of(AT.minusSeconds(5)),
                List.of("D:\\logs.vhdx"),
                Optional.of(HV2));
    }

    private static RollingUpdateOrder updateOrder() {
        return new RollingUpdateOrder(
                "admin",
                "r1",
                AT,
                Optional.of(AT.plusSeconds(60)),
                new DrainPolicy(false, true, Immovable.SAVE).preferringPlannedFailovers(true),
                1,
                Duration.ofHours(2));
    }
}
