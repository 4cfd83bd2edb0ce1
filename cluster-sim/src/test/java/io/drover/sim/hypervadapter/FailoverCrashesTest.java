package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hypervadapter.FailoverSite.Agent;
import io.drover.sim.hypervadapter.FailoverSite.Guest;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A failover and a retirement are broken off after each of their steps. There is a VM for each step, so that all are tried
 * side by side.
 */
@Tag("extended")
class FailoverCrashesTest {
    /** More than a failover has. A step is whatever changes a file or the host. */
    private static final int STEPS = 29;

    private static final Set<String> CHANGES = Set.of("write", "copy", "rename", "delete");
    private static final int TRIES = 4;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Guest> vms = new ArrayList<>();
    private final Map<Guest, String> failures = new ConcurrentHashMap<>();
    private final Set<Guest> crashed = ConcurrentHashMap.newKeySet();
    private FailoverSite site;

    /** An agent's end. No handler of the product catches it. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        site = new FailoverSite(folder);
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        site.close();
    }

    @Test
    void nothingIsLostOnUsualHosts() throws IOException {
        play(Optional.empty(), true);
    }

    static List<Misbehaviour> forms() {
        return Misbehaviour.forms();
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("forms")
    void nothingIsLostInAnyFormWithoutCheckpoints(Misbehaviour form) throws IOException {
        play(Optional.of(form), false);
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("forms")
    void nothingIsLostInAnyFormWithCheckpoints(Misbehaviour form) throws IOException {
        play(Optional.of(form), true);
    }

    /** A hostile host may keep a VM down, and would not have passed a test failover. */
    private void play(Optional<Misbehaviour> form, boolean hasCheckpoints) throws IOException {
        boolean isHostile = form.filter(Misbehaviour::isHostile).isPresent();
        site.tested = hasCheckpoints && !isHostile ? TestedAbility.PASSED_WITH_CHECKPOINTS : TestedAbility.UNTESTED;
        form.ifPresent(which -> site.hosts.hostNames().forEach(host -> site.hosts.misbehave(host, which, true)));
        for (int i = 0; i < STEPS; i++) {
            Guest vm = site.run("vm" + i);
            if (hasCheckpoints) {
                vm.hands("HV1").checkpoint();
            }
            vms.add(vm);
        }
        onAll(vm -> vm.agent("HV1").poll());

        // The new owner's agent crashes, and then that of the returning host.
        dies("HV1");
        onAll(vm -> crashing(vm, "HV2", Agent::bringUp));
        assertThat(crashed).as("the last VM's takeover has run to its end").doesNotContain(vms.get(STEPS - 1));
        persist("HV2", Agent::bringUp);
        check("HV2", isHostile);
        site.hosts.powerOn("HV1");
        onAll(vm -> crashing(vm, "HV1", Agent::retire));
        persist("HV1", Agent::retire);

        // The new owner's host dies, and the old one has to take the VM back.
        dies("HV2");
        onAll(vm -> crashing(vm, "HV1", Agent::bringUp));
        dies("HV1");
        site.hosts.powerOn("HV2");
        persist("HV2", agent -> agent.retire(RemovalUrgency.HOST_NEEDED));
        persist("HV2", Agent::bringUp);
        site.hosts.powerOn("HV1");
        persist("HV1", Agent::retire);
        persist("HV2", Agent::tidy);
        check("HV2", isHostile);

        // A merge that was only put off comes now, when the disks are free.
        dies("HV2");
        site.hosts.powerOff("HV1");
        site.hosts.powerOn("HV1");
        persist("HV1", Agent::bringUp);
        check("HV1", isHostile);
    }

    private void dies(String host) {
        site.hosts.powerOff(host);
        vms.forEach(vm -> vm.generation++);
    }

    private void check(String host, boolean mayBeDown) {
        assertThat(site.hosts.losses()).isEmpty();
        assertThat(site.hosts.truth().doubles()).isEmpty();
        for (Guest vm : vms) {
            boolean runs = vm.on(host)
                    .filter(found -> found.state() == EnabledState.RUNNING)
                    .isPresent();
            assertThat(runs || mayBeDown)
                    .as("%s runs on %s; the last failure: %s", vm.spec.id(), host, failures.get(vm))
                    .isTrue();
        }
    }

    private void onAll(Consumer<Guest> work) {
        vms.stream()
                .map(vm -> CompletableFuture.runAsync(() -> work.accept(vm), threads))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Has new agents do something again and again, as their cores would, with time for late calls in between. */
    private void persist(String host, Consumer<Agent> work) {
        Set<Guest> done = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < TRIES && done.size() < vms.size(); i++) {
            onAll(vm -> {
                if (!done.contains(vm) && succeeds(vm, () -> work.accept(vm.agent(host)))) {
                    done.add(vm);
                }
            });
            site.outwaitLateCalls();
        }
    }

    private boolean succeeds(Guest vm, Runnable work) {
        try {
            work.run();
            return true;
        } catch (HypervisorException e) {
            failures.put(vm, String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void crashing(Guest vm, String host, Consumer<Agent> work) {
        AtomicInteger left = new AtomicInteger(vms.indexOf(vm) + 1);
        Agent agent = vm.agent(
                host, calls -> dying(CimSession.class, calls, left), files -> dying(ShareFiles.class, files, left));
        try {
            succeeds(vm, () -> work.accept(agent));
        } catch (Crash e) {
            crashed.add(vm);
        }
    }

    /** Returns a port whose caller crashes when so many steps have had their effect. */
    private static <T> T dying(Class<T> port, T real, AtomicInteger left) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    boolean isStep = CHANGES.contains(method.getName())
                            || (arguments != null
                                    && arguments[0] instanceof CimInvocation call
                                    && !call.method().startsWith("Get"));
                    if (isStep && left.decrementAndGet() == 0) {
                        throw new Crash();
                    }
                    return result;
                }));
    }
}
