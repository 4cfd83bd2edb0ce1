package io.drover.hyperv.testfailover;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.replica.ReplicaConnection;
import io.drover.hyperv.replica.ReplicationCall;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replicates a scratch VM, and takes it through a planned failover with the calls that real ones use. Blocks; use from one
 * thread at a time.
 */
final class ScratchReplication {
    private static final String SETTINGS = "Msvm_ReplicationSettingData";
    private static final int INTERVAL_SECONDS = 300;
    private static final int OVER_NETWORK = 1;
    private static final int DONE = 100;

    private final HypervHypervisor adapter;
    private final HostPlannedFailovers failovers;
    private final ScratchClearing clearing;
    private final HostCalls calls;
    private final Patience patience;
    private long attempts;

    ScratchReplication(HypervHypervisor adapter, ScratchClearing clearing) {
        this.adapter = adapter;
        this.failovers = adapter.plannedFailovers().orElseThrow();
        this.clearing = clearing;
        this.calls = clearing.calls();
        this.patience = clearing.patience();
    }

    /** Enables replication and begins the initial replication. Returns how the hosts connect. */
    String enable(Scratch vm, ReplicaEndpoint target) {
        ReplicaConnection connection = connectionTo(target);
        connection.test(calls);
        InstanceText settings = connection
                .into(ReplicaConnection.firstOf(calls, SETTINGS, vm.guid()))
                .uint16("ReplicationInterval", INTERVAL_SECONDS)
                .strings("IncludedDisks", disks(vm))
                .build();
        run(
                "cannot enable replication",
                ReplicationCall.of("CreateReplicationRelationship", vm.guid())
                        .instance("ReplicationSettingData", settings));
        run(
                "cannot start the initial replication",
                ReplicationCall.of("StartReplication", vm.guid()).number("InitialReplicationType", OVER_NETWORK));
        return connection.server() + " on port " + connection.port() + ", with "
                + (connection.thumbprint().isEmpty() ? "Kerberos" : "certificates");
    }

    /** If VMs already replicate between the hosts, their name for the server and their authentication are known to work. */
    private ReplicaConnection connectionTo(ReplicaEndpoint target) {
        Optional<CimInstance> model =
                calls.list("the settings of replication", CimQuery.all(HostCalls.type(SETTINGS))).stream()
                        .filter(settings -> nameIn(settings, target).isPresent())
                        .findFirst();
        String server = model.flatMap(settings -> nameIn(settings, target)).orElse(target.computer());
        boolean bypassesProxy =
                model.flatMap(settings -> settings.bool("BypassProxyServer")).orElse(false);
        boolean usesKerberos = model.filter(
                        settings -> settings.uint16("AuthenticationType").orElse(0) == ReplicaConnection.KERBEROS)
                .isPresent();
        if (target.certificatePort() == 0 || (usesKerberos && target.kerberosPort() != 0)) {
            return new ReplicaConnection(server, target.kerberosPort(), "", bypassesProxy);
        }
        String thumbprint = ReplicaConnection.serviceSettings(calls).requiredText("CertificateThumbPrint");
        return new ReplicaConnection(server, target.certificatePort(), thumbprint, bypassesProxy);
    }

    private static Optional<String> nameIn(CimInstance settings, ReplicaEndpoint target) {
        return Stream.of("RecoveryConnectionPoint", "PrimaryConnectionPoint")
                .flatMap(property -> settings.text(property).stream())
                .filter(target::isNamed)
                .findFirst();
    }

    private List<String> disks(Scratch vm) {
        String computer = HostOffers.computer(calls);
        return MoveSettings.disks(calls.settings("Msvm_StorageAllocationSettingData", vm.guid())).stream()
                .map(disk -> disk.reference(List.of("InstanceID")).path(computer))
                .toList();
    }

    private void run(String what, CimInvocation.Builder call) {
        ReplicationCall.refusal(calls, what, call).ifPresent(why -> {
            throw TestFailoverFailure.hindered(what + ": " + why);
        });
    }

    void awaitReplicating(Scratch vm, ReplicationRole role) {
        await(
                vm,
                "does not replicate as the " + role.label(),
                copy -> copy.role() == role && copy.state() == ReplicationState.REPLICATING);
    }

    private void await(Scratch vm, String complaint, Predicate<ReplicatedCopy> condition) {
        if (!patience.until(Patience.USUAL, () -> condition.test(read(vm)))) {
            ReplicatedCopy copy = read(vm);
            throw TestFailoverFailure.wrong("the copy " + complaint + "; its role is "
                    + copy.role().label() + ", and its state is " + copy.state().label());
        }
    }

    private ReplicatedCopy read(Scratch vm) {
        return patience.retrying(ScratchReplication::mayPass, () -> failovers.read(vm.guid()));
    }

    private static boolean mayPass(HypervisorException failure) {
        return failure.kind() != HypervisorException.Kind.REFUSED
                && failure.kind() != HypervisorException.Kind.NO_SUCH_GUEST;
    }

    void testWayBack(Scratch vm) {
        patience.repeating(ScratchReplication::mayPass, () -> failovers.testReverseConnection(vm.guid()));
    }

    void prepare(Scratch vm) {
        long attempt = ++attempts;
        judged(() -> patience.require(
                "the preparation does not end", () -> failovers.prepareFailover(vm.guid(), attempt) == DONE));
    }

    void cancel(Scratch vm) {
        judged(() -> failovers.cancelPreparation(vm.guid()));
    }

    void failOver(Scratch vm) {
        await(
                vm,
                "does not show that the changes for a planned failover have arrived",
                copy -> copy.isPlanned() && copy.state() == ReplicationState.REPLICATING);
        judged(() -> adapter.replicas().orElseThrow().failOver(vm.guid()));
    }

    void reverse(Scratch vm) {
        judged(() -> failovers.reverse(
                vm.guid(),
                (act, grounds) -> clearing.removals().aboutToRemove(vm.id().value(), act)));
    }

    /** Repeats a call as an agent does. Its last failure counts against the host, if it is the host's own answer. */
    private void judged(Runnable call) {
        try {
            patience.repeating(ScratchReplication::mayPass, call);
        } catch (HypervisorException e) {
            throw TestFailoverFailure.judged(e);
        }
    }
}
