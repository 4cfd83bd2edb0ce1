package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.Signal;
import io.drover.model.text.SizeText;
import io.drover.model.windows.VolumeState;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.RoleTies;
import io.drover.sim.world.WindowsAnswers;
import io.drover.sim.world.WindowsParts;
import io.drover.sim.world.WindowsRoles;
import io.drover.sim.world.WindowsSignals;
import io.drover.sim.world.WindowsStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys of a scenario file that are about its Windows cluster. */
final class WindowsFields {
    static final String KEY = "windowsCluster";

    private static final long ROLE_MEMORY = SizeText.parse("4GiB");
    private static final Field<Boolean> WITNESS = Field.optional("witness", ValueKind.TRUTH, true);
    private static final Field<Optional<WindowsStorage.Kind>> STORAGE =
            Field.optional("storage", ScenarioValues.constant(WindowsStorage.Kind.values()));
    private static final Field<Duration> REPAIR = Field.optional("storageRepair", ScenarioValues.MOMENT, Duration.ZERO);

    /** Accepts a node of the Windows cluster. */
    final ValueKind<NodeId> node;

    final ValueKind<VmId> role;
    private final Optional<ClusterPlan.Windows> windows;

    /** Whether a key or step has been read that needs Storage Spaces Direct. */
    private boolean needsSpaces;

    WindowsFields(Optional<ClusterPlan.Windows> windows) {
        this.windows = windows;
        this.needsSpaces =
                windows.filter(found -> !found.storageRepair().isZero()).isPresent();
        this.node = ScenarioValues.node(windows.map(ClusterPlan.Windows::nodes).orElse(List.of()));
        this.role = ScenarioValues.vm(windows.stream()
                .flatMap(found -> found.roles().stream())
                .map(ClusterPlan.Role::id)
                .toList());
    }

    /** Takes a step of a timeline. */
    interface StepTable {
        void add(String name, Class<? extends Act> type, Field<? extends Act> field);
    }

    void steps(StepTable table) {
        Field<NodeId> member = Field.required("node", node);
        Field<VmId> vm = Field.required("vm", role);
        Field<Boolean> up = Field.required("up", ValueKind.TRUTH);
        Field<Boolean> on = Field.required("on", ValueKind.TRUTH);
        add(table, "clusterService", WindowsActs.ClusterService.class, member, up);
        add(table, "windowsIsolation", WindowsActs.Isolation.class, member, on);
        add(table, "windowsQuarantine", WindowsActs.Quarantine.class, member, on);
        add(table, "windowsPause", WindowsActs.WindowsPause.class, member, Field.required("paused", ValueKind.TRUTH));
        add(table, "windowsWitness", WindowsActs.WindowsWitness.class, up);
        add(table, "addWindowsWitness", WindowsActs.AddWitness.class);
        add(table, "windowsForcedQuorum", WindowsActs.ForcedQuorum.class, member, on);
        add(
                table,
                "windowsNetwork",
                WindowsActs.NetworkFault.class,
                state(WindowsParts.Net.values()),
                Field.flag("unused"));
        add(table, "windowsInterface", WindowsActs.InterfaceFault.class, member, up);
        add(table, "windowsGroup", WindowsActs.GroupFault.class, state(WindowsParts.Group.values()));
        add(
                table,
                "windowsQuery",
                WindowsActs.QueryFault.class,
                oneOf("signal", Signal.values()),
                firstOf("answer", WindowsSignals.Answer.values()),
                Field.optional("takes", ScenarioValues.MOMENT, Duration.ZERO),
                Field.optional("node", node));
        add(
                table,
                "windowsCall",
                WindowsActs.CallFault.class,
                member,
                oneOf("call", WindowsAnswers.Call.values()),
                oneOf("answer", WindowsAnswers.Answer.values()),
                Field.optional("effectAfter", ScenarioValues.MOMENT, Duration.ZERO));
        add(table, "possibleOwners", WindowsActs.PossibleOwners.class, vm, Field.list("nodes", node));
        add(
                table,
                "roleTie",
                WindowsActs.RoleTie.class,
                vm,
                oneOf("by", RoleTies.Kind.values()),
                Field.list("nodes", node));
        add(table, "role", WindowsActs.RoleFault.class, vm, Field.required("failed", ValueKind.TRUTH));
        add(
                table,
                "roleMigration",
                WindowsActs.RoleMigration.class,
                vm,
                oneOf("outcome", WindowsRoles.Outcome.values()));
        add(table, "volume", WindowsActs.SharedVolume.class, state(VolumeState.values()));
        add(
                table,
                "volumeSpace",
                WindowsActs.VolumeSpace.class,
                Field.required("percentFull", ValueKind.integer(0, 100)));
        add(table, "volumeBackup", WindowsActs.VolumeBackup.class, on);

        StepTable spaces = (name, type, field) -> table.add(name, type, needingSpaces(field));
        add(
                spaces,
                "storageRepair",
                WindowsActs.StorageRepair.class,
                Field.required("for", ScenarioValues.MOMENT),
                firstOf("kind", WindowsStorage.Work.values()));
        add(spaces, "storageMaintenance", WindowsActs.StorageMaintenance.class, member, on);
        add(spaces, "virtualDisk", WindowsActs.VirtualDiskFault.class, state(WindowsStorage.VirtualDisk.values()));
        add(spaces, "pool", WindowsActs.PoolFault.class, state(WindowsStorage.Pool.values()));
        add(spaces, "poolDisk", WindowsActs.PoolDiskFault.class, member, state(WindowsStorage.Disk.values()));
    }

