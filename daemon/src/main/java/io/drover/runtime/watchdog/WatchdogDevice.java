package io.drover.runtime.watchdog;

import io.drover.node.watchdog.HardwareWatchdog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/**
 * The Linux watchdog (Documentation/watchdog/watchdog-api.rst). Any byte feeds it. Writing a capital V before closing
 * disarms it, if the driver allows that.
 */
public final class WatchdogDevice implements HardwareWatchdog {
    private final FileChannel device;

    /** The sysfs directory for watchdogs (Documentation/ABI/testing/sysfs-class-watchdog). */
    public static final Path FACTS = Path.of("/sys/class/watchdog");

    private WatchdogDevice(FileChannel device) {
        this.device = device;
    }

    /** Opens the device, which arms it. */
    public static WatchdogDevice open(Path device) throws IOException {
        return new WatchdogDevice(FileChannel.open(device, StandardOpenOption.WRITE));
    }

    /**
     * Returns the time after which the watchdog resets the host.
     *
     * @param facts {@link #FACTS}
     * @return empty if the kernel does not report it
     */
    public static Optional<Duration> timeout(Path facts, Path device) {
        String name = device.getFileName().toString();
        // The first watchdog also has a legacy name.
        Path file = facts.resolve(name.equals("watchdog") ? "watchdog0" : name).resolve("timeout");
        try {
            return Files.exists(file)
                    ? Optional.of(Duration.ofSeconds(Long.parseLong(
                            Files.readString(file, StandardCharsets.US_ASCII).strip())))
                    : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public void feed() throws IOException {
        write("\0");
    }

    @Override
    public void release() throws IOException {
        write("V");
        device.close();
    }

    private void write(String what) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(what.getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            device.write(bytes);
        }
    }
}
