package io.drover.metrics;

import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.metrics.FencingMetrics.Request;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.util.Locale;
import java.util.function.Consumer;

/** Records metrics for a fencing device's requests. Thread-safe. */
public record MeasuredDevice(FencingDevice device, FencingMetrics metrics) implements FencingDevice {
    @Override
    public String name() {
        return device.name();
    }

    @Override
    public PowerReading read(Deadline deadline) {
        long begun = MonotonicClock.SYSTEM.nanos();
        PowerReading reading = device.read(deadline);
        told(Request.READ, reading.power().name().toLowerCase(Locale.ROOT), begun);
        return reading;
    }

    @Override
    public void requestOff(Deadline deadline) {
        order(Request.OFF, device::requestOff, deadline);
    }

    @Override
    public void requestOn(Deadline deadline) {
        order(Request.ON, device::requestOn, deadline);
    }

    private void order(Request request, Consumer<Deadline> order, Deadline deadline) {
        long begun = MonotonicClock.SYSTEM.nanos();
        try {
            order.accept(deadline);
            told(request, "taken", begun);
        } catch (FencingException e) {
            told(request, "failed", begun);
            throw e;
        }
    }

    private void told(Request request, String result, long begun) {
        metrics.requested(name(), request, result, MonotonicClock.SYSTEM.since(begun));
    }

    @Override
    public void close() {
        device.close();
    }
}
