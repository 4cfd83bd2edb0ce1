package io.drover.local.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFolderTest {
    @TempDir
    private Path folder;

    @Test
    void guestOfTheFirstReleaseOpens() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("node1")).resolve("vm1.json"), """
                {"spec": {"id": {"value": "vm1"}, "memory": 1048576, "cpus": 1, "disks": [], "networks": [],
                          "priority": "MEDIUM", "preferredOwners": [], "possibleOwners": [], "liveMigratable": true,
                          "failback": "POLICY", "maxRestarts": 3, "maxRelocates": 3, "bootImage": "", "hypervisorId": "",
                          "definition": ""},
                 "state": "RUNNING", "counterThen": 0, "sinceMillis": 0, "token": ""}
                """);

        assertThat(new SharedFolder(folder).guests(new NodeId("node1")))
                .extracting(SimulatedGuest::spec)
                .containsExactly(VmSpec.of(new VmId("vm1"), 1 << 20));
    }

    @Test
    void pollReadsAFolderAgainOnlyAfterAChange() throws IOException {
        NodeId node = new NodeId("node1");
        SimulatedGuest guest = new SimulatedGuest(VmSpec.of(new VmId("vm1"), 1 << 20), GuestState.RUNNING, 0, 0, "");
        SharedFolder agent = new SharedFolder(folder);
        agent.keep(node, guest);
        Files.setLastModifiedTime(folder.resolve("node1"), FileTime.fromMillis(1_000));
        List<SimulatedGuest> first = agent.poll(node);
        assertThat(agent.poll(node)).isSameAs(first);

        new SharedFolder(folder).keep(node, guest.in(GuestState.PAUSED, Instant.EPOCH));

        assertThat(agent.poll(node)).extracting(SimulatedGuest::state).containsExactly(GuestState.PAUSED);
    }
}
