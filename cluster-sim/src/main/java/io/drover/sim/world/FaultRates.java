package io.drover.sim.world;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Background fault rates, in addition to scheduled faults. Probabilities range from 0 to 1.
 *
 * @param loss a message between two hosts is lost
 * @param doubling a message arrives twice
 * @param delay a message takes much longer than usual
 * @param delayNanos the maximum extra delay
 * @param callFailure a hypervisor call fails without effect
 * @param callHang a hypervisor call takes effect much later
 * @param hangNanos the maximum hang
 * @param lag a ZooKeeper server applies a write much later than the others
 * @param lagNanos the maximum lag
 * @param refusal a ZooKeeper server is overloaded and rejects a read
 */
@RecordBuilder
public record FaultRates(
        double loss,
        double doubling,
        double delay,
        long delayNanos,
        double callFailure,
        double callHang,
        long hangNanos,
        double lag,
        long lagNanos,
        double refusal) {

    /** No background faults. */
    public static final FaultRates FAIR = new FaultRates(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns whether this is {@link #FAIR}, which makes idle periods predictable. */
    public boolean isFair() {
        return equals(FAIR);
    }

    /** Returns a copy with the other's network rates. */
    public FaultRates withNetwork(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .loss(other.loss)
                .doubling(other.doubling)
                .delay(other.delay)
                .delayNanos(other.delayNanos)
                .build();
    }

    /** Returns a copy with the other's hypervisor rates. */
    public FaultRates withHypervisor(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .callFailure(other.callFailure)
                .callHang(other.callHang)
                .hangNanos(other.hangNanos)
                .build();
    }

    /** Returns a copy with the other's ZooKeeper rates. */
    public FaultRates withZooKeeper(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .lag(other.lag)
                .lagNanos(other.lagNanos)
                .refusal(other.refusal)
                .build();
    }
}
