package io.drover.sim.estates;

import static io.drover.model.vm.MoveCondition.BACKUP;
import static io.drover.model.vm.MoveCondition.CONFIGURATION_VERSION;
import static io.drover.model.vm.MoveCondition.HOST_DEVICE;
import static io.drover.model.vm.MoveCondition.LOCAL_FILES;
import static io.drover.model.vm.MoveCondition.LOCAL_IMAGE;
import static io.drover.model.vm.MoveCondition.MEMORY;
import static io.drover.model.vm.MoveCondition.MIGRATION_ENABLED;
import static io.drover.model.vm.MoveCondition.MIGRATION_PATH;
import static io.drover.model.vm.MoveCondition.OTHER_COPY;
import static io.drover.model.vm.MoveCondition.PAUSE;
import static io.drover.model.vm.MoveCondition.POSSIBLE_OWNER;
import static io.drover.model.vm.MoveCondition.PROCESSOR_COUNT;
import static io.drover.model.vm.MoveCondition.PROCESSOR_FEATURES;
import static io.drover.model.vm.MoveCondition.PROCESSOR_MAKER;
import static io.drover.model.vm.MoveCondition.SAVED_MOVE;
import static io.drover.model.vm.MoveCondition.STORAGE_PAUSE;
import static io.drover.model.vm.MoveCondition.STORAGE_REACH;
import static io.drover.model.vm.MoveCondition.SWITCH;
import static io.drover.model.vm.MoveCondition.TARGET_HARDWARE;
import static io.drover.model.vm.MoveCondition.TARGET_STATE;
import static io.drover.model.vm.MoveCondition.TPM_KEY;
import static io.drover.sim.estates.Hosts.ANY;
import static io.drover.sim.estates.Hosts.CLUSTER;
import static io.drover.sim.estates.Hosts.STANDALONE;

import io.drover.model.vm.MoveCondition;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.Equipment.Release;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Refit;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A way to break one condition of a move, with the emulator's controls alone. */
enum Cause {
    NO_OWNER(POSSIBLE_OWNER, CLUSTER, Place.TARGETS, Bars.ALL),
    LITTLE_MEMORY(MEMORY, ANY, Place.TARGETS, Bars.ALL),
    GROWN_MEMORY(MEMORY, ANY, Place.TARGETS, Bars.AT_LEAST_LIVE),
    /**
     * Several VMs compete for the memory of small hosts, so that the order which Windows chooses may decide.
     */
    CROWD(MEMORY, CLUSTER, Place.SOURCE, Bars.PERHAPS),
    PAUSED_NODE(TARGET_STATE, CLUSTER, Place.TARGETS, Bars.ALL),
    DEAD_NODE(TARGET_STATE, CLUSTER, Place.TARGETS, Bars.ALL),
    QUARANTINED_NODE(TARGET_STATE, CLUSTER, Place.TARGETS, Bars.ALL),
    OTHER_MAKER(PROCESSOR_MAKER, ANY, Place.TARGETS, Bars.LIVE),
    OLDER_PROCESSOR(PROCESSOR_FEATURES, ANY, Place.TARGETS, Bars.LIVE),
    /** The source has lost the same feature since the VM started, so the hosts look alike. */
    NEW_FIRMWARE(PROCESSOR_FEATURES, ANY, Place.TARGETS, Bars.LIVE),
    FEW_PROCESSORS(PROCESSOR_COUNT, ANY, Place.TARGETS, Bars.ALL),
    NEW_VERSION(CONFIGURATION_VERSION, ANY, Place.TARGETS, Bars.ALL),
    OLD_VERSION(CONFIGURATION_VERSION, ANY, Place.TARGETS, Bars.ALL),
    NO_SWITCH(SWITCH, ANY, Place.TARGETS, Bars.ALL),
    NO_SWITCH_AT_ALL(SWITCH, ANY, Place.TARGETS, Bars.ALL),
    NO_LINK(SWITCH, ANY, Place.TARGETS, Bars.ALL),
    LOCAL_FOLDER(LOCAL_FILES, ANY, Place.SOURCE, Bars.ALL),
    LEFTOVER_VOLUME_FOLDER(LOCAL_FILES, ANY, Place.SOURCE, Bars.ALL),
    VOLUME_FOLDER_WITHOUT_CLUSTER(LOCAL_FILES, STANDALONE, Place.SOURCE, Bars.ALL),
    LOCAL_DATA_DISK(LOCAL_FILES, ANY, Place.SOURCE, Bars.ALL),
    LOCAL_ISO(LOCAL_IMAGE, ANY, Place.SOURCE, Bars.ALL),
    ASSIGNED_DEVICE(HOST_DEVICE, ANY, Place.SOURCE, Bars.ALL),
    PASS_THROUGH_DISK(HOST_DEVICE, ANY, Place.SOURCE, Bars.ALL),
    LUN_WITHOUT_CLUSTER(HOST_DEVICE, STANDALONE, Place.SOURCE, Bars.ALL),
    SHARED_DISK_WITHOUT_CLUSTER(HOST_DEVICE, STANDALONE, Place.SOURCE, Bars.ALL),
    NO_GPU(TARGET_HARDWARE, ANY, Place.TARGETS, Bars.ALL),
    GPU_BEFORE_2025(TARGET_HARDWARE, ANY, Place.TARGETS, Bars.LIVE),
    NO_FIBRE_CHANNEL(TARGET_HARDWARE, ANY, Place.TARGETS, Bars.ALL),
    NO_KEY(TPM_KEY, ANY, Place.TARGETS, Bars.ALL),
    TARGET_DOES_NOT_MIGRATE(MIGRATION_ENABLED, ANY, Place.TARGETS, Bars.LIVE),
    SOURCE_DOES_NOT_MIGRATE(MIGRATION_ENABLED, ANY, Place.SOURCE, Bars.LIVE),
    OTHER_AUTHENTICATION(MIGRATION_PATH, STANDALONE, Place.TARGETS, Bars.LIVE),
    OTHER_NETWORK(MIGRATION_PATH, STANDALONE, Place.TARGETS, Bars.LIVE),
    VOLUME_OUT_OF_REACH(STORAGE_REACH, CLUSTER, Place.TARGETS, Bars.ALL),
    BACKING_UP(BACKUP, ANY, Place.SOURCE, Bars.LIVE),
    MERGING(BACKUP, ANY, Place.SOURCE, Bars.LIVE),
    STALLED_STORAGE(STORAGE_PAUSE, ANY, Place.SOURCE, Bars.AT_LEAST_LIVE),
    BELOW_MOVE_THRESHOLD(SAVED_MOVE, CLUSTER, Place.SOURCE, Bars.NOTHING),
    MOVE_TYPE_SAVE(SAVED_MOVE, CLUSTER, Place.SOURCE, Bars.NOTHING),
    STORAGE_REPAIR(PAUSE, CLUSTER, Place.SOURCE, Bars.DRAIN),
    RESTORED_COPY(OTHER_COPY, ANY, Place.TARGETS, Bars.ALL);

