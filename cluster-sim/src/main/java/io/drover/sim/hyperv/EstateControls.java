package io.drover.sim.hyperv;

import io.drover.sim.hyperv.host.Backups;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.Equipment;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Refit;
import io.drover.sim.hyperv.host.ReplicaServer;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Servicing;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.host.WindowsSetup;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The requests of the {@link ControlEndpoint} that equip hosts and VMs, and do to them what people, backup programs and
 * a Windows cluster do. docs/design/hyperv.md lists their parameters.
 */
final class EstateControls {
    private final EmulatedHosts hosts;

    /** A VM with the host that has it. */
    private record Found(EmulatedHost host, Vm vm) {}

    EstateControls(EmulatedHosts hosts) {
        this.hosts = hosts;
    }

    /** Returns the requests by their paths. */
    Map<String, Consumer<ControlQuery>> requests() {
        Map<String, Consumer<ControlQuery>> all = new TreeMap<>();
        all.put("/host", this::equip);
        all.put("/host/event", this::log);
        all.put(
                "/host/link",
                query -> host(query)
                        .equipment()
                        .setLink(
                                query.find("switch").orElse(EmulatedHosts.SWITCH),
                                query.flag("on").orElse(true)));
        all.put(
                "/host/volume",
                query -> host(query)
                        .equipment()
                        .setUsedPercent(query.text("drive"), Long.parseLong(query.text("used"))));
        all.put("/host/setup", this::setUp);
        all.put("/host/update", this::update);
        all.put(
                "/vm/settings",
                query -> new WindowsSetup(host(query))
                        .change(
                                query.text("id"),
                                query.number("start"),
                                query.number("recovery"),
                                query.find("notes")));
        all.put("/file-server", query -> hosts.site().fileServer().keepHandles(query.seconds()));
        all.put("/vm/create", this::create);
        all.put(
                "/vm/state",
                query -> hands(query).request(ControlQuery.choice("state", query.text("to"), EnabledState.values())));
        all.put("/vm/move", query -> hands(query).moveTo(hosts.host(query.text("to"))));
        all.put("/vm/rename", query -> hands(query).rename(query.text("to")));
        all.put("/vm/crash", query -> hands(query).endWorker());
        all.put("/vm/memory", query -> hands(query).setMemory(Long.parseLong(query.text("mib"))));
        all.put("/vm/report", query -> hands(query).report(query.text("item"), query.text("data")));
        all.put("/vm/branch", query -> hands(query).branchDisks(query.text("folder")));
        all.put("/vm/image", query -> hands(query).mountImage(query.text("path")));
        all.put("/vm/disk", query -> hands(query).addDisk(query.text("path")));
        all.put("/vm/checkpoint", this::checkpoint);
        all.put("/vm/copy", this::copy);
        all.put("/vm/replication", this::replicate);
        all.put("/vm/stall", this::stall);
        all.put("/vm/backup", this::backUp);
        all.put("/vm/restore", query -> backups(query).restore(query.seconds()));
        all.put("/cluster/role", this::addRole);
        all.put("/cluster/role/fail", this::failRole);
        all.put("/cluster/role/remove", this::removeRole);
        all.putAll(new ClusterControls(hosts).requests());
        return all;
    }

    private EmulatedHost host(ControlQuery query) {
        return hosts.host(query.text("host"));
    }

    private void equip(ControlQuery query) {
        Equipment equipment = host(query).equipment();
        query.find("windows")
                .map(year -> ControlQuery.choice("release", "server-" + year, Equipment.Release.values()))
                .ifPresent(equipment::install);
        query.find("processor").ifPresent(equipment::setProcessorMaker);
        Refit refit = new Refit(host(query));
        query.number("features").ifPresent(refit::setFeatures);
        query.find("logical-processors").map(Integer::valueOf).ifPresent(refit::setLogicalProcessors);
        query.number("mib").ifPresent(refit::setMemory);
        query.find("switches").ifPresent(_ -> refit.setSwitches(query.list("switches")));
        query.number("disk-health").ifPresent(host(query).healthRecords()::setDiskHealth);
        query.flag("disk-in-pool").ifPresent(host(query).healthRecords()::setDiskInPool);
        query.flag("gpu").ifPresent(equipment::setGpu);
        query.find("replica-server")
                .map(word -> ControlQuery.choice("authentication", word, ReplicaServer.Accepts.values()))
                .ifPresent(host(query).replicaServer()::accept);
        query.flag("fibre-channel").ifPresent(equipment::setFibreChannel);
        query.list("keys-of").forEach(other -> equipment.copyKeysOf(hosts.host(other)));
    }

    private void update(ControlQuery query) {
        host(query)
                .equipment()
                .servicing()
                .install(
                        query.text("id"),
                        query.text("on"),
                        Long.parseLong(query.text("revision")),
                        query.find("awaits").map(word -> ControlQuery.choice("key", word, Servicing.Reboot.values())));
    }

    private void log(ControlQuery query) {
        for (long left = query.number("count").orElse(1L); left > 0; left--) {
            host(query)
                    .healthRecords()
                    .add(
                            query.text("source"),
                            Long.parseLong(query.text("code")),
                            Duration.ZERO,
                            query.flag("error").orElse(true));
        }
    }

