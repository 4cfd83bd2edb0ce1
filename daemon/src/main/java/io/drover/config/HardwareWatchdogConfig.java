package io.drover.config;

import java.nio.file.Path;
import java.time.Duration;

/**
 * A timer outside the operating system that resets the host unless it is fed.
 *
 * @param device the device to feed
 * @param timeout the time until the reset, as configured in the system; one second to one minute
 */
public record HardwareWatchdogConfig(Path device, Duration timeout) {}
