package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.TraitsCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.StorageOrders;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmTraits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A linked clone runs on the local disks of hv1, which is to be drained. */
class LocalDrainTest {
    private static final long SIZE = 32L << 30;
    private static final String PARENT = "D:\\images\\base.vhdx";
    private static final LocalFolder ROOMY = new LocalFolder("D:\\vms", 2 * SIZE);

    private final ClusterModel cluster = ClusterModel.of(2);

    @BeforeEach
    void run() {
        VmTraits traits = new VmTraits("hv1", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), SIZE, List.of(PARENT));
        cluster.running(
                Specs.of("clone", 4)
                        .knownAs("clone", "D:\\vms\\clone.vmcx")
                        .withProtectionLevel(ProtectionLevel.MOVED)
                        .withUnleased(true)
                        .withTraits(TraitsCodec.fromProto(TraitsCodec.toProto(traits))),
                "hv1");
        offer("hv1", ROOMY, DiskAccess.READ);
        cluster.ticks(25);
    }

    private void offer(String host, LocalFolder folder, DiskAccess parent) {
        HostAbilities sent = HostAbilities.UNKNOWN
                .withComputer(host)
                .withLocalFolder(Optional.of(folder))
                .withDisks(Map.of(PARENT, parent));
        cluster.host(host).offers(TraitsCodec.fromProto(TraitsCodec.toProto(sent)));
    }

    private Plan preview(LocalFolder folder, DiskAccess parent) {
        offer("hv2", folder, parent);
        cluster.ticks(3);
        return ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1")))).plan();
    }

    @Test
    void aMissingParentIsNamedUntilItHasBeenCopied() {
        assertThat(StorageOrders.localParents(cluster.view().vms())).containsExactly(PARENT);
        assertThat(preview(ROOMY, DiskAccess.MISSING).blocked())
                .singleElement()
                .satisfies(obstacle -> assertThat(obstacle.why()).contains("lacks the parent disk " + PARENT));

        assertThat(preview(ROOMY, DiskAccess.READ).moves())
                .extracting(Plan.Move::copiedBytes)
                .containsExactly(SIZE);
    }

    @ParameterizedTest
    @CsvSource({
        "MISSING, has no volume for its folder X:\\vms",
        "UNKNOWN, has not measured the free space in X:\\vms",
        "MEASURED, has less than 32 GiB free in X:\\vms"
    })
    void onlyAMeasuredVolumeIsCalledFull(LocalFolder.Volume volume, String why) {
        assertThat(preview(new LocalFolder("X:\\vms", 0, volume), DiskAccess.READ)
                        .blocked())
                .singleElement()
                .satisfies(obstacle -> assertThat(obstacle.why()).contains(why));
    }
}
