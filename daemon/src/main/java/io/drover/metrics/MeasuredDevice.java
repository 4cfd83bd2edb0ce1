package io.drover.metrics;

import io.drover.fencing.FencingDeadline;
import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.metrics.FencingMetrics.Request;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/** Records metrics for a fencing device's requests. Thread-safe. */
public record MeasuredDevice(FencingDevice device, FencingMetrics metrics) implements FencingDevice {
    @Override
    public String name() {
        return device.name();
    }

    @Override
    public PowerReading read(FencingDeadline deadline) {
        long begun = System.nanoTime();
        PowerReading reading = device.read(deadline);
        told(Request.READ, reading.power().name().toLowerCase(Locale.ROOT), begun);
        return reading;
    }

    @Override
    public void requestOff(FencingDeadline deadline) {
        order(Request.OFF, device::requestOff, deadline);
    }

    @Override
    public void requestOn(FencingDeadline deadline) {
        order(Request.ON, device::requestOn, deadline);
    }

    private void order(Request request, Consumer<FencingDeadline> order, FencingDeadline deadline) {
        long begun = System.nanoTime();
        try {
            order.accept(deadline);
            told(request, "taken", begun);
        } catch (FencingException e) {
            told(request, "failed", begun);
            throw e;
        }
    }

    private void told(Request request, String result, long begun) {
        metrics.requested(name(), request, result, Duration.ofNanos(System.nanoTime() - begun));
    }

    @Override
    public void close() {
        device.close();
    }
}
