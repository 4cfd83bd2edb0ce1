package io.drover.sim.hypervadapter;

import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.DefinitionCopies;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.KnownRegistrations;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.VmId;
import io.drover.model.event.Grounds;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.EmulatedHostsSettingsBuilder;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Two emulated hosts that share the keys of TPMs, and the steps that their agents take in a failover. */
final class FailoverSite implements AutoCloseable {
    /** Large enough for the memory file to be renamed, and small enough to be copied quickly where it is held. */
    private static final long MEMORY_MIB = (DefinitionCopies.LARGE_FILE >> 20) + 2;

    final EmulatedHosts hosts;
    final List<Grounds> acts = new CopyOnWriteArrayList<>();
    volatile TestedAbility tested = TestedAbility.UNTESTED;

    /** How far the agents' clocks are ahead. */
    volatile Duration ahead = Duration.ZERO;

    private final Path folder;
    private final List<HypervHypervisor> adapters = new CopyOnWriteArrayList<>();

    FailoverSite(Path folder) throws IOException {
        this.folder = folder;
        hosts = EmulatedHosts.start(EmulatedHostsSettingsBuilder.builder(
                        EmulatedHostsSettings.usual(folder).of(2, 0).faster(20))
                .tickEvery(Duration.ofSeconds(4))
                .build());
        hosts.host("HV2").equipment().copyKeysOf(hosts.host("HV1"));
    }

    /** Starts a VM with a TPM on HV1. */
    Guest run(String name) {
        return run(EmulatedHosts.spec(name));
    }

    Guest run(VmTemplate usual) {
        VmTemplate template = new VmTemplate(
                usual.id(), usual.name(), MEMORY_MIB, usual.processors(), usual.folder(), usual.switchName(), true);
        Vm vm = hosts.host("HV1").create(template, "9.0", List.of(Fitting.TPM));
        hosts.host("HV1").startNow(vm);
        return new Guest(template);
    }

    /** A VM with its record. */
    final class Guest {
        VmSpec spec;
        long generation = 1;

        private Guest(VmTemplate vm) {
            spec = VmSpec.of(new VmId(vm.name()), vm.memoryMib() << 20)
                    .knownAs(vm.id(), vm.folder() + "\\Virtual Machines\\" + vm.id() + ".vmcx")
                    .withDisks(List.of(
                            new DiskSpec(vm.folder() + "\\Virtual Hard Disks\\" + vm.name() + ".vhdx", "vhdx")));
        }

        Optional<Vm> on(String host) {
            return hosts.host(host).vm(spec.hypervisorId());
        }

        OtherHands hands(String host) {
            return new OtherHands(hosts.host(host), on(host).orElseThrow());
        }

        /** Starts an agent that has only this VM, and the data folder of those before it. */
        Agent agent(String host) {
            return agent(host, UnaryOperator.identity(), UnaryOperator.identity());
        }

        Agent agent(String host, UnaryOperator<CimSession> calls, UnaryOperator<ShareFiles> files) {
            Path data = folder.resolve(host + "-" + spec.id());
            FailoverParts parts = new FailoverParts(
                    new Mounts(hosts.mounts(host)),
                    files.apply(EmulatedShares.of(hosts, host)),
                    new KnownRegistrations(Optional.of(data), FailoverSite.this::now),
                    vm -> tested,
                    FailoverSite.this::now,
                    hosts.timer(),
                    Optional.empty());
            HypervHypervisor adapter =
                    Emulated.adapter(calls.apply(WsmanSession.of(Emulated.settings(hosts, host))), host, parts);
            adapters.add(adapter);
            return new Agent(this, adapter);
        }
    }

    /** Lets as much time pass as a removal without an answer bars its host. The hosts need less to carry one out. */
    void outwaitLateCalls() {
        Instant end = hosts.now().plusSeconds(30);
        await().pollDelay(Duration.ZERO).until(() -> hosts.now().isAfter(end));
        ahead = ahead.plusMinutes(3);
    }

    private Instant now() {
        return Instant.now().plus(ahead);
    }

    /** One process of an agent. */
    final class Agent {
        final HypervHypervisor adapter;
        private final Guest vm;

        private Agent(Guest vm, HypervHypervisor adapter) {
            this.vm = vm;
            this.adapter = adapter;
        }

        HostManagement management() {
            return adapter.management().orElseThrow();
        }

        Optional<GuestStatus> poll() {
            adapter.learn(vm.spec);
            return adapter.guests().stream()
                    .filter(guest -> guest.vm().equals(vm.spec.id()))
                    .findFirst();
        }

        /** Removes this host's registration if it is of an earlier definition. */
        void retire() {
            retire(RemovalUrgency.ROUTINE);
        }

        void retire(RemovalUrgency urgency) {
            if (poll().filter(guest -> guest.hasOtherFilesThan(vm.spec)).isPresent()) {
                management().retire(vm.spec, urgency, (act, grounds) -> acts.add(grounds));
            }
        }

        DefinitionImport.Result copy() {
            // A held memory file is copied in the background, and the agent repeats its request meanwhile.
            DefinitionImport.Result result = await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsMatching(failure ->
                            failure instanceof HypervisorException e && e.kind() == HypervisorException.Kind.COPYING)
                    .until(
                            () -> management().copyDefinition(new DefinitionImport(vm.spec, vm.generation, false)),
                            Objects::nonNull);
            vm.spec = vm.spec.withDefinition(result.definition());
            return result;
        }

        /** Does all that the VM's owner does until it runs. */
        void bringUp() {
            retire(RemovalUrgency.HOST_NEEDED);
            Optional<GuestStatus> here = poll();
            if (here.isEmpty()) {
                copy();
            }
            if (here.filter(guest -> guest.state() == GuestState.SAVED).isPresent()) {
                adapter.control(vm.spec.id(), GuestControl.RESTORE);
            } else {
                adapter.start(vm.spec);
            }
            poll();
        }

        void tidy() {
            management().tidy(vm.spec, vm.generation, (act, grounds) -> acts.add(grounds));
        }
    }

    @Override
    public void close() {
        adapters.forEach(HypervHypervisor::close);
        hosts.close();
    }
}
