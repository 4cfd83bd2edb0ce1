package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.drover.coordination.codec.Enums;
import io.drover.coordination.codec.TraitsCodec;
import io.drover.coordination.codec.VmCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.AffinityRule;
import io.drover.model.ClusterSettings;
import io.drover.model.ErrorKind;
import io.drover.model.FailbackMode;
import io.drover.model.FeatureLevel;
import io.drover.model.FoundVm;
import io.drover.model.NodeId;
import io.drover.model.RequestError;
import io.drover.model.RequestException;
import io.drover.model.Tie;
import io.drover.model.VmId;
import io.drover.model.VmTraits;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetRoleOwnersRequest;
import io.drover.proto.v1.GetRoleOwnersResponse;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.ListHostVmsRequest;
import io.drover.proto.v1.ListHostVmsResponse;
import io.drover.proto.v1.RemoveRoleRequest;
import io.drover.proto.v1.RemoveRoleResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.WindowsRole;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which a role's policies are stored and the role is removed, and where that breaks off. */
class RoleTakeOverTest {
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final List<VmSpec> added = new CopyOnWriteArrayList<>();
    private volatile ClusterSettings settings = ClusterSettings.DEFAULTS;
    private volatile List<String> possible = List.of("hv1", "hv2", "hv3");
    private volatile String refused = "";
    private final AtomicInteger asked = new AtomicInteger();
    private int level = FeatureLevel.CARE;
    private Server server;
    private ManagedChannel channel;

    private final class Agent extends InventoryServiceGrpc.InventoryServiceImplBase {
        @Override
        public void listHostVms(ListHostVmsRequest request, StreamObserver<ListHostVmsResponse> out) {
            int host = asked.incrementAndGet();
            ListHostVmsResponse.Builder answer = ListHostVmsResponse.newBuilder();
            answer.getAbilitiesBuilder().setComputer("HV" + host);
            out.onNext(answer.addAllVms(host == 1 ? List.of(role("dc1"), role("dc2")) : List.of())
                    .build());
            out.onCompleted();
        }

        @Override
        public void getRoleOwners(GetRoleOwnersRequest request, StreamObserver<GetRoleOwnersResponse> out) {
            answer(
                    "owners",
                    out,
                    GetRoleOwnersResponse.newBuilder()
                            .addAllPreferred(List.of("hv2", "hv9", "hv1"))
                            .addAllPossible(possible)
                            .build());
        }

        @Override
        public void removeRole(RemoveRoleRequest request, StreamObserver<RemoveRoleResponse> out) {
            answer("remove", out, RemoveRoleResponse.getDefaultInstance());
        }

        private <R> void answer(String step, StreamObserver<R> out, R response) {
            steps.add(step);
            if (refused.equals(step)) {
                out.onError(Status.FAILED_PRECONDITION
                        .withDescription("access denied")
                        .asException());
            } else {
                out.onNext(response);
                out.onCompleted();
            }
        }
    }

    @BeforeEach
    void serve() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .directExecutor()
                .addService(new Agent())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    @AfterEach
    void end() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private CompletionStage<ClusterAccess.Submitted> submit(Request.Configure request) {
        steps.add("rule");
        if (refused.equals("rule")) {
            return CompletableFuture.failedStage(
                    new RequestException(RequestError.of(ErrorKind.FAILED, "not stored", "no quorum")));
        }
        settings = request.change().apply(settings);
        return CompletableFuture.completedStage(new ClusterAccess.Submitted(Optional.empty(), Plan.EMPTY, List.of()));
    }

    private CompletionStage<ClusterAccess.Submitted> add(Request.AddVm request) {
        steps.add("add");
        added.add(VmCodec.toProto(request.spec()));
        return CompletableFuture.completedStage(new ClusterAccess.Submitted(Optional.empty(), Plan.EMPTY, List.of()));
    }

    private static DiscoveredVm role(String name) {
        return DiscoveredVm.newBuilder()
                .setName(name)
                .setNode("node1")
                .setMemory(1L << 30)
                .setCpus(1)
                .setTraits(TraitsCodec.toProto(new VmTraits("HV1", 0, List.of(Tie.ROLE), List.of(), 0)))
                .setRole(WindowsRole.newBuilder()
                        .setName("Tom's " + name)
                        .setPriority(VmPriority.VM_PRIORITY_HIGH)
                        .setFailback(Enums.FAILBACK_MODE.toProto(FailbackMode.NONE))
                        .addAntiAffinityClasses("Domain Controllers")
                        .setEnforcedAntiAffinity(true))
                .build();
    }

