package io.drover.runtime.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.local.simulated.SimulatedHypervisor;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmSpec;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** On a simulated host, whose agent has a connection of its own. */
class PortRestraintTest {
    private static final VmId HELD = new VmId("held");
    private static final VmId RUNS = new VmId("runs");
    private static final VmId SAVED = new VmId("saved");
    private static final ProtectedGuests LISTED = ProtectedGuests.named(HELD, RUNS, SAVED);
    private static final ProtectedGuests IDENTIFIED =
            LISTED.with(RUNS, new ProtectedGuests.Entry("one", "")).with(SAVED, new ProtectedGuests.Entry("two", ""));

    @TempDir
    private Path folder;

    private Hypervisor agents;
    private PortRestraint restraint;

    @BeforeEach
    void begin() {
        agents = open();
        restraint = new PortRestraint(open(), identifier -> false);
        for (VmId vm : List.of(HELD, RUNS, SAVED)) {
            agents.start(VmSpec.of(vm, 1L << 20));
        }
        agents.control(HELD, GuestControl.PAUSE);
        agents.control(SAVED, GuestControl.SAVE);
    }

    private Hypervisor open() {
        return new SimulatedHypervisor(
                new HypervisorConfig.Simulated(folder.resolve("guests"), 1L << 30, 4),
                new NodeId("node1"),
                InstantSource.system());
    }

    private boolean executes(VmId vm) {
        return restraint.guests(LISTED).get(vm).toCompletableFuture().join();
    }

    private Optional<GuestState> state(VmId vm) {
        return agents.guests().stream()
                .filter(guest -> guest.vm().equals(vm))
                .map(GuestStatus::state)
                .findFirst();
    }

    @Test
    void guestsInMemoryAreListedWhateverTheyDo() {
        assertThat(restraint.guests(LISTED)).containsOnlyKeys(HELD, RUNS);
    }

