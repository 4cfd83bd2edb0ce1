package io.drover.runtime.testfailover;

import io.drover.api.ClusterAccess;
import io.drover.api.Observers;
import io.drover.api.ProblemTrailer;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.hyperv.files.RefusedCopy;
import io.drover.hyperv.testfailover.HostTestFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.Irreversible;
import io.drover.proto.v1.RepairServiceGrpc;
import io.drover.proto.v1.RevertConfigurationRequest;
import io.drover.proto.v1.RevertConfigurationResponse;
import io.drover.runtime.process.Workers;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Returns a VM to its previous configuration. The agent that is asked has each host do its part. Thread-safe. */
public final class RepairServer extends RepairServiceGrpc.RepairServiceImplBase {
    private static final long READ_SECONDS = 5;

    /** A host may have to copy a file of the size of the VM's memory. */
    private static final long HOST_MINUTES = 60;

    private final ClusterAccess cluster;
    private final RecordStore records;
    private final Supplier<List<NodeId>> hosts;
    private final Optional<HostTestFailovers> own;
    private final Irreversible acts;
    private final Workers leaders;
    private final Workers workers;

    /**
     * Takes two pools, because a leader waits for its own host's part.
     *
     * @param own empty unless this node runs VMs on Hyper-V
     */
    public RepairServer(
            ClusterAccess cluster,
            RecordStore records,
            Supplier<List<NodeId>> hosts,
            Optional<HostTestFailovers> own,
            Irreversible acts,
            Workers leaders,
            Workers workers) {
        this.cluster = cluster;
        this.records = records;
        this.hosts = hosts;
        this.own = own;
        this.acts = acts;
        this.leaders = leaders;
        this.workers = workers;
    }

    @Override
    public void revertConfiguration(
            RevertConfigurationRequest request, StreamObserver<RevertConfigurationResponse> out) {
        Observers.answer(
                request.getOnThisNode() ? workers.call(() -> here(request)) : leaders.call(() -> everywhere(request)),
                out);
    }

    private RevertConfigurationResponse everywhere(RevertConfigurationRequest request) {
        boolean isDryRun = request.getContext().getDryRun();
        RevertConfigurationResponse last = RevertConfigurationResponse.getDefaultInstance();
        for (NodeId host : hosts.get()) {
            Optional<Channel> agent = cluster.agent(host);
            if (agent.isPresent()) {
                last = ask(host, agent.get(), request);
                if (isDryRun || last.getFolder().isEmpty()) {
                    return last;
                }
            }
        }
        if (!last.getReverted()) {
            throw refusal(request, "a host that does not answer may still have it registered", "start that host");
        }
        return last;
    }

    private static RevertConfigurationResponse ask(NodeId host, Channel agent, RevertConfigurationRequest request) {
        try {
            return RepairServiceGrpc.newBlockingStub(agent)
                    .withDeadlineAfter(HOST_MINUTES, TimeUnit.MINUTES)
                    .revertConfiguration(request.toBuilder().setOnThisNode(true).build());
        } catch (StatusRuntimeException e) {
            throw ProblemTrailer.of(e)
                    .map(said -> refusal(
                            request, said.getWhy(), said.getRemediesList().toArray(String[]::new)))
                    .orElseGet(() -> refusal(
                            request,
                            "the agent of " + host + " cannot take part: " + e.getMessage(),
                            "upgrade or start that agent, then try again"));
        }
    }

    private RevertConfigurationResponse here(RevertConfigurationRequest request) {
        RevertConfigurationResponse.Builder answer = RevertConfigurationResponse.newBuilder();
        if (own.isEmpty()) {
            return answer.build();
        }
        VmRecord vm = read(request);
        try {
            Optional<RefusedCopy> copy = own.get().reversion().examine(vm.spec());
            copy.ifPresent(found -> answer.setFolder(found.previous().folder()));
            if (copy.isPresent() && !request.getContext().getDryRun()) {
                if (!(vm.phase() instanceof Phase.Stopped)) {
                    throw refusal(
                            request,
                            "it is not stopped",
                            "drover vm stop " + vm.id().argument());
                }
                answer.setReverted(own.get().revert(vm.spec(), copy.get(), acts.announcer(vm.id())));
            }
            return answer.build();
        } catch (HypervisorException e) {
            throw refusal(request, String.valueOf(e.getMessage()), e.remedy());
        }
    }

    private VmRecord read(RevertConfigurationRequest request) {
        return records.read(RecordKey.of(new VmId(request.getVm())))
                .toCompletableFuture()
                .copy()
                .orTimeout(READ_SECONDS, TimeUnit.SECONDS)
                .join()
                .map(Versioned::value)
                .orElseThrow(() -> refusal(request, "it is not in the cluster", "drover vm list"));
    }

    private static RequestException refusal(RevertConfigurationRequest request, String why, String... remedies) {
        return new RequestException(
                RequestError.of(ErrorKind.REFUSED, "VM '" + request.getVm() + "' is not repaired", why, remedies));
    }
}