    /**
     * Returns the cluster once the steps have been read. If it names no storage, it has the earliest that they need.
     */
    Optional<ClusterPlan.Windows> cluster(Section root) {
        if (!needsSpaces) {
            return windows;
        } else if (windows.flatMap(ClusterPlan.Windows::storage).equals(Optional.of(WindowsStorage.Kind.SAN))) {
            root.reject(KEY, "a SAN has no pool, virtual disks or repairs", "another storage, such as s2d-2022");
        }
        return windows.map(found -> new ClusterPlan.Windows(
                found.nodes(),
                found.hasWitness(),
                found.storage().or(() -> Optional.of(WindowsStorage.Kind.S2D_2019)),
                found.storageRepair(),
                found.roles()));
    }

    private <T> Field<T> needingSpaces(Field<T> field) {
        return new Field<>(
                section -> {
                    needsSpaces = true;
                    return field.read(section);
                },
                field.writer());
    }

    private static <E extends Enum<E>> Field<E> state(E[] values) {
        return oneOf("state", values);
    }

    private static <E extends Enum<E>> Field<E> firstOf(String key, E[] values) {
        return Field.optional(key, ScenarioValues.constant(values), values[0]);
    }

    private void add(StepTable table, String name, Class<? extends Act.InWindows> type, Field<?>... fields) {
        table.add(name, type, needingCluster(Field.record(type, fields)));
    }

    private static <E extends Enum<E>> Field<E> oneOf(String key, E[] values) {
        return Field.required(key, ScenarioValues.constant(values));
    }

    /** Returns a field that is an error in a scenario without a Windows cluster. */
    private <T> Field<T> needingCluster(Field<T> field) {
        return new Field<>(
                section -> {
                    if (windows.isEmpty()) {
                        section.reject("there is no Windows cluster", "the key " + KEY + " in the scenario");
                    }
                    return field.read(section);
                },
                field.writer());
    }

    /** Reads the cluster, which by default has all of these nodes that are hosts. */
    static ClusterPlan.Windows read(Section section, Collection<ClusterPlan.Node> all) {
        Map<NodeId, Long> room = new LinkedHashMap<>();
        all.stream()
                .filter(host -> !host.isWitness())
                .forEach(host -> room.put(host.id(), host.isPowered() ? host.memory() : 0));
        List<NodeId> named = section.list("nodes", ScenarioValues.node(room.keySet()));
        List<NodeId> nodes = named.isEmpty()
                ? List.copyOf(room.keySet())
                : named.stream().distinct().toList();
        List<ClusterPlan.Role> roles = new ArrayList<>();
        for (Section entry : section.sections("roles")) {
            role(nodes).readWhole(entry).ifPresent(role -> {
                roles.add(role);
                if (room.containsKey(role.owner()) && room.merge(role.owner(), -role.memory(), Long::sum) < 0) {
                    entry.reject("owner", role.owner() + " cannot run the role", "a node with power and enough memory");
                }
            });
        }
        ClusterPlan.Windows windows = new ClusterPlan.Windows(
                nodes, WITNESS.read(section), STORAGE.read(section), REPAIR.read(section), roles);
        section.finish();
        return windows;
    }

    static Map<String, Object> written(ClusterPlan.Windows windows) {
        Map<String, Object> out = new LinkedHashMap<>(Map.of("nodes", windows.nodes()));
        WITNESS.write(windows.hasWitness(), out);
        STORAGE.write(windows.storage(), out);
        REPAIR.write(windows.storageRepair(), out);
        out.put("roles", windows.roles().stream().map(role(List.of())::written).toList());
        return out;
    }

    private static Field<ClusterPlan.Role> role(List<NodeId> nodes) {
        return Field.record(
                ClusterPlan.Role.class,
                Field.required("name", ScenarioValues.NEW_VM),
                Field.required("owner", ScenarioValues.node(nodes)),
                Field.optional("memory", ScenarioValues.MEMORY, ROLE_MEMORY),
                Field.flag("monitored"),
                Field.list("possibleOwners", ScenarioValues.node(nodes)));
    }
}
