package io.drover.runtime.host;

import io.drover.fencing.FencingDevices;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.node.port.Failures;
import io.drover.node.port.Power;
import io.drover.runtime.process.Workers;
import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;

/**
 * Calls fencing devices on workers.
 *
 * @param workers a dedicated pool, so that a hung hypervisor cannot prevent fencing another node
 */
public record HostPower(FencingDevices fencing, Workers workers) implements Power {
    @Override
    public Collection<NodeId> nodes() {
        return fencing.nodes();
    }

    @Override
    public CompletionStage<Reading> read(NodeId node) {
        return ask(() -> fencing.read(node));
    }

    @Override
    public CompletionStage<Reading> test(NodeId node) {
        return ask(() -> fencing.test(node));
    }

    @Override
    public CompletionStage<Reading> switchOn(NodeId node) {
        return ask(() -> fencing.powerOn(node));
    }

    @Override
    public CompletionStage<Reading> switchOff(NodeId node) {
        return ask(() -> fencing.powerOff(node));
    }

    private CompletionStage<Reading> ask(Callable<PowerReading> question) {
        return workers.call(question).thenApply(HostPower::reading).exceptionally(HostPower::unknown);
    }

    private static Reading reading(PowerReading found) {
        return new Reading(found.power(), found.words());
    }

    private static Reading unknown(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String words = cause instanceof FencingException ? String.valueOf(cause.getMessage()) : String.valueOf(cause);
        return new Reading(PowerState.UNKNOWN, words);
    }
}
