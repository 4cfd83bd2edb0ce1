package io.drover.qemu.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.config.HypervisorConfig;
import io.drover.config.TlsConfig;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.LiveMigration.Incoming;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.local.guest.GuestImage;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.QemuHypervisor;
import io.drover.qemu.files.Testimony;
import io.drover.tls.AccessRole;
import io.drover.tls.TestPki;
import io.drover.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
@Tag("extended")
class MigrationTlsTest {
    private static final VmId VM = new VmId("vm");

    private final List<QemuHypervisor> hosts = new ArrayList<>();

    @TempDir
    private Path folder;

    private TestPki pki;
    private VmSpec spec;

    @BeforeEach
    void makeGuest() throws IOException {
        pki = new TestPki(folder);
        GuestImage.write(folder.resolve("boot.img"), 100, 1, 1 << 20, true);
        Path disk = Files.write(folder.resolve("disk.img"), new byte[2 << 20]);
        spec = GuestSpecs.withDisk(
                VM,
                32L << 20,
                new DiskSpec(disk.toString(), "raw"),
                folder.resolve("boot.img").toString());
    }

    @AfterEach
    void stop() {
        for (QemuHypervisor host : hosts) {
            host.stop(VM, Duration.ZERO);
            host.close();
        }
    }

    private QemuHypervisor host(String name, AccessRole role, TlsMode mode) throws IOException {
        QemuHypervisor host = new QemuHypervisor(
                new HypervisorConfig.Qemu(
                        "qemu-system-x86_64", folder.resolve(name), "tcg", "127.0.0.1", Optional.of(1L << 30)),
                new NodeId(name),
                InstantSource.system(),
                Optional.of(new TlsConfig(pki.issue(name, role), mode).load(InstantSource.system())),
                Testimony.DISPOSER);
        hosts.add(host);
        return host;
    }

    @Test
    void guestArrivesOverTlsAndCanBeSavedButNeverLeavesInClear() throws IOException {
        QemuHypervisor source = host("a", AccessRole.AGENT, TlsMode.ALLOW);
        QemuHypervisor target = host("b", AccessRole.AGENT, TlsMode.REQUIRE);
        source.start(spec);
        Incoming abandoned = target.migration().receive(spec);
        abandoned.discard();
        assertThat(departs(source, abandoned.endpoint())).isFalse();

        Incoming incoming = target.migration().receive(spec);
        assertThat(departs(source, incoming.endpoint())).isTrue();
        incoming.resume();
        target.control(VM, GuestControl.SAVE);
        target.control(VM, GuestControl.RESTORE);

        assertThat(target.guests()).extracting(GuestStatus::state).containsExactly(GuestState.RUNNING);
        assertThatThrownBy(() -> departs(target, withoutTls(incoming.endpoint())))
                .hasMessageContaining("this node requires TLS");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherAPlainSenderNorAnAdministratorSuppliesState(boolean isPlain) throws IOException {
        QemuHypervisor source = host("a", AccessRole.ADMINISTRATOR, TlsMode.ALLOW);
        source.start(spec);
        String endpoint = host("b", AccessRole.AGENT, TlsMode.REQUIRE)
                .migration()
                .receive(spec)
                .endpoint();

        assertThat(departs(source, isPlain ? withoutTls(endpoint) : endpoint)).isFalse();
    }

    private static String withoutTls(String endpoint) {
        return endpoint.substring(endpoint.indexOf('@') + 1);
    }

    private static boolean departs(QemuHypervisor source, String endpoint) {
        CompletableFuture<Boolean> hasDeparted = new CompletableFuture<>();
        // The limit keeps the whole guest from fitting into socket buffers before the target has refused it.
        SendOptions options = new SendOptions(1 << 20, Duration.ofSeconds(1), Duration.ofMinutes(1));
        var _ = source.migration().send(VM, endpoint, options, new SendListener() {
            @Override
            public void progress(MoveProgress progress) {}

            @Override
            public void paused() {}

            @Override
            public void departed(Duration hypervisorTime, long bytes) {
                hasDeparted.complete(true);
            }

            @Override
            public void stayed(boolean cancelled, String reason) {
                hasDeparted.complete(false);
            }

            @Override
            public void foundNoSlot(String reason, String remedy) {
                hasDeparted.completeExceptionally(new AssertionError(reason));
            }

            @Override
            public void unclear(String reason) {
                hasDeparted.completeExceptionally(new AssertionError(reason));
            }
        });
        return hasDeparted.join();
    }
}
