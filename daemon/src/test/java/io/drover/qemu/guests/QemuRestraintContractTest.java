package io.drover.qemu.guests;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.Restraint;
import io.drover.hypervisor.RestraintContract;
import io.drover.local.guest.GuestImage;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.QemuHypervisor;
import io.drover.qemu.files.Testimony;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@Tag("extended")
class QemuRestraintContractTest extends RestraintContract {
    @TempDir
    private Path folder;

    private HypervisorConfig.Qemu config;
    private QemuHypervisor host;

    @BeforeEach
    void begin() throws IOException {
        GuestImage.write(folder.resolve("boot.img"), 20, 1, 2L << 20, false);
        config = new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve("a"), "tcg", "127.0.0.1", Optional.of(1L << 30));
        host = new QemuHypervisor(
                config, new NodeId("a"), InstantSource.system(), Optional.empty(), Testimony.DISPOSER);
    }

    @AfterEach
    void end() {
        host.guests().forEach(guest -> host.stop(guest.vm(), Duration.ZERO));
        host.close();
    }

    @Override
    protected Guest start(VmId name) {
        host.start(VmSpec.of(name, 16L << 20)
                .withBootImage(folder.resolve("boot.img").toString()));
        return new Guest(
                "",
                () -> host.guests().stream()
                        .filter(guest -> guest.vm().equals(name))
                        .map(GuestStatus::state)
                        .findFirst());
    }

    @Override
    protected Restraint restraint() {
        return new QemuRestraint(config);
    }
}
