package io.drover.runtime.host;

import io.drover.fencing.FencingDevices;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.model.settings.Integration;
import io.drover.node.port.Failures;
import io.drover.node.port.Power;
import io.drover.runtime.process.Workers;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Calls fencing devices on workers. Use it on the node's loop, so that no device changes between a check and its use. */
public final class HostPower implements Power {
    private record Bmc(Integration setting, FencingDevices device) {}

    private final FencingDevices ofFile;
    private final Map<NodeId, Bmc> ofCluster = new HashMap<>();
    private final Workers workers;
    private Collection<NodeId> nodes;

    /** Takes a dedicated pool, so that a hung hypervisor cannot prevent fencing another node. */
    public HostPower(FencingDevices ofFile, Workers workers) {
        this.ofFile = ofFile;
        this.workers = workers;
        this.nodes = ofFile.nodes();
    }

    /** Adds the BMC of another node, for which agent.yaml has no device. */
    public void add(NodeId node, Integration setting, FencingDevices device) {
        ofCluster.put(node, new Bmc(setting, device));
        listNodes();
    }

    /** Undoes {@link #add}. */
    public void remove(NodeId node) {
        ofCluster.remove(node);
        listNodes();
    }

    private void listNodes() {
        nodes = Stream.concat(ofFile.nodes().stream(), ofCluster.keySet().stream())
                .sorted()
                .toList();
    }

    @Override
    public Collection<NodeId> nodes() {
        return nodes;
    }

    @Override
    public Optional<Integration> settingOf(NodeId node) {
        return Optional.ofNullable(ofCluster.get(node)).map(Bmc::setting);
    }

    @Override
    public CompletionStage<Reading> read(NodeId node) {
        return ask(node, FencingDevices::read);
    }

    @Override
    public CompletionStage<Reading> test(NodeId node) {
        return ask(node, FencingDevices::test);
    }

    @Override
    public CompletionStage<Reading> switchOn(NodeId node) {
        return ask(node, FencingDevices::powerOn);
    }

    @Override
    public CompletionStage<Reading> switchOff(NodeId node) {
        return ask(node, FencingDevices::powerOff);
    }

    private CompletionStage<Reading> ask(NodeId node, BiFunction<FencingDevices, NodeId, PowerReading> question) {
        FencingDevices devices =
                Optional.ofNullable(ofCluster.get(node)).map(Bmc::device).orElse(ofFile);
        return workers.call(() -> question.apply(devices, node))
                .thenApply(HostPower::reading)
                .exceptionally(HostPower::unknown);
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
