package io.drover.runtime;

import io.drover.cli.command.Services;
import io.drover.config.ConfigFile;
import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.HypervisorException;
import io.drover.local.guest.GuestImage;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.qemu.guests.GuestConsole;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the CLI to the packages that do the work, which it must not depend on. */
public final class DroverServices implements Services {
    /** Ticks per second of the guests that {@code drover local up} creates. */
    private static final int HZ = 100;

    private static final int PAGES_PER_TICK = 4;

    private static final long WORKING_SET = 16L << 20;

    /** Called by the service loader. */
    public DroverServices() {}

    @Override
    public int agent(Path config) {
        return AgentProcess.agent(config);
    }

    @Override
    public int witness(Path config) {
        return AgentProcess.witness(config);
    }

    @Override
    public int watchdog(Path config) {
        return AgentProcess.watchdog(config);
    }

    @Override
    public int zookeeper(Path config) {
        return AgentProcess.zookeeper(config);
    }

    @Override
    public LocalAgent readAgent(Path config) {
        return AgentProcess.describe(config);
    }

    @Override
    public void checkSettings(Map<String, String> values) {
        ClusterSettings.UNSTORED.with(values);
    }

    @Override
    public List<TestMessage> testNotifications(Path config) {
        return Notifications.test(
                ConfigFile.read(config), InstantSource.system().instant());
    }

    @Override
    public Optional<SerialConsole> console(Path config, String vm) {
        if (!(ConfigFile.read(config).hypervisor() instanceof HypervisorConfig.Qemu qemu)) {
            return Optional.empty();
        }
        return explained(() -> GuestConsole.of(qemu, new VmId(vm)))
                .map(console -> isTerminal -> explained(
                        () -> console.attach(System.in, new FileOutputStream(FileDescriptor.out), isTerminal)));
    }

    private static <T> T explained(Supplier<T> call) {
        try {
            return call.get();
        } catch (HypervisorException e) {
            ExitCode code = e.kind() == HypervisorException.Kind.REFUSED ? ExitCode.REFUSED : ExitCode.FAILED;
            throw CommandException.of(code, "the console is not opened", String.valueOf(e.getMessage()), e.remedy());
        }
    }

    @Override
    public Path prepareGuest(Path directory, String name) throws IOException {
        Path image = directory.resolve(name + ".img");
        GuestImage.write(image, HZ, PAGES_PER_TICK, WORKING_SET, true);
        return image;
    }
}
