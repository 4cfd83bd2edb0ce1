package io.drover.sim.estates;

import static io.drover.sim.estates.Hosts.ANY;
import static io.drover.sim.estates.Hosts.CLUSTER;

import com.google.common.collect.ImmutableSet;
import io.drover.model.vm.MoveCondition;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Equipment.Release;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Refit;
import io.drover.sim.hyperv.host.WindowsSetup;
import java.util.List;

/** Something that resembles a {@link Cause}, and stops no move. An estate with only these is sound. */
enum Lookalike {
    VM_THAT_IS_OFF(ANY),
    VMS_ON_TARGETS(ANY, MoveCondition.MEMORY, MoveCondition.TARGET_STATE, MoveCondition.CONFIGURATION_VERSION),
    CHECKPOINT(ANY),
    DYNAMIC_MEMORY(ANY, MoveCondition.MEMORY),
    COMPATIBILITY_MODE(ANY, MoveCondition.PROCESSOR_FEATURES),
    NEWER_PROCESSOR(ANY, MoveCondition.PROCESSOR_FEATURES),
    JUST_ENOUGH_PROCESSORS(ANY, MoveCondition.PROCESSOR_COUNT),
    OLDER_WINDOWS(ANY, MoveCondition.CONFIGURATION_VERSION),
    UNUSED_SWITCH(ANY, MoveCondition.SWITCH),
    NO_ADAPTER(ANY, MoveCondition.SWITCH),
    FILES_ON_A_SHARE(CLUSTER, MoveCondition.LOCAL_FILES),
    DISK_IN_OWN_GROUP(CLUSTER, MoveCondition.LOCAL_FILES),
    SHARED_ISO(ANY, MoveCondition.LOCAL_IMAGE),
    CLUSTERED_LUN(CLUSTER, MoveCondition.HOST_DEVICE),
    SHARED_DISK(CLUSTER, MoveCondition.LOCAL_FILES),
    GPUS_EVERYWHERE(ANY, MoveCondition.TARGET_HARDWARE, MoveCondition.CONFIGURATION_VERSION),
    FIBRE_CHANNEL_EVERYWHERE(ANY, MoveCondition.TARGET_HARDWARE),
    COPIED_KEYS(ANY, MoveCondition.TPM_KEY),
    /** A cluster migrates its roles under its own account, and over its own networks. */
    OTHER_MIGRATION_SETTINGS(CLUSTER, MoveCondition.MIGRATION_PATH),
    LOW_PRIORITY(CLUSTER, MoveCondition.SAVED_MOVE);

    final Hosts hosts;

    /** See {@link Cause#occupies}. */
    final ImmutableSet<MoveCondition> occupies;

    Lookalike(Hosts hosts, MoveCondition... occupies) {
        this.hosts = hosts;
        this.occupies = ImmutableSet.copyOf(occupies);
    }

    void plant(Plot plot) {
        Draft vm = plot.vm();
        switch (this) {
            case VM_THAT_IS_OFF -> plot.addVm("off", EmulatedHosts.SHARE).isOn = false;
            case VMS_ON_TARGETS -> plot.hit().forEach(host -> new Draft("on-" + host.hostName(), "D:").createOn(host));
            case CHECKPOINT -> plot.laterByHand(OtherHands::checkpoint);
            case DYNAMIC_MEMORY -> vm.fittings.add(Fitting.DYNAMIC_MEMORY);
            case COMPATIBILITY_MODE -> {
                plot.sourceVms().forEach(each -> each.fittings.add(Fitting.PROCESSOR_COMPATIBILITY));
                plot.refitHit(host -> host.setFeatures(Cause.OLDER_FEATURES));
            }
            case NEWER_PROCESSOR -> plot.refitHit(host -> host.setFeatures(0xFFFF));
            case JUST_ENOUGH_PROCESSORS -> {
                vm.processors = 8;
                plot.refitHit(host -> host.setLogicalProcessors(8));
            }
            case OLDER_WINDOWS -> plot.hit().forEach(host -> host.equipment().install(Release.SERVER_2019));
            case UNUSED_SWITCH -> new Refit(plot.source()).setSwitches(List.of(EmulatedHosts.SWITCH, "Test"));
            case NO_ADAPTER -> vm.switchName = "";
            case FILES_ON_A_SHARE -> vm.root = EmulatedHosts.SHARE;
            case DISK_IN_OWN_GROUP -> {
                plot.cluster().storage().addDrive(plot.source(), "E:");
                vm.root = "E:";
                plot.later(_ -> plot.cluster().addDisk(vm.name, "Cluster Disk 2", "E:"));
            }
            case SHARED_ISO -> plot.laterByHand(hands -> hands.mountImage(EmulatedHosts.SHARE + "\\setup.iso"));
            case CLUSTERED_LUN -> vm.fittings.add(Fitting.PASS_THROUGH_LUN);
            case SHARED_DISK -> vm.fittings.add(Fitting.SHARED_DISK);
            case GPUS_EVERYWHERE -> {
                vm.fittings.add(Fitting.GPU_PARTITION);
                plot.hosts().forEach(host -> host.equipment().install(Release.SERVER_2025));
                plot.hosts().forEach(host -> host.equipment().setGpu(true));
            }
            case FIBRE_CHANNEL_EVERYWHERE -> {
                vm.fittings.add(Fitting.FIBRE_CHANNEL);
                plot.hosts().forEach(host -> host.equipment().setFibreChannel(true));
            }
            case COPIED_KEYS -> {
                vm.fittings.add(Fitting.TPM);
                plot.hosts().forEach(host -> host.equipment().copyKeysOf(plot.source()));
            }
            case OTHER_MIGRATION_SETTINGS ->
                plot.hit().stream().map(WindowsSetup::new).forEach(setup -> {
                    setup.useKerberos(false);
                    setup.setNetworks(List.of());
                });
            case LOW_PRIORITY -> vm.priority = 1000;
        }
    }
}
