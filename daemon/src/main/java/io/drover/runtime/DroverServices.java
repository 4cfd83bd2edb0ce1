package io.drover.runtime;

import io.drover.api.SettingNames;
import io.drover.cli.Services;
import io.drover.config.ConfigFile;
import io.drover.hypervisor.qemu.GuestImage;
import io.drover.model.ClusterSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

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
    public int guard(Path config) {
        return AgentProcess.guard(config);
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
        SettingNames.with(ClusterSettings.DEFAULTS, values);
    }

    @Override
    public List<TestMessage> testNotifications(Path config) {
        return Notifications.test(
                ConfigFile.read(config), InstantSource.system().instant());
    }

    @Override
    public Path prepareGuest(Path directory, String name) throws IOException {
        Path image = directory.resolve(name + ".img");
        GuestImage.write(image, HZ, PAGES_PER_TICK, WORKING_SET, true);
        return image;
    }
}
