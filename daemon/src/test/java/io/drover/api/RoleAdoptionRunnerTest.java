package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.drover.codec.Enums;
import io.drover.codec.TraitsCodec;
import io.drover.codec.VmCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.report.FoundVm;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmTraits;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.Care;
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
import io.drover.proto.v1.RoleResource;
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
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The order in which a role's policies are stored and the role is removed, and where that breaks off. */
class RoleAdoptionRunnerTest {
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final List<VmSpec> added = new CopyOnWriteArrayList<>();
    private volatile ClusterSettings settings = ClusterSettings.DEFAULTS;
    private volatile List<String> possible = List.of("hv1", "hv2", "hv3");
    private volatile String refused = "";
    private final AtomicInteger asked = new AtomicInteger();
    private final ClusterModel model = ClusterModel.of(3).ticks(3);
    private volatile List<MobilityLimit> mobilityLimits = List.of(MobilityLimit.ROLE);
    private volatile List<String> networks = List.of();
    private volatile List<RoleResource> resources =
            List.of(resource("Virtual Machine", "dc1"), resource("Virtual Machine Configuration", "dc1"));
    private final VmSpec.Builder spec = VmSpec.newBuilder().setName("dc1");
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
                            .addAllResources(resources)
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

    private static RoleResource resource(String type, String vm) {
        return RoleResource.newBuilder()
                .setName(type + " " + vm)
                .setType(type)
                .setHypervisorId(vm)
                .build();
    }

    private DiscoveredVm role(String name) {
        return DiscoveredVm.newBuilder()
                .setName(name)
                .setNode("hv1")
                .setMemory(1L << 30)
                .setCpus(1)
                .setHypervisorId(name)
                .addAllNetworks(networks)
                .setTraits(TraitsCodec.toProto(new VmTraits("HV1", 0, mobilityLimits, List.of(), 0)))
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
                RoleAdoptionRunnerTest.class.getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "config" -> CompletableFuture.completedStage(GetConfigResponse.getDefaultInstance());
                    case "submit" ->
                        arguments[0] instanceof Request.AddVm vm ? add(vm) : submit((Request.Configure) arguments[0]);
                    case "hosts" ->
                        CompletableFuture.completedStage(
                                Stream.of("hv1", "hv2", "hv3").map(NodeId::new).toList());
                    case "judge" ->
                        CompletableFuture.completedStage(Discoveries.judged(
                                ClusterModel.of(1).view(),
                                ((List<?>) arguments[0])
                                        .stream().map(FoundVm.class::cast).toList()));
                    case "vm" -> CompletableFuture.completedStage(Optional.empty());
                    case "withView" ->
                        CompletableFuture.completedStage(model.view()).thenApply(question(arguments[0]));
                    case "agent" -> Optional.of(channel);
                    default -> throw new AssertionError("not asked: " + method);
                });
        AddVmRequest.Builder request = AddVmRequest.newBuilder()
                .setContext(RequestContext.newBuilder().setActor("admin").setDryRun(isDryRun))
                .setTakeOver(true)
                .setSpec(spec);
        return new VmAdoption(cluster, new VmDiscovery(cluster))
                .add(request.build())
                .toCompletableFuture()
                .join();
    }

    @SuppressWarnings("unchecked") // A proxy gets its arguments without their types.
    private static Function<ClusterView, Object> question(Object argument) {
        return (Function<ClusterView, Object>) argument;
    }

    private void assertRefused(String why) {
        assertThat(failure().toString()).contains(why);
        assertThat(steps).containsExactly("owners");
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
        assertThat(added.get(0).getPreferredOwnersList()).containsExactly("hv2", "hv1");
        assertThat(added.get(0).getPossibleOwnersList()).containsExactly("hv1", "hv2");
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
        var _ = takeOver(false);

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
    void aRoleStaysIfItsRuleCannotBeStored() {
        refused = "rule";

        assertThat(failure().toString())
                .contains("only monitored", "no rule keeps dc1, dc2 apart", "drover vm remove dc1");
        assertThat(steps).doesNotContain("remove");
    }

    @Test
    void aRefusedRemovalPrintsTheCmdlet() {
        refused = "remove";

        assertThat(failure().toString())
                .contains("only monitored", "Remove-ClusterGroup -Name 'Tom''s dc1' -RemoveResources");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_FILES", "PASS_THROUGH_DISK", "ASSIGNED_DEVICE"})
    void aRoleThatDroverCannotProtectStaysAndTheDryRunSaysSo(MobilityLimit mobilityLimit) {
        mobilityLimits = List.of(MobilityLimit.ROLE, mobilityLimit);

        assertThat(catchThrowable(() -> takeOver(true))).hasMessageContaining(mobilityLimit.text());
        assertThat(steps).containsExactly("owners");
    }

    @Test
    void whoeverAsksForLessProtectionLevelGivesTheProtectionUp() {
        mobilityLimits = List.of(MobilityLimit.ROLE, MobilityLimit.LOCAL_FILES);
        spec.setCare(Care.CARE_MOVED);

        var _ = takeOver(false);

        assertThat(steps).endsWith("remove");
    }

    @Test
    void aRoleStaysIfItsOtherOwnersHaveNoAgent() {
        possible = List.of("hv1", "hv9");
        assertRefused("hv9 has no agent that answers");
    }

    @Test
    void aRoleStaysIfItsOtherOwnersLackItsSwitch() {
        networks = List.of("DMZ");
        assertRefused("hv2 has no virtual switch 'DMZ'");
    }

    @Test
    void aRoleStaysIfTheLossOfItsHostWouldCostTheQuorum() {
        model.host("hv3").powerOff();
        model.ticks(8);
        assertRefused("no quorum would be left without hv1");
    }

    @Test
    void aRoleStaysWhileTheClusterIsSuspended() {
        model.settings(model.settings().withFailover(FailoverPolicy.DEFAULTS.suspended(Optional.empty(), "")));
        assertRefused("automatic failover is suspended");
    }

    @ParameterizedTest
    @CsvSource({"Virtual Machine, dc2", "Virtual Machine Configuration, dc2", "Physical Disk, ''", "IP Address, ''"})
    void aRoleStaysIfMoreWouldGoWithIt(String type, String vm) {
        resources = List.of(resource("Virtual Machine", "dc1"), resource(type, vm));
        spec.setCare(Care.CARE_MOVED);
        assertRefused("holds more than the VM");
    }

    @Test
    void aRoleStaysIfItsAgentDoesNotSayWhatItHolds() {
        resources = List.of();
        assertRefused("it is not known what the group");
    }

    @Test
    void aRoleStaysIfItHasAnotherVmByNow() {
        resources = List.of(resource("Virtual Machine", "dc2"));
        assertRefused("now contains a different VM");
    }
}