    private void setUp(ControlQuery query) {
        WindowsSetup setup = new WindowsSetup(host(query));
        for (WindowsSetup.Part part : WindowsSetup.Part.values()) {
            query.flag(part.name().toLowerCase(Locale.ROOT)).ifPresent(isThere -> setup.set(part, isThere));
        }
        query.flag("log").ifPresent(setup::showLog);
        query.flag("migration").ifPresent(setup::enableMigration);
        query.flag("kerberos").ifPresent(setup::useKerberos);
        query.find("networks").ifPresent(_ -> setup.setNetworks(query.list("networks")));
    }

    private void create(ControlQuery query) {
        EmulatedHost host = host(query);
        VmTemplate usual = EmulatedHosts.spec(query.text("vm"));
        String version = query.find("version").orElse("9.0");
        if (!host.isUp() || host.vm(usual.id()).isPresent() || !version.matches("\\d{1,2}\\.\\d")) {
            throw new IllegalArgumentException(
                    usual.name() + " (expected: a new VM on a host that is up, with a version such as 9.0)");
        }
        VmTemplate spec = new VmTemplate(
                usual.id(),
                usual.name(),
                query.number("mib").orElse(usual.memoryMib()),
                query.find("processors").map(Integer::valueOf).orElse(usual.processors()),
                query.find("folder").orElse(usual.folder()),
                query.find("switch").orElse(usual.switchName()),
                true);
        List<Fitting> fittings = query.list("with").stream()
                .map(word -> ControlQuery.choice("fitting", word, Fitting.values()))
                .toList();
        Vm vm = host.create(spec, version, fittings);
        query.number("start")
                .ifPresent(action -> new WindowsSetup(host)
                        .change(vm.id(), Optional.of(action), Optional.empty(), Optional.empty()));
        if (!query.flag("recovers").orElse(true)) {
            new OtherHands(host, vm).disableRecovery();
        }
        if (query.flag("on").orElse(true)) {
            host.startNow(vm);
        }
    }

    private void checkpoint(ControlQuery query) {
        OtherHands hands = hands(query);
        if (query.flag("standard").orElse(false)) {
            hands.useStandardCheckpoints();
        }
        hands.checkpoint(Duration.ofDays(query.number("days").orElse(0L)));
    }

    private void copy(ControlQuery query) {
        OtherHands.Copy kind = ControlQuery.choice("copy", query.text("as"), OtherHands.Copy.values());
        String folder = query.find("folder").orElse("D:\\" + query.text("as") + "\\" + query.text("vm"));
        if (query.find("seconds").isPresent()) {
            Found found = find(query);
            new EmulatedReplication(found.host(), found.vm()).setInterval(query.seconds());
        }
        hands(query).copyTo(hosts.host(query.text("to")), kind, folder);
    }

    private void replicate(ControlQuery query) {
        Found found = find(query);
        EmulatedReplication replication = new EmulatedReplication(found.host(), found.vm());
        if (query.find("state").isPresent()) {
            query.number("state").ifPresent(replication::setState);
        } else if (query.find("seconds").isPresent()) {
            replication.stall(query.seconds());
        } else {
            replication.perform(ControlQuery.choice("action", query.text("do"), EmulatedReplication.Action.values()));
        }
    }

    private void stall(ControlQuery query) {
        OtherHands hands = hands(query);
        query.find("seconds").ifPresent(_ -> hands.setCriticalErrorTimeout(query.seconds()));
        if (query.flag("on").orElse(true)) {
            hands.stallStorage();
        } else {
            hands.returnStorage();
        }
    }

    private void backUp(ControlQuery query) {
        if (query.find("step").isPresent()) {
            backups(query).goTo(ControlQuery.choice("step", query.text("step"), Backups.Step.values()));
        } else if (query.flag("saved-state").orElse(false)) {
            backups(query).bySavedState(query.seconds());
        } else {
            backups(query).byCheckpoint(query.seconds());
        }
    }

    private void failRole(ControlQuery query) {
        Found found = find(query);
        hosts.site().cluster().failRole(found.host(), found.vm());
    }

    private void removeRole(ControlQuery query) {
        Found found = find(query);
        hosts.site().cluster().removeRole(found.host(), found.vm());
    }

    private void addRole(ControlQuery query) {
        Found found = find(query);
        RolePolicy policy = new RolePolicy(
                query.number("priority").orElse(RolePolicy.USUAL.priority()),
                query.list("preferred"),
                query.list("possible"),
                query.list("apart"),
                query.flag("failback").orElse(false));
        hosts.site().cluster().addRole(query.find("name").orElse(found.vm().name()), found.host(), found.vm(), policy);
    }

    private OtherHands hands(ControlQuery query) {
        Found found = find(query);
        return new OtherHands(found.host(), found.vm());
    }

    private Backups backups(ControlQuery query) {
        Found found = find(query);
        return new Backups(found.host(), found.vm());
    }

    /** Of several registrations with one name, a request means the one in memory, unless it names a host. */
    private Found find(ControlQuery query) {
        String name = query.text("vm");
        List<EmulatedHost> where = query.find("host").isPresent()
                ? List.of(host(query))
                : hosts.site().hosts();
        return where.stream()
                .filter(EmulatedHost::isUp)
                .flatMap(host -> host.vms().stream()
                        .filter(vm -> vm.name().equals(name))
                        .flatMap(vm -> host.vm(vm.id()).stream())
                        .map(vm -> new Found(host, vm)))
                .min(Comparator.comparing(found -> found.vm().state() == EnabledState.OFF))
                .orElseThrow(() -> new IllegalArgumentException("no VM '" + name + "'"));
    }
}