    private AddVmResponse takeOver(boolean isDryRun) {
        ClusterAccess cluster = (ClusterAccess) Proxy.newProxyInstance(
                RoleTakeOverTest.class.getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "featureLevel" -> CompletableFuture.completedStage(level);
                    case "config" -> CompletableFuture.completedStage(GetConfigResponse.getDefaultInstance());
                    case "submit" ->
                        arguments[0] instanceof Request.AddVm vm ? add(vm) : submit((Request.Configure) arguments[0]);
                    case "hosts" ->
                        CompletableFuture.completedStage(Stream.of("node1", "node2", "node3")
                                .map(NodeId::new)
                                .toList());
                    case "judge" ->
                        CompletableFuture.completedStage(Discoveries.judged(
                                ClusterModel.of(1).view(),
                                ((List<?>) arguments[0])
                                        .stream().map(FoundVm.class::cast).toList()));
                    case "vm" -> CompletableFuture.completedStage(Optional.empty());
                    case "agent" -> Optional.of(channel);
                    default -> throw new AssertionError("not asked: " + method);
                });
        AddVmRequest.Builder request = AddVmRequest.newBuilder()
                .setContext(RequestContext.newBuilder().setActor("admin").setDryRun(isDryRun))
                .setTakeOver(true)
                .setSpec(VmSpec.newBuilder().setName("dc1"));
        return new VmAdoption(cluster, new VmDiscovery(cluster))
                .add(request.build())
                .toCompletableFuture()
                .join();
    }

    private RequestError failure() {
        Throwable thrown = catchThrowable(() -> takeOver(false));
        assertThat(thrown).hasCauseInstanceOf(RequestException.class);
        return ((RequestException) thrown.getCause()).problem();
    }

    @Test
    void allPoliciesAreStoredBeforeTheRoleIsRemoved() {
        possible = List.of("hv1", "hv2");

        AddVmResponse response = takeOver(false);

        assertThat(steps).containsExactly("owners", "add", "rule", "remove");
        assertThat(added.get(0).getPriority()).isEqualTo(VmPriority.VM_PRIORITY_HIGH);
        assertThat(added.get(0).getPreferredOwnersList()).containsExactly("node2", "node1");
        assertThat(added.get(0).getPossibleOwnersList()).containsExactly("node1", "node2");
        assertThat(settings.rules())
                .containsExactly(new AffinityRule(
                        "apart-Domain-Controllers",
                        AffinityRule.Kind.SEPARATE,
                        List.of(new VmId("dc1"), new VmId("dc2")),
                        true));
        assertThat(response.getNotesList()).anyMatch(note -> note.contains("hv9 is left out"));
    }

    @Test
    void aRoleThatMayRunOnEveryNodeMayRunOnLaterOnesToo() {
        var unused = takeOver(false);

        assertThat(added.get(0).getPossibleOwnersList()).isEmpty();
    }

    @Test
    void aDryRunRemovesNoRole() {
        assertThat(takeOver(true).getNotesList()).anyMatch(note -> note.contains("would be removed"));
        assertThat(steps).doesNotContain("remove");
    }

    @Test
    void nothingIsDoneIfTheOwnersCannotBeRead() {
        refused = "owners";

        assertThat(failure().toString()).contains("its owners cannot be read: access denied");
        assertThat(steps).containsExactly("owners");
    }

    @Test
    void nothingIsDoneWhileOlderVersionsMayJoin() {
        level = FeatureLevel.CARE - 1;

        assertThat(failure().toString()).contains("drover upgrade commit");
        assertThat(steps).isEmpty();
    }

    @Test
    void aRoleStaysIfItsRuleCannotBeStored() {
        refused = "rule";

        assertThat(failure().toString())
                .contains("only watched", "no rule keeps dc1, dc2 apart", "drover vm remove dc1");
        assertThat(steps).doesNotContain("remove");
    }

    @Test
    void aRefusedRemovalPrintsTheCmdlet() {
        refused = "remove";

        assertThat(failure().toString())
                .contains("only watched", "Remove-ClusterGroup -Name 'Tom''s dc1' -RemoveResources");
    }
}
