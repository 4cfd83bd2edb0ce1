package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.host.Capacity.Memory;
import io.drover.hyperv.host.CompatibilityVectors;
import io.drover.hyperv.host.MigrationService;
import io.drover.hyperv.host.MigrationService.State;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects all of a target's objections to an incoming VM; a real reception stops at the first. Read-only. */
final class ReceptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ReceptionCheck.class);
    private static final int MEBI = 20;

    private final LocalVms host;
    private final HostCalls calls;
    private final Connections connections;
    private final Capacity capacity;
    private final MigrationService service;

    ReceptionCheck(
            LocalVms host, HostCalls calls, Connections connections, Capacity capacity, MigrationService service) {
        this.host = host;
        this.calls = calls;
        this.connections = connections;
        this.capacity = capacity;
        this.service = service;
    }

    /**
     * Returns the target's response.
     *
     * @param name the name the source host uses to reach this one
     * @param isAwaited whether the VM is already expected here
     */
    Reception reception(VmSpec vm, StoragePlan plan, String name, boolean isAwaited) {
        List<Finding<String>> objections = new ArrayList<>();
        present(vm, isAwaited).ifPresent(objections::add);
        memory(vm).ifPresent(objections::add);
        capacity.unsupportedVersion(vm)
                .ifPresent(version -> objections.add(ErrorCodes.finding(HypervProblem.INCOMPATIBLE_VERSION, version)));
        Set<String> networks = connections.names();
        Set<String> missing = new TreeSet<>(vm.networks());
        missing.removeAll(networks);
        missing.forEach(each ->
                objections.add(ErrorCodes.finding(HypervProblem.INCOMPATIBLE_SWITCH, "there is no '" + each + "'")));
        State state = service.state();
        state.obstacle().ifPresent(each -> objections.add(ErrorCodes.finding(each.problem(), each.evidence())));
        if (!plan.isEmpty()) {
            state.storageObstacle()
                    .ifPresent(each -> objections.add(ErrorCodes.finding(each.problem(), each.evidence())));
        }
        // A host with migration disabled has no addresses, but the source host is still asked.
        List<String> addresses = state.isOn() ? state.addresses() : List.of();
        return new Reception(Endpoint.of(name, addresses).text(), processors(), List.copyOf(networks), objections);
    }

    private Optional<Finding<String>> memory(VmSpec vm) {
        Memory memory = capacity.memory();
        String needs = "it needs " + (vm.memory() >> MEBI) + " MiB, ";
        if (vm.memory() > memory.free()) {
            return Optional.of(
                    ErrorCodes.finding(HypervProblem.NO_RESOURCES, needs + (memory.free() >> MEBI) + " MiB are free"));
        }
        if (vm.memory() <= memory.largestNode() || capacity.isSpanning()) {
            return Optional.empty();
        }
        return Optional.of(Finding.warning(
                HypervProblem.NO_RESOURCES.name(),
                needs + "the largest NUMA node has " + (memory.largestNode() >> MEBI)
                        + " MiB free, and memory may not span nodes: it fits only if it has virtual NUMA nodes that do",
                "free memory, or Set-VMHost -NumaSpanningEnabled $true and restart the service vmms"));
    }

    private Optional<Finding<String>> present(VmSpec vm, boolean isAwaited) {
        if (isAwaited) {
            // Not "already there", which would make the source treat its own registration as stale.
            return Optional.of(ErrorCodes.finding(HypervProblem.INVALID_STATE, "this host is already expecting it"));
        }
        try {
            return host.find(vm)
                    .map(SystemFacts::state)
                    .map(state -> ErrorCodes.finding(HypervProblem.ALREADY_THERE, "it is " + state));
        } catch (HypervisorException e) {
            if (e.kind() != HypervisorException.Kind.REFUSED) {
                throw e;
            }
            return Optional.of(Finding.defeating(HypervProblem.ALREADY_THERE.name(), HostMove.text(e), e.remedy()));
        }
    }

    /** The vectors are needed only if the source host cannot compare, so a failed read is not an error. */
    private String processors() {
        try {
            return CompatibilityVectors.text(CompatibilityVectors.ofHost(calls));
        } catch (HypervisorException e) {
            LOG.debug("the vectors of the host cannot be read: {}", e.getMessage());
            return "";
        }
    }
}
