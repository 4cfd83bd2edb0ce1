package io.drover.hypervisor.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