    /** Whether a cause is planted on some targets, or on the source and its VM, so that it concerns every target. */
    enum Place {
        TARGETS,
        SOURCE
    }

    static final long OLDER_FEATURES = 0x3FF;

    private static final long LARGE_MIB = 32_768;

    final MoveCondition condition;
    final Hosts hosts;
    final Place place;
    final Bars bars;

    Cause(MoveCondition condition, Hosts hosts, Place place, Bars bars) {
        this.condition = condition;
        this.hosts = hosts;
        this.place = place;
        this.bars = bars;
    }

    /** Returns the conditions whose other causes and lookalikes would undo this one, or be undone by it. */
    Set<MoveCondition> occupies() {
        return switch (this) {
            case CROWD -> Set.of(MoveCondition.values());
            case NO_GPU, GPU_BEFORE_2025 -> Set.of(condition, CONFIGURATION_VERSION);
            case VOLUME_OUT_OF_REACH -> Set.of(condition, LOCAL_FILES);
            default -> Set.of(condition);
        };
    }

    /** Returns the conditions that an answer may blame. Windows does not drain the last node that takes roles. */
    Set<MoveCondition> explains() {
        return condition == TARGET_STATE ? Set.of(condition, PAUSE) : Set.of(condition);
    }

    void plant(Plot plot) {
        Draft vm = plot.vm();
        List<EmulatedHost> hit = plot.hit();
        EmulatedCluster cluster = plot.cluster();
        switch (this) {
            case NO_OWNER ->
                vm.possibleOwners = plot.spared().map(EmulatedHost::hostName).toList();
            case LITTLE_MEMORY -> {
                vm.memoryMib = LARGE_MIB;
                plot.refitHit(host -> host.setMemory(LARGE_MIB));
            }
            case GROWN_MEMORY -> {
                vm.fittings.add(Fitting.DYNAMIC_MEMORY);
                plot.laterByHand(hands -> hands.setMemory(LARGE_MIB));
                plot.refitHit(host -> host.setMemory(LARGE_MIB));
            }
            case CROWD -> crowd(plot);
            case PAUSED_NODE -> plot.later(_ -> hit.forEach(host -> cluster.pause(host, false)));
            case DEAD_NODE -> hit.forEach(EmulatedHost::powerOff);
            case QUARANTINED_NODE ->
                hit.forEach(host -> host.misbehaviours().set(Misbehaviour.CLUSTER_QUARANTINED, true));
            case OTHER_MAKER -> hit.forEach(host -> host.equipment().setProcessorMaker("AuthenticAMD"));
            case OLDER_PROCESSOR -> plot.refitHit(host -> host.setFeatures(OLDER_FEATURES));
            case NEW_FIRMWARE -> {
                plot.refitHit(host -> host.setFeatures(OLDER_FEATURES));
                plot.later(_ -> new Refit(plot.source()).setFeatures(OLDER_FEATURES));
            }
            case FEW_PROCESSORS -> {
                vm.processors = 10;
                plot.refitHit(host -> host.setLogicalProcessors(8));
            }
            case NEW_VERSION -> {
                vm.version = "10.0";
                hit.forEach(host -> host.equipment().install(Release.SERVER_2019));
            }
            case OLD_VERSION -> {
                vm.version = "5.0";
                plot.spared().forEach(host -> host.equipment().install(Release.SERVER_2019));
            }
            case NO_SWITCH -> {
                vm.switchName = "DMZ";
                plot.spared().forEach(host -> new Refit(host).setSwitches(List.of(EmulatedHosts.SWITCH, "DMZ")));
            }
            case NO_SWITCH_AT_ALL -> plot.refitHit(host -> host.setSwitches(List.of()));
            case NO_LINK -> hit.forEach(host -> host.misbehaviours().set(Misbehaviour.UPLINKS_DOWN, true));
            case LOCAL_FOLDER -> vm.root = "D:\\VMs";
            case LEFTOVER_VOLUME_FOLDER -> vm.root = "C:\\ClusterStorage.000\\Volume1";
            case VOLUME_FOLDER_WITHOUT_CLUSTER -> vm.root = ClusterStorage.VOLUME;
            case LOCAL_DATA_DISK -> plot.laterByHand(hands -> hands.addDisk("D:\\Disks\\data.vhdx"));
            case LOCAL_ISO -> plot.laterByHand(hands -> hands.mountImage("C:\\Images\\setup.iso"));
            case ASSIGNED_DEVICE -> vm.fittings.add(Fitting.DDA);
            case PASS_THROUGH_DISK -> vm.fittings.add(Fitting.PASS_THROUGH_DISK);
            case LUN_WITHOUT_CLUSTER -> vm.fittings.add(Fitting.PASS_THROUGH_LUN);
            case SHARED_DISK_WITHOUT_CLUSTER -> vm.fittings.add(Fitting.SHARED_DISK);
            case NO_GPU -> {
                Lookalike.GPUS_EVERYWHERE.plant(plot);
                hit.forEach(host -> host.equipment().setGpu(false));
            }
            case GPU_BEFORE_2025 -> {
                Lookalike.GPUS_EVERYWHERE.plant(plot);
                hit.forEach(host -> host.equipment().install(Release.SERVER_2022));
            }
            case NO_FIBRE_CHANNEL -> {
                vm.fittings.add(Fitting.FIBRE_CHANNEL);
                plot.spared().forEach(host -> host.equipment().setFibreChannel(true));
            }
            case NO_KEY -> {
                vm.fittings.add(Fitting.TPM);
                plot.spared().forEach(host -> host.equipment().copyKeysOf(plot.source()));
            }
            case TARGET_DOES_NOT_MIGRATE -> hit.forEach(host -> new WindowsSetup(host).enableMigration(false));
            case SOURCE_DOES_NOT_MIGRATE -> new WindowsSetup(plot.source()).enableMigration(false);
            case OTHER_AUTHENTICATION -> hit.forEach(host -> new WindowsSetup(host).useKerberos(false));
            case OTHER_NETWORK -> hit.forEach(host -> new WindowsSetup(host).setNetworks(List.of("203.0.113.0/24")));
            case VOLUME_OUT_OF_REACH ->
                plot.later(
                        _ -> hit.forEach(host -> cluster.storage().setAccess(host, ClusterStorage.Access.NO_ACCESS)));
            case BACKING_UP -> plot.later(made -> new Backups(plot.source(), made).goTo(Backups.Step.READ));
            case MERGING -> plot.later(made -> new Backups(plot.source(), made).goTo(Backups.Step.MERGE));
            case STALLED_STORAGE -> plot.laterByHand(OtherHands::stallStorage);
            case BELOW_MOVE_THRESHOLD -> {
                vm.priority = 1000;
                cluster.setMoveThreshold(2000);
            }
            case MOVE_TYPE_SAVE -> plot.later(_ -> cluster.setMoveType(vm.name, EmulatedCluster.MoveType.SAVE));
            case RESTORED_COPY ->
                plot.laterByHand(
                        hands -> hit.forEach(host -> hands.copyTo(host, OtherHands.Copy.RESTORED, "D:\\Restored")));
            case STORAGE_REPAIR -> {
                cluster.pool().setRepairTime(Duration.ofHours(1));
                plot.later(_ -> cluster.pool().beginRepair(plot.hosts().getLast()));
            }
        }
    }

    private static void crowd(Plot plot) {
        for (int i = 1; i <= 3; i++) {
            plot.addVm("crowd" + i, ClusterStorage.VOLUME);
        }
        boolean areAlike = plot.random().nextBoolean();
        long usual = 2048L * plot.random().nextInt(1, 9);
        plot.sourceVms()
                .forEach(vm ->
                        vm.memoryMib = areAlike ? usual : 2048L * plot.random().nextInt(1, 9));
        long share = plot.sourceVms().stream().mapToLong(vm -> vm.memoryMib).sum()
                / plot.hit().size();
        plot.refitHit(host -> host.setMemory(4096 + share + plot.random().nextLong(-share / 4, share / 2)));
    }
}
