package io.drover.sim.world;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * How badly the world behaves all the time, beside the faults that come at a moment. Probabilities are 0 to 1.
 *
 * @param loss a message between two hosts is lost
 * @param doubling a message arrives twice
 * @param delay a message takes much longer than usual
 * @param delayNanos how much longer at the most
 * @param callFailure a call of a hypervisor fails without effect
 * @param callHang a call of a hypervisor has its effect only much later
 * @param hangNanos how much later at the most
 * @param lag a ZooKeeper server applies a write much later than the others
 * @param lagNanos how much later at the most
 * @param refusal a ZooKeeper server has too much to do, and refuses to read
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

    /** A world that does what it is asked. */
    public static final FaultRates FAIR = new FaultRates(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Whether it is {@link #FAIR}: then quiet stretches hold no surprises. */
    public boolean isFair() {
        return equals(FAIR);
    }

    /** With the network of another. */
    public FaultRates withNetwork(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .loss(other.loss)
                .doubling(other.doubling)
                .delay(other.delay)
                .delayNanos(other.delayNanos)
                .build();
    }

    /** With the hypervisors of another. */
    public FaultRates withHypervisor(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .callFailure(other.callFailure)
                .callHang(other.callHang)
                .hangNanos(other.hangNanos)
                .build();
    }

    /** With the coordination service of another. */
    public FaultRates withZooKeeper(FaultRates other) {
        return FaultRatesBuilder.builder(this)
                .lag(other.lag)
                .lagNanos(other.lagNanos)
                .refusal(other.refusal)
                .build();
    }
}
