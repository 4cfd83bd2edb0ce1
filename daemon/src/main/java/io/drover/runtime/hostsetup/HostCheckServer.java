package io.drover.runtime.hostsetup;

import io.drover.config.HypervisorConfig;
import io.drover.config.WantedSettings;
import io.drover.hyperv.administration.HostAdministration;
import io.drover.hyperv.setup.HostView;
import io.drover.hyperv.setup.Movability;
import io.drover.hyperv.setup.MoveTarget;
import io.drover.hyperv.setup.Verification;
import io.drover.hypervisor.HypervisorException;
import io.drover.proto.v1.CheckHostRequest;
import io.drover.proto.v1.DescribeTargetRequest;
import io.drover.proto.v1.HostCheckServiceGrpc;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.TargetDescription;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Checks this host for the agent that leads a verification. Thread-safe. */
public final class HostCheckServer extends HostCheckServiceGrpc.HostCheckServiceImplBase {
    private final Optional<HypervisorConfig.Hyperv> config;
    private final Executor workers;

    /** @param config empty unless this node runs VMs on Hyper-V */
    public HostCheckServer(Optional<HypervisorConfig.Hyperv> config, Executor workers) {
        this.config = config;
        this.workers = workers;
    }

    @Override
    public void describeTarget(DescribeTargetRequest request, StreamObserver<TargetDescription> out) {
        answer(out, TargetDescription.getDefaultInstance(), host -> {
            MoveTarget own = view(host, List.of(), List.of()).asTarget();
            return TargetDescription.newBuilder()
                    .setFullName(own.fullName())
                    .setDomain(own.domain())
                    .setVersion(own.version())
                    .setProcessorMaker(own.processorMaker())
                    .addAllSubnets(own.subnets())
                    .addAllSwitches(own.switches())
                    .addAllShares(host.shares())
                    .build();
        });
    }

    @Override
    public void checkHost(CheckHostRequest request, StreamObserver<HostVerification> out) {
        answer(out, HostVerification.getDefaultInstance(), host -> {
            HostView own = view(host, request.getVmsList(), request.getSharesList());
            List<MoveTarget> targets = request.getTargetsList().stream()
                    .map(HostCheckServer::target)
                    .toList();
            List<Movability> trials = targets.stream()
                    .flatMap(target -> DroverHostServices.trials(host, own, target).stream())
                    .toList();
            return HostVerification.newBuilder()
                    .addAllFindings(Verification.of(own, targets, trials).stream()
                            .map(HostForms::form)
                            .toList())
                    .build();
        });
    }

    /** A host always reaches its own port. Whether the others do is shown by their trial moves. */
    private HostView view(HostAdministration host, List<String> vms, List<String> shares) {
        WantedSettings wanted =
                config.flatMap(HypervisorConfig.Hyperv::liveMigration).orElse(WantedSettings.DEFAULTS);
        return host.view(wanted, Set.copyOf(vms), shares, Clock.systemUTC(), address -> true);
    }

    private static MoveTarget target(TargetDescription other) {
        return new MoveTarget(
                other.getFullName(),
                other.getDomain(),
                other.getVersion(),
                other.getProcessorMaker(),
                other.getSubnetsList(),
                Set.copyOf(other.getSwitchesList()));
    }

    private <R> void answer(StreamObserver<R> out, R withoutHyperv, Function<HostAdministration, R> work) {
        workers.execute(() -> {
            try {
                out.onNext(config.map(own -> ask(own, work)).orElse(withoutHyperv));
                out.onCompleted();
            } catch (RuntimeException e) {
                String why = e instanceof HypervisorException known
                        ? known.getMessage() + "; " + known.remedy()
                        : e.toString();
                out.onError(Status.FAILED_PRECONDITION.withDescription(why).asException());
            }
        });
    }

    private static <R> R ask(HypervisorConfig.Hyperv config, Function<HostAdministration, R> work) {
        try (HostAdministration host = HostAdministration.of(config)) {
            return work.apply(host);
        }
    }
}