    @Test
    void guestIsHeldWithItsMemoryInPlaceAndEndedInTheHardestWay() {
        assertThat(executes(RUNS)).isTrue();
        assertThat(executes(HELD)).isFalse();

        restraint.hold(RUNS, () -> {});
        assertThat(executes(RUNS)).isFalse();
        assertThat(state(RUNS)).contains(GuestState.PAUSED);
        assertThat(restraint.turnOff(RUNS, false, () -> true))
                .as("it is paused")
                .isFalse();
        assertThat(restraint.turnOff(RUNS, true, () -> false))
                .as("it is withdrawn")
                .isFalse();
        assertThat(state(RUNS)).contains(GuestState.PAUSED);
        assertThat(restraint.turnOff(RUNS, true, () -> true)).isTrue();

        assertThat(restraint.guests(LISTED)).containsOnlyKeys(HELD);
        assertThat(state(RUNS)).isNotEqualTo(Optional.of(GuestState.PAUSED));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the mock worker process is a copy of /bin/sh")
    void aWorkerProcessIsEndedByItsGuid() throws Exception {
        Path program = Files.copy(Path.of("/bin/sh"), folder.resolve("vmwp.exe"), StandardCopyOption.COPY_ATTRIBUTES);
        String guid = UUID.randomUUID().toString();
        String script = guid.toUpperCase(Locale.ROOT);
        Files.writeString(folder.resolve(script), "echo; read line");
        Process worker = new ProcessBuilder(program.toString(), script)
                .directory(folder.toFile())
                .start();
        try {
            assertThat(worker.inputReader().readLine()).isEmpty();
            assertThat(WorkerProcess.survey().processIdsOf(guid)).containsExactly(worker.pid());
            assertThat(WorkerProcess.end(UUID.randomUUID().toString())).isFalse();
            assertThat(worker.isAlive()).isTrue();

            assertThat(WorkerProcess.end(guid)).isTrue();
            assertThat(worker.waitFor(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            worker.destroyForcibly();
        }
    }

    @Test
    void theSelfTestGetsTheRunningGuestsOfEachListingOnce() {
        List<GuestStatus> guests = List.of(
                new GuestStatus(RUNS, GuestState.RUNNING, 1, false, "", "one", "", false),
                new GuestStatus(HELD, GuestState.PAUSED, 1, false, "", "two", "", false));
        Hypervisor host = (Hypervisor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Hypervisor.class},
                (self, method, arguments) -> method.getName().equals("guests") ? guests : null);
        PortRestraint port = new PortRestraint(host, identifier -> false);

        port.guests(LISTED);

        assertThat(port.takeRunningGuests()).contains(Map.of(RUNS, "one"));
        assertThat(port.takeRunningGuests()).isEmpty();
    }

    @Test
    void withoutAListingProtectedGuestsAreFoundAndEndedByTheirProcesses() {
        Hypervisor host = answering(() -> {
            throw new HypervisorException(HypervisorException.Kind.UNREACHABLE, "no ticket", "");
        });
        List<String> ended = new ArrayList<>();
        PortRestraint port = new PortRestraint(host, ended::add, () -> List.of("ONE", "unprotected"));

        assertThatThrownBy(() -> port.guests(IDENTIFIED)).hasMessage("no ticket");
        assertThat(port.foundByProcess()).containsExactly(RUNS);
        assertThat(port.endProcess(RUNS)).isTrue();

        assertThat(ended).containsExactly("one");
    }

    @Test
    void aGuestThatStartedAfterTheLastListingIsFoundWhileTheNextOneHangs() {
        CompletableFuture<Object> late = new CompletableFuture<>();
        AtomicBoolean hangs = new AtomicBoolean();
        Hypervisor host = answering(() -> hangs.getAndSet(true) ? late.join() : List.of());
        PortRestraint port = new PortRestraint(host, identifier -> false, () -> List.of("one"));
        assertThat(port.guests(IDENTIFIED)).isEmpty();

        CompletableFuture<?> listing =
                CompletableFuture.runAsync(() -> port.guests(IDENTIFIED), Thread::startVirtualThread);
        try {
            await().untilAsserted(() -> assertThat(port.foundByProcess()).containsExactly(RUNS));
        } finally {
            late.complete(List.of());
        }
        listing.join();

        assertThat(port.foundByProcess()).isEmpty();
    }

    /** Returns a hypervisor that answers every call to its host in this way. */
    private Hypervisor answering(Supplier<Object> answer) {
        return (Hypervisor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Hypervisor.class},
                (self, method, arguments) -> method.getName().equals("learn") ? null : answer.get());
    }

    @Test
    @Timeout(60)
    void aHypervisorThatHangsIsBypassed() {
        CompletableFuture<Object> never = new CompletableFuture<>();
        Hypervisor hanging = (Hypervisor) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Hypervisor.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "guests" ->
                        List.of(new GuestStatus(RUNS, GuestState.RUNNING, 1, false, "", "guid", "", false));
                    case "turnOffIfRunning" -> never.join();
                    default -> null;
                });
        List<String> ended = new ArrayList<>();
        PortRestraint watchdogs = new PortRestraint(hanging, guid -> ended.add(guid) && ended.size() == 1);
        assertThat(watchdogs.guests(LISTED)).containsOnlyKeys(RUNS);

        assertThat(watchdogs.endProcess(RUNS)).isTrue();
        assertThat(ended).containsExactly("guid");

        assertThat(watchdogs.endProcess(RUNS) || watchdogs.turnOff(RUNS, false, () -> true))
                .as("it looks for a new worker, and does not wait if there is none")
                .isFalse();
        assertThat(ended).hasSize(2);
        never.complete(null);
    }

    @Test
    void aHostHasNoGuestsOnlyIfItsHypervisorFailsAndNoWorkerMayExist() {
        Hypervisor down = answering(() -> {
            throw new HypervisorException(HypervisorException.Kind.UNREACHABLE, "refused", "start it");
        });
        PortRestraint blind = new PortRestraint(down, identifier -> false);
        WorkerProcess.Survey none = new WorkerProcess.Survey(Map.of(), List.of());

        assertThat(blind.isDownWithoutGuests(none)).isTrue();
        assertThat(restraint.isDownWithoutGuests(none)).isFalse();
        assertThat(blind.isDownWithoutGuests(new WorkerProcess.Survey(Map.of(4L, "one"), List.of())))
                .isFalse();
        assertThat(blind.isDownWithoutGuests(new WorkerProcess.Survey(Map.of(), List.of("denied"))))
                .isFalse();
    }
}
