package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.drover.codec.FoundVmCodec;
import io.drover.codec.TraitsCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Discoveries;
import io.drover.engine.coordinator.requests.Discovery;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostAbilities;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.InventoryServiceGrpc;
import io.drover.proto.v1.ListHostVmsRequest;
import io.drover.proto.v1.ListHostVmsResponse;
import io.drover.proto.v1.Manager;
import io.drover.proto.v1.VmState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a request to add a VM becomes, by what the hosts have. Only hv1 has VMs; hv2 answers unless it is silent. */
class VmAdoptionTest {
    private static final long GIB = 1L << 30;

    private final ClusterModel cluster = ClusterModel.of(2);
    private final List<DiscoveredVm> onFirstHost = new CopyOnWriteArrayList<>();
    private final Queue<Boolean> answersAsFirst = new ConcurrentLinkedQueue<>();
    private final List<Request.AddVm> submitted = new CopyOnWriteArrayList<>();
    private final AtomicInteger listings = new AtomicInteger();
    private volatile CompletableFuture<Void> hostsAnswer = CompletableFuture.completedFuture(null);
    private boolean isSecondSilent;
    private boolean keepsDefinitions = true;
    private Server server;
    private ManagedChannel channel;
    private VmAdoption adoption;

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Hosts())
                .build()
                .start();
        channel = SourceAgent.channelTo(server);
        ClusterAccess access = (ClusterAccess) Proxy.newProxyInstance(
                VmAdoptionTest.class.getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (proxy, method, arguments) -> method.getName().equals("agent")
                        ? agent((NodeId) arguments[0])
                        : CompletableFuture.completedFuture(answer(method.getName(), arguments)));
        adoption = new VmAdoption(access, new VmDiscovery(access));
    }

    @AfterEach
    void end() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private Optional<ManagedChannel> agent(NodeId node) {
        boolean isFirst = node.value().equals("hv1");
        if (!isFirst && isSecondSilent) {
            return Optional.empty();
        }
        answersAsFirst.add(isFirst);
        return Optional.of(channel);
    }

    @SuppressWarnings("unchecked")
    private Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "hosts" -> Discoveries.hosts(cluster.view(), (String) arguments[0]);
            case "judge" -> Discoveries.judged(cluster.view(), (List<FoundVm>) arguments[0]);
            case "featureLevel" -> FeatureLevel.NEWEST;
            case "vm" -> Optional.empty();
            case "submit" -> {
                submitted.add((Request.AddVm) arguments[0]);
                yield new ClusterAccess.Submitted(Optional.empty(), new Plan(List.of(), List.of()), List.of());
            }
            default -> throw new AssertionError("not asked: " + method);
        };
    }

    private final class Hosts extends InventoryServiceGrpc.InventoryServiceImplBase {
        @Override
        public void listHostVms(ListHostVmsRequest request, StreamObserver<ListHostVmsResponse> out) {
            listings.incrementAndGet();
            hostsAnswer.join();
            ListHostVmsResponse.Builder answer = ListHostVmsResponse.newBuilder();
            if (keepsDefinitions) {
                answer.getAbilitiesBuilder().setComputer("HOST");
            }
            out.onNext(answer.addAllVms(answersAsFirst.remove() ? onFirstHost : List.of())
                    .build());
            out.onCompleted();
        }
    }

    private static DiscoveredVm.Builder vm(String name, List<MobilityLimit> mobilityLimits, Need... needs) {
        return DiscoveredVm.newBuilder()
                .setName(name)
                .setNode("hv1")
                .setState(VmState.VM_STATE_RUNNING)
                .setMemory(2 * GIB)
                .setCpus(4)
                .addNetworks("lan")
                .setManager(
                        mobilityLimits.contains(MobilityLimit.ROLE)
                                ? Manager.MANAGER_WINDOWS_CLUSTER
                                : Manager.MANAGER_HOST)
                .setHypervisorId("5A1C")
                .setDefinition("\\\\fs\\vms\\" + name + ".vmcx")
                .setTraits(TraitsCodec.toProto(new VmTraits("HV1", 0, mobilityLimits, List.of(needs), 0)));
    }

    private static DiscoveredVm.Builder vm(String name) {
        return vm(name, List.of());
    }

    private void has(DiscoveredVm.Builder vm) {
        onFirstHost.add(vm.build());
    }

    private static AddVmRequest.Builder named(String name) {
        AddVmRequest.Builder request = AddVmRequest.newBuilder();
        request.getSpecBuilder().setName(name).setCpus(1);
        return request;
    }

    private static AddVmRequest.Builder sized(String name, long memory) {
        AddVmRequest.Builder request = named(name);
        request.getSpecBuilder().setMemory(memory);
        return request;
    }

    private AddVmResponse add(AddVmRequest.Builder request) {
        return adoption.add(request.build()).toCompletableFuture().join();
    }

    private RequestError refused(AddVmRequest.Builder request) {
        Throwable failure = catchThrowable(() -> add(request));
        assertThat(submitted).isEmpty();
        assertThat(failure).hasCauseInstanceOf(RequestException.class);
        return ((RequestException) failure.getCause()).problem();
    }

    private Request.AddVm last() {
        return submitted.getLast();
    }

    @Test
    void concurrentAdditionsAskEachHostOnce() {
        has(vm("sql1"));
        has(vm("sql2").setHypervisorId("5A1D"));
        hostsAnswer = new CompletableFuture<>();
        var first = adoption.add(named("sql1").build()).toCompletableFuture();
        await().until(() -> listings.get() == 2);
        var second = adoption.add(named("sql2").build()).toCompletableFuture();

        hostsAnswer.complete(null);
        CompletableFuture.allOf(first, second).join();

        assertThat(submitted).hasSize(2);
        assertThat(listings).hasValue(2);
    }

    @Test
    void aNameIsEnoughInAnyCase() {
        has(vm("SQL1"));

        assertThat(add(named("sql1")).getNotesList()).isEmpty();

        assertThat(last().spec()).satisfies(spec -> {
            assertThat(spec.id().value()).isEqualTo("SQL1");
            assertThat(spec.memory()).isEqualTo(2 * GIB);
            assertThat(spec.cpus()).isEqualTo(4);
            assertThat(spec.networks()).containsExactly("lan");
            assertThat(spec.definition()).endsWith("SQL1.vmcx");
            assertThat(spec.effectiveLevel()).isEqualTo(ProtectionLevel.PROTECTED);
        });
        assertThat(last().desired()).isEqualTo(DesiredState.RUNNING);
        assertThat(last().node()).contains(new NodeId("hv1"));
    }

    @Test
    void theHostKnowsTheMemoryBetterThanWhoeverTypesIt() {
        has(vm("sql1"));

        assertThat(add(sized("sql1", 4L << 20)).getNotesList())
                .containsExactly("its memory is 2 GiB, as reported by its host");
        assertThat(last().spec().memory()).isEqualTo(2 * GIB);
    }

    @Test
    void aVmThatIsOffStaysOffUnlessItIsDescribed() {
        has(vm("sql1").setState(VmState.VM_STATE_OFF));

        add(named("sql1"));
        assertThat(last().desired()).isEqualTo(DesiredState.OFF);

        add(sized("sql1", 2 * GIB));
        assertThat(last().desired()).isEqualTo(DesiredState.RUNNING);
    }

    @Test
    void aNameThatNoHostHasIsRefusedWithItsNearMiss() {
        has(vm("sql1"));

        RequestError problem = refused(sized("sq1", GIB));

        assertThat(problem.kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(problem.why()).startsWith("no host has a VM of that name").contains("sql1");
    }

    @Test
    void aSilentHostMayHaveTheVm() {
        isSecondSilent = true;

        assertThat(refused(named("sql1")).why()).endsWith("no answer from hv2");

        add(sized("sql1", GIB));
        assertThat(submitted).hasSize(1);
    }

    @Test
    void hostsWithoutDefinitionsNeedTheMemoryOfANewVm() {
        keepsDefinitions = false;

        assertThat(refused(named("new")).why()).startsWith("memory of the VM is missing");

        add(sized("new", GIB));
        assertThat(last().spec().memory()).isEqualTo(GIB);
    }

    @Test
    void aQemuGuestIsAddedAsItWasDefined() {
        keepsDefinitions = false;
        DiscoveredVm.Builder guest = vm("web").clearTraits().clearHypervisorId().clearDefinition();
        guest.getDefinedAsBuilder().setName("web").setMemory(2 * GIB).setCpus(4).setBootImage("/images/web.img");
        has(guest);

        add(named("web"));

        assertThat(last().spec().bootImage()).isEqualTo("/images/web.img");
        assertThat(last().spec().cpus()).isEqualTo(4);
    }

    @Test
    void aVmThatIsTiedToItsHostIsOnlyMoved() {
        has(vm("sql1", List.of(MobilityLimit.LOCAL_FILES)));

        assertThat(add(named("sql1")).getNotesList())
                .containsExactly("it cannot fail over: " + MobilityLimit.LOCAL_FILES.text());
        assertThat(last().spec().protectionLevel()).isEqualTo(ProtectionLevel.MOVED);
    }

    @Test
    void aVmWhoseKeyNoOtherHostHasIsOnlyMoved() {
        cluster.host("hv2").offers(HostAbilities.UNKNOWN.withOffers(Map.of(Need.Kind.GUARDIAN, Set.of("other"))));
        cluster.hear();
        has(vm("win11", List.of(), new Need(Need.Kind.GUARDIAN, List.of("own"))));

        assertThat(add(named("win11")).getNotesList())
                .containsExactly("it cannot fail over: no other host could start it: hv2 lacks the key of its TPM");
        assertThat(last().spec().protectionLevel()).isEqualTo(ProtectionLevel.MOVED);
    }

    @Test
    void aRoleOfAWindowsClusterCanOnlyBeWatched() {
        has(vm("sql1", List.of(MobilityLimit.ROLE)));

        assertThat(refused(named("sql1")).why()).contains("only one manager");

        AddVmRequest.Builder watched = named("sql1");
        watched.getSpecBuilder().setCare(io.drover.proto.v1.Care.CARE_WATCHED);
        add(watched);
        assertThat(last().spec().isWatched()).isTrue();
    }

    @Test
    void aCopyIsKnownByItsIdentifierUnderAnyName() {
        VmSpec original = Specs.of("sql1", 2).knownAs("5a1c", "the definition");
        cluster.running(original, "hv2");
        has(vm("sql1-restored").setState(VmState.VM_STATE_OFF));

        assertThat(refused(named("sql1-restored")).why())
                .isEqualTo("on hv1, it has the GUID of sql1, which is in the cluster");
        assertThat(cluster.refused(Requests.add(Specs.of("twin", 2).knownAs("5A1C", "another"), DesiredState.OFF))
                        .why())
                .startsWith("it has the GUID of VM sql1");
    }

    @ParameterizedTest
    @ValueSource(strings = {".NET Build", ".net build", "_.NET Build", "5a1c", "{5A1C}"})
    void aNameThatOnlyTheHostTakesIsAddedUnderOneThatFollowsFromIt(String typed) {
        has(vm("_.NET Build").setNameOnHost(".NET Build"));

        assertThat(add(named(typed)).getNotesList()).singleElement().asString().contains("'_.NET Build'");
        assertThat(last().spec().id().value()).isEqualTo("_.NET Build");
    }

    @Test
    void theNamesakeOfAClusteredVmGetsANameOfItsOwn() {
        cluster.running(Specs.of("sql1", 2).knownAs("0001", "the definition"), "hv1");
        has(vm("sql1").setNameOnHost("sql1").setHypervisorId("0001").setDefinition("the definition"));
        has(vm("sql1").setNameOnHost("sql1"));

        add(named("sql1"));

        assertThat(last().spec().id().value()).isEqualTo("sql1-5a1c");
        assertThat(last().spec().hypervisorId()).isEqualTo("5A1C");
    }

    @Test
    void ofTwoVmsOfOneNameTheFirstToBeAddedKeepsIt() {
        has(vm("sql1").setNameOnHost("sql1"));
        has(vm("sql1").setNameOnHost("sql1").setHypervisorId("0001").setDefinition("another"));
        assertThat(refused(named("sql1")).why()).startsWith("several VMs have this name");

        add(named("5A1C"));
        cluster.running(last().spec(), "hv1");
        add(named("0001"));

        assertThat(submitted).extracting(each -> each.spec().id().value()).containsExactly("sql1", "sql1-0001");
    }

    @Test
    void aVmThatWasRemovedCanComeBackUnderItsFormerNameOrThatOfItsHost() {
        has(vm("sql1").setNameOnHost("renamed"));

        add(named("sql1"));
        add(named("renamed"));

        assertThat(submitted).extracting(each -> each.spec().id().value()).containsExactly("sql1", "renamed");
    }

    @Test
    void aRenamedVmIsNotOfferedAnew() {
        cluster.running(Specs.of("sql1", 2).knownAs("5A1C", "the definition"), "hv2");
        DiscoveredVm said = vm("renamed")
                .setNameOnHost("renamed")
                .setDefinition("the definition")
                .build();

        assertThat(Discoveries.judged(cluster.view(), List.of(FoundVmCodec.fromProto(said))))
                .singleElement()
                .satisfies(copy -> {
                    assertThat(copy.isClustered()).isTrue();
                    assertThat(copy.name()).isEqualTo("sql1");
                });
    }

    @Test
    void whatAHostSaysIsCheckedLikeWhatIsTyped() {
        has(vm("sql1").setCpus(0));

        assertThat(refused(named("sql1")).why()).contains("cpus");
    }

    @Test
    void ofTwoCopiesTheOneInMemoryIsMeantWhicheverNodeIsNamed() {
        has(vm("sql1").setState(VmState.VM_STATE_OFF).setDefinition("restored.vmcx"));
        has(vm("sql1").setState(VmState.VM_STATE_SAVED).setNode("hv2"));

        add(named("sql1").setNode("hv1"));

        assertThat(last().node()).contains(new NodeId("hv2"));
        assertThat(last().spec().definition()).endsWith("sql1.vmcx");
    }

    @Test
    void theListKeepsAllThatAHostSays() {
        DiscoveredVm.Builder said = vm("sql1")
                .setState(VmState.VM_STATE_MIGRATING)
                .addDevices("TPM")
                .setGuestName("SQL")
                .addAddresses("192.0.2.1");
        cluster.running(Specs.of("sql1", 2), "hv1");

        Discovery found = new Discovery(
                Discoveries.judged(cluster.view(), List.of(FoundVmCodec.fromProto(said.build()))), Map.of(), Map.of());

        assertThat(AdoptionCodec.toProto(found).getVmsList())
                .containsExactly(said.setClustered(true)
                        .setNameInCluster("sql1")
                        .setManager(Manager.MANAGER_DROVER)
                        .setBestCare(io.drover.proto.v1.Care.CARE_PROTECTED)
                        .build());
    }

    @Test
    void aReplicaIsNeverTakenForItsVm() {
        has(vm("sql1").setState(VmState.VM_STATE_OFF).setManager(Manager.MANAGER_REPLICATION));

        assertThat(refused(named("sql1")).why()).isEqualTo("on hv1, it is a replica");
    }

    @Test
    void ofTwoCopiesThatAreOffTheOperatorChooses() {
        has(vm("sql1").setState(VmState.VM_STATE_OFF).setNode("hv2").setDefinition("D:\\restored\\sql1.vmcx"));
        has(vm("sql1").setState(VmState.VM_STATE_OFF));
        assertThat(refused(named("sql1")).why()).startsWith("several VMs have this name");

        add(named("sql1").setNode("hv1"));
        assertThat(last().spec().definition()).startsWith("\\\\fs");
    }
}
