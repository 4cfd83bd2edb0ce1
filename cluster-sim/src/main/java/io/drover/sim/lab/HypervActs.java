package io.drover.sim.lab;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.scenario.Act;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Does to emulated Hyper-V hosts what a scenario's storage, backups and other hands do. Thread-safe. */
final class HypervActs {
    /** The acts that {@link #perform} knows. */
    static final Set<Class<? extends Act>> ACTS = Set.of(
            Act.GuestCrash.class,
            Act.GuestShutdown.class,
            Act.Storage.class,
            Act.FileServer.class,
            Act.Press.class,
            Act.MoveByHand.class,
            Act.Resize.class,
            Act.Backup.class,
            Act.Copy.class,
            Act.Rename.class);

    private final EmulatedHosts hosts;
    private final Map<String, String> hostOf;

    /** Takes the name of each node's host. */
    HypervActs(EmulatedHosts hosts, Map<String, String> hostOf) {
        this.hosts = hosts;
        this.hostOf = Map.copyOf(hostOf);
    }

    String hostOf(String node) {
        return Objects.requireNonNull(hostOf.get(node), node);
    }

    String nodeOf(String host) {
        return hostOf.keySet().stream()
                .filter(node -> hostOf(node).equalsIgnoreCase(host))
                .findAny()
                .orElseThrow();
    }

    private EmulatedHost host(NodeId node) {
        return hosts.host(hostOf(node.value()));
    }

    /** Makes a VM that is off, unless a host has it already. It is made on the first host if no node is named. */
    void create(VmSpec spec, Optional<String> node) {
        VmTemplate usual = EmulatedHosts.spec(spec.id().value());
        synchronized (hosts.site().lock()) {
            if (hosts.site().hosts().stream()
                    .allMatch(host -> host.vm(usual.id()).isEmpty())) {
                String host = node.map(this::hostOf).orElse(hosts.hostNames().get(0));
                hosts.host(host)
                        .create(new VmTemplate(
                                usual.id(),
                                usual.name(),
                                spec.memory() >> 20,
                                spec.cpus(),
                                usual.folder(),
                                usual.switchName(),
                                true));
            }
        }
    }

    /** As in the simulator, an act that Hyper-V refuses does nothing. */
    void perform(Act act) {
        synchronized (hosts.site().lock()) {
            switch (act) {
                case Act.Storage storage ->
                    Optional.ofNullable(hostOf.get(storage.node().value()))
                            .ifPresent(host -> hosts.hangShare(host, !storage.isUp()));
                case Act.FileServer server -> hosts.site().fileServer().keepHandles(server.keeps());
                case Act.GuestCrash crash -> with(crash.vm(), (host, vm) -> new OtherHands(host, vm).endWorker());
                case Act.GuestShutdown shutdown ->
                    with(shutdown.vm(), (host, vm) -> new OtherHands(host, vm).request(EnabledState.OFF));
                case Act.Backup backup -> with(backup.vm(), (host, vm) -> backUp(new Backups(host, vm), backup));
                default -> {
                    Act.Outside byHand = (Act.Outside) act;
                    with(byHand.vm(), (host, vm) -> handle(new OtherHands(host, vm), byHand));
                }
            }
        }
    }

    private static void backUp(Backups backups, Act.Backup backup) {
        if (backup.saves()) {
            backups.bySavedState(backup.length());
        } else {
            backups.byCheckpoint(backup.length());
        }
    }

    private void handle(OtherHands hands, Act.Outside act) {
        switch (act) {
            case Act.Press press ->
                hands.request(
                        switch (press.button()) {
                            case START -> EnabledState.RUNNING;
                            case TURN_OFF -> EnabledState.OFF;
                            case PAUSE -> EnabledState.PAUSED;
                            case SAVE -> EnabledState.SAVED;
                        });
            case Act.MoveByHand move -> hands.moveTo(host(move.to()));
            case Act.Resize resize -> hands.setMemory(resize.memory() >> 20);
            case Act.Copy copy ->
                hands.copyTo(
                        host(copy.node()),
                        copy.isReplica() ? OtherHands.Copy.REPLICA : OtherHands.Copy.RESTORED,
                        "D:\\copies\\" + copy.vm());
            default -> hands.rename("renamed " + act.vm());
        }
    }

    /** Of several registrations, an act means the one in memory. */
    private void with(VmId name, BiConsumer<EmulatedHost, Vm> deed) {
        String id = EmulatedHosts.spec(name.value()).id();
        hosts.site().hosts().stream()
                .filter(host -> host.isUp() && host.vm(id).isPresent())
                .min(Comparator.comparing(host -> host.vm(id).orElseThrow().state() == EnabledState.OFF))
                .ifPresent(host ->
                        unlessRefused(() -> deed.accept(host, host.vm(id).orElseThrow())));
    }

    private static void unlessRefused(Runnable deed) {
        try {
            deed.run();
        } catch (IllegalArgumentException refused) {
            // The VM is not in a state for it.
        }
    }
}
