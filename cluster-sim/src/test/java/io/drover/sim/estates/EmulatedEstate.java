package io.drover.sim.estates;

import io.drover.config.AgentConfig;
import io.drover.engine.coordinator.status.Inspection;
import io.drover.hyperv.administration.HostReader;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.InMemorySessions;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostReading;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.HostShape;
import io.drover.sim.hyperv.host.ManualTimeline;
import io.drover.sim.hyperv.host.MigrationLink;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Site;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.storage.SharedStorage;
import io.drover.sim.hyperv.wire.WsmanService;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** An {@link Estate} on emulated hosts, whose time stands still. It can be read any number of times, and played once. */
final class EmulatedEstate implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final String LANGUAGE = "en-US";

    /** The ticks after which a move that has not ended never will. */
    private static final int PATIENCE = 60;

    /** What became of the VMs that were to leave the source. */
    enum Outcome {
        MOVED,
        /** All have left and run, but a guest was stopped on its way. */
        INTERRUPTED,
        /** All have left and run, but one on a switch without a link. */
        CUT_OFF,
        FAILED
    }

    private final Estate estate;
    private final Object lock = new Object();
    private final ManualTimeline time = new ManualTimeline(lock, Instant.parse("2026-01-01T00:00:00Z"));
    private final Site site;
    private final List<EmulatedHost> hosts = new ArrayList<>();
    private final List<Draft> vms = new ArrayList<>();

    /** Takes a folder that does not exist yet, for the VMs' files. */
    EmulatedEstate(Estate estate, Path folder) {
        this.estate = estate;
        site = new Site(lock, time, new SharedStorage(folder), Schema.load(true), LANGUAGE, TICK);
        site.network(new MigrationLink(1_000_000, 0));
        for (int i = 0; i < estate.hosts(); i++) {
            // The source is not always the first by name.
            int number = 1 + (i + estate.seed()) % estate.hosts();
            hosts.add(site.add(new HostShape(
                    "HV" + number,
                    EmulatedHosts.DOMAIN,
                    262_144,
                    2,
                    16,
                    0xFFF,
                    "192.0.2." + number,
                    List.of(EmulatedHosts.SWITCH))));
        }
        if (estate.isCluster()) {
            hosts.forEach(site.cluster()::join);
            site.cluster().setResiliency(TICK);
        }
        plant();
        populate();
        time.advance(TICK.multipliedBy(3));
    }

    private EmulatedHost source() {
        return hosts.getFirst();
    }

    private List<EmulatedHost> targets() {
        return hosts.subList(1, hosts.size());
    }

    private void plant() {
        for (int i = 0; i < estate.vms(); i++) {
            vms.add(new Draft("vm" + i, estate.isCluster() ? ClusterStorage.VOLUME : EmulatedHosts.SHARE));
        }
        Random random = new Random(estate.seed());
        for (Estate.Planted planted : estate.causes()) {
            List<EmulatedHost> hit = planted.targets().stream().map(hosts::get).toList();
            planted.cause().plant(new Plot(site.cluster(), hosts, hit, vms.get(planted.vm()), vms, random));
        }
        // A lookalike's deeds come first, because a VM that is busy or stalled refuses them.
        Draft first = vms.getFirst();
        var ofCauses = List.copyOf(first.later);
        first.later.clear();
        estate.lookalikes().forEach(each -> each.plant(new Plot(site.cluster(), hosts, targets(), first, vms, random)));
        first.later.addAll(ofCauses);
    }

    private void populate() {
        for (Draft draft : vms) {
            Vm vm = draft.createOn(source());
            if (estate.isCluster()) {
                site.cluster().addRole(draft.name, source(), vm, draft.policy());
            }
        }
        vms.forEach(draft ->
                draft.later.forEach(deed -> deed.accept(source().vm(draft.id()).orElseThrow())));
    }

    /** Reads all hosts as {@code drover inspect} does. */
    Inspection inspect() {
        return new Inspection(
                site.hosts().stream().map(this::read).toList(), AgentConfig.DEFAULT_MEMORY_RESERVE, time.instant());
    }

    private HostReading read(EmulatedHost host) {
        WsmanService service = new WsmanService(host, host, host.misbehaviours(), time, "10.0.20348", LANGUAGE);
        try (ReadOnlySession session = new ReadOnlySession(
                InMemorySessions.open(service, lock, envelope -> failure(host, envelope)), Duration.ofDays(1))) {
            HostReader reader = new HostReader(session);
            return reader.read(reader.names(), _ -> {});
        } catch (HypervisorException | CimException e) {
            return HostReading.unread(name(hosts.indexOf(host)), HostReader.gap(HostReading.Part.HOST, e));
        }
    }

    private Optional<CimException.Kind> failure(EmulatedHost host, String envelope) {
        return host.isUp()
                ? estate.failed()
                        .filter(reading -> reading.isPartOf(envelope, host == source()))
                        .map(_ -> estate.failure())
                : Optional.of(CimException.Kind.TRANSPORT);
    }

    /** Returns the name that an inspection has for a host. */
    String name(int host) {
        return hosts.get(host).hostName().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the VM of the single move. */
    String movedVm() {
        return vms.getFirst().name;
    }

    Outcome play(Question question) {
        List<Draft> leaving = question == Question.MOVE
                ? List.of(vms.getFirst())
                : vms.stream().filter(vm -> vm.isOn).toList();
        if (!begin(question)) {
            return Outcome.FAILED;
        }
        boolean wasStopped = false;
        for (int i = 0; i < PATIENCE; i++) {
            time.advance(TICK);
            List<Optional<EmulatedHost>> places =
                    leaving.stream().map(this::targetThatRuns).toList();
            if (places.stream().allMatch(Optional::isPresent)) {
                return places.stream()
                                .anyMatch(host -> host.get().misbehaviours().has(Misbehaviour.UPLINKS_DOWN))
                        ? Outcome.CUT_OFF
                        : wasStopped ? Outcome.INTERRUPTED : Outcome.MOVED;
            }
            wasStopped |= question != Question.FAILOVER
                    && leaving.stream()
                            .anyMatch(draft -> copies(draft).noneMatch(vm -> vm.state() == EnabledState.RUNNING));
        }
        return Outcome.FAILED;
    }

    /** Returns false if Windows refuses at once. */
    private boolean begin(Question question) {
        OtherHands hands =
                new OtherHands(source(), source().vm(vms.getFirst().id()).orElseThrow());
        EmulatedHost target = hosts.get(estate.moveTarget());
        try {
            switch (question) {
                case DRAIN -> site.cluster().pause(source(), true);
                case FAILOVER -> source().powerOff();
                case MOVE -> {
                    if (estate.isCluster()) {
                        hands.moveRoleTo(target);
                    } else {
                        hands.moveTo(target);
                    }
                }
            }
            return true;
        } catch (IllegalArgumentException | IllegalStateException refusal) {
            return false;
        }
    }

    private Stream<Vm> copies(Draft draft) {
        return hosts.stream().flatMap(host -> host.vm(draft.id()).stream());
    }

    private Optional<EmulatedHost> targetThatRuns(Draft draft) {
        return targets().stream()
                .filter(host -> host.vm(draft.id())
                        .filter(vm -> vm.state() == EnabledState.RUNNING)
                        .isPresent())
                .findFirst();
    }

    @Override
    public void close() {
        site.close();
        time.close();
    }
}
