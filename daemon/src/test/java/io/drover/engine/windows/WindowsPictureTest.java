package io.drover.engine.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.placement.Host;
import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Signal;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.SignalHistory;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsCluster.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WindowsPictureTest {
    private static final String VOLUME = "C:\\ClusterStorage\\Volume1";
    private static final RoleFacts SAVED = new RoleFacts(DrainMove.SAVE, Optional.empty(), "");

    private final WindowsPicture picture = new WindowsPicture(
            WindowsCluster.unknown("", "").withVolumes(List.of(new Volume(VOLUME, VolumeState.NO_ACCESS))),
            List.of(
                    member("HV1", VolumeState.ONLINE, Map.of("web", RoleFacts.USUAL, "db", SAVED)),
                    member("HV2", VolumeState.NO_ACCESS, Map.of("web", SAVED))),
            List.of(),
            IgnoredSignals.NONE);

    private static WindowsPicture.Member member(String node, VolumeState state, Map<String, RoleFacts> roles) {
        SignalReading reading = SignalReading.of(Signal.OWNERS, List.of()).withRoles(roles);
        return new WindowsPicture.Member(
                node,
                Host.unread(node),
                _ -> Optional.empty(),
                List.of(SignalHistory.ifItLasted(reading, List.of())),
                List.of(new Volume(VOLUME, state)));
    }

    private RoleFacts factsOnHv2(String group) {
        return picture.factsOf(new WindowsCluster.Role(group, group, "hv2", RoleState.ONLINE));
    }

    @Test
    void theFactsOfARoleComeFromItsOwnerOrElseFromTheNodeThatItHasLeft() {
        assertThat(factsOnHv2("web")).isEqualTo(SAVED);
        assertThat(factsOnHv2("db")).isEqualTo(SAVED);
        assertThat(factsOnHv2("new")).isEqualTo(RoleFacts.UNREAD);
    }

    @Test
    void eachNodeSpeaksForItsOwnAccessToAVolume() {
        String file = "c:\\clusterstorage\\volume1\\web\\disk.vhdx";

        assertThat(picture.volumeOn("hv1", file)).contains(new Volume(VOLUME, VolumeState.ONLINE));
        assertThat(picture.volumeOn("hv2", file)).contains(new Volume(VOLUME, VolumeState.NO_ACCESS));
        assertThat(picture.volumeOn("hv3", file)).contains(new Volume(VOLUME, VolumeState.UNKNOWN));
    }

    @Test
    void aSimilarPathIsNotOnAVolumeOrADisk() {
        assertThat(picture.volumeOn("hv1", VOLUME + "0\\disk.vhdx"))
                .contains(new Volume(VOLUME + "0", VolumeState.UNKNOWN));
        assertThat(picture.volumeOn("hv1", "C:\\ClusterStorage.000\\Volume1\\disk.vhdx"))
                .isEmpty();
        GroupDisks disks = new GroupDisks(List.of("E:", "F:\\data\\"), 0);
        assertThat(List.of("e:\\a", "F:\\data\\a", "F:\\database\\a"))
                .filteredOn(disks::holds)
                .containsExactly("e:\\a", "F:\\data\\a");
    }
}
