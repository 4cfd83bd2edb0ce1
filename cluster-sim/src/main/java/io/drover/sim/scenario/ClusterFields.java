package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.Rack;
import io.drover.model.settings.RuleScope;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.text.DurationText;
import io.drover.model.text.RateText;
import io.drover.model.text.SizeText;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.SimShares;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The fields for what a scenario's cluster consists of: nodes, VMs, rules, racks and settings. */
final class ClusterFields {
    static final long NODE_MEMORY = SizeText.parse("64GiB");
    static final int NODE_CPUS = 16;

    static final Field<Boolean> IS_RUNNING = Field.optional("state", ValueKind.oneOf("running", "off"), "running")
            .as("running"::equals, isRunning -> isRunning ? "running" : "off");

    static final ValueKind<String> SHARE = new ValueKind<>("a name of small letters and digits", "vms", text -> {
        if (!text.matches("[a-z0-9]{1,32}")) {
            throw new IllegalArgumentException(text);
        }
        return text;
    });

    private static final long VM_MEMORY = SizeText.parse("4GiB");
    private static final ValueKind<Long> RATE = new ValueKind<>("a rate such as 10Gbit", 0L, RateText::parse);
    private static final ValueKind<String> FENCING =
            ValueKind.oneOf("none", "device", "redfish", "fenceagent", "fence-agent");

    final ValueKind<NodeId> node;
    final ValueKind<VmId> vm;

    /** Creates the fields of a scenario that has these nodes and VMs. */
    ClusterFields(Collection<NodeId> nodes, Collection<VmId> vms) {
        this.node = ScenarioValues.node(nodes);
        this.vm = ScenarioValues.vm(vms);
    }

    static Field<ClusterPlan.Node> node(Field<NodeId> name) {
        return Field.record(
                ClusterPlan.Node.class,
                name,
                memory(NODE_MEMORY),
                Field.optional("cpus", ValueKind.integer(1, 4096), NODE_CPUS),
                Field.optional("power", ValueKind.TRUTH, true),
                Field.optional("fencing", FENCING, "none")
                        .as(kind -> !kind.equals("none"), has -> has ? "device" : "none"),
                Field.flag("witness"),
                Field.optional("disk", ScenarioValues.MEMORY, 0L));
    }

    Field<ClusterPlan.Vm> vm() {
        Field<ClusterPlan.Vm> plain =
                Field.record(ClusterPlan.Vm.class, spec("name"), Field.optional("owner", node), IS_RUNNING, replica());
        Field<Long> localDisk = Field.optional("localDisk", ScenarioValues.MEMORY, 0L);
        Field<Optional<String>> share = Field.optional("share", SHARE);
        return new Field<>(
                section -> {
                    ClusterPlan.Vm read = plain.read(section);
                    long bytes = localDisk.read(section);
                    Optional<String> name = share.read(section);
                    if (bytes > 0 && name.isPresent()) {
                        section.reject("has two places for its disk", "either share or localDisk");
                    }
                    if (read.replica().isPresent() && (bytes > 0 || name.isPresent())) {
                        section.reject("has a replica, so its disk is on its host", "neither share nor localDisk");
                    }
                    return name.map(read::onShare).orElseGet(() -> read.withLocalDisk(bytes));
                },
                (planned, out) -> {
                    plain.write(planned, out);
                    localDisk.write(planned.spec().traits().localBytes(), out);
                    share.write(SimShares.nameOf(planned.spec()), out);
                });
    }

    private Field<Optional<ClusterPlan.Replica>> replica() {
        Field<ClusterPlan.Replica> replica = Field.record(
                ClusterPlan.Replica.class,
                Field.required("replica", node),
                Field.optional(
                        "startAction",
                        ScenarioValues.constant(
                                new StartAction[] {StartAction.NOTHING, StartAction.START_IF_RUNNING, StartAction.START
                                }),
                        StartAction.START_IF_RUNNING),
                Field.flag("samePath"),
                Field.optional("startDelay", ScenarioValues.MOMENT, Duration.ZERO));
        return new Field<>(
                section -> section.has("replica") ? Optional.of(replica.read(section)) : Optional.empty(),
                (value, out) -> value.ifPresent(present -> replica.write(present, out)));
    }

    /** A VM with any of its settings. */
    Field<VmSpec> spec(String nameKey) {
        Field<VmId> name = Field.required(nameKey, ScenarioValues.NEW_VM);
        return new Field<>(
                section -> VmSpec.SETTINGS.with(
                        VmSpec.of(name.read(section), VM_MEMORY), VmSpec.SETTINGS.parse(vmSettings(section))),
                (spec, out) -> {
                    name.write(spec.id(), out);
                    out.putAll(VmSpec.SETTINGS.differences(spec, VmSpec.of(spec.id(), VM_MEMORY)));
                });
    }

    /** Settings of a VM, as {@code drover vm set} takes them. */
    Field<SortedMap<String, String>> vmChanges() {
        return changes(this::vmSettings);
    }

    /** Settings of the cluster, as {@code drover config set} takes them. */
    static Field<SortedMap<String, String>> clusterChanges() {
        return changes(ClusterFields::clusterSettings);
    }

    /** Returns how given values complete: as in a new cluster, or below today's level as an earlier release stored them. */
    static Function<Map<String, String>, ClusterSettings> startingFrom(int level, boolean isHyperv) {
        return given -> level < FeatureLevel.NEWEST
                ? ClusterSettings.UNSTORED.with(given).leaseKnown().asOfLevel(level)
                : unchosen(ClusterSettings.initial(isHyperv, given));
    }

    /** A scenario's settings describe its cluster. Only its steps are a person's choices. */
    private static ClusterSettings unchosen(ClusterSettings settings) {
        return ClusterSettingsBuilder.builder(settings).chosen(Set.of()).build();
    }

    /** The cluster's settings at the start. Unlike later, they may say that it is disarmed. */
    static Field<ClusterSettings> settings(Function<Map<String, String>, ClusterSettings> completed) {
        return new Field<>(
                section -> {
                    Optional<Section> failover = section.section("failover");
                    boolean isEnabled = ofFailover(section, failover, "armed", ValueKind.TRUTH)
                            .orElse(true);
                    String why = ofFailover(section, failover, "disarmReason", ValueKind.TEXT)
                            .orElse("");
                    ClusterSettings settings = completed.apply(clusterSettings(section, failover));
                    return isEnabled
                            ? settings
                            : settings.withFailover(settings.failover().suspended(Optional.empty(), why));
                },
                (settings, out) -> {
                    ClusterSettings usual = completed.apply(Map.of());
                    out.putAll(ClusterSettings.SETTINGS.differences(settings, usual));
                    if (!settings.lease().equals(usual.lease())) {
                        // Either one alone would change the other's default.
                        out.put(
                                "lease.duration",
                                DurationText.format(settings.lease().duration()));
                        out.put(
                                "lease.pauseBefore",
                                DurationText.format(settings.lease().pauseBefore()));
                    }
                    Field.optional("armed", ValueKind.TRUTH, true)
                            .write(settings.failover().enabled(), out);
                });
    }

    Field<AffinityRule> rule(String usualName) {
        return Field.record(
                AffinityRule.class,
                Field.optional("name", ValueKind.TEXT, usualName),
                Field.required("type", ScenarioValues.constant(AffinityRule.Kind.values())),
                Field.list("vms", vm),
                Field.optional("enforced", ValueKind.TRUTH, true),
                Field.optional("scope", ScenarioValues.constant(RuleScope.values()), RuleScope.HOST));
    }

    Field<Rack> rack() {
        return Field.record(
                Rack.class,
                Field.required("name", ValueKind.NAME_TEXT),
                Field.optional("site", ValueKind.NAME_TEXT, ""),
                Field.list("nodes", node),
                Field.optional("link", RATE, 0L),
                Field.optional("uplink", RATE, 0L));
    }

    private static Field<Long> memory(long byDefault) {
        return Field.optional("memory", ScenarioValues.MEMORY, byDefault);
    }

    private static Field<SortedMap<String, String>> changes(Function<Section, SortedMap<String, String>> read) {
        return new Field<>(
                section -> {
                    SortedMap<String, String> changes = read.apply(section);
                    if (changes.isEmpty()) {
                        section.reject("changes nothing", "at least one setting");
                    }
                    return changes;
                },
                (changes, out) -> out.putAll(changes));
    }

    private SortedMap<String, String> vmSettings(Section section) {
        SortedMap<String, String> texts = new TreeMap<>();
        for (SettingDefinition setting : VmSpec.SETTINGS.all()) {
            String key = section.has(setting.term()) ? setting.term() : setting.name();
            if (setting.isList() && section.has(key)) {
                texts.put(
                        setting.name(),
                        setting.format(
                                setting.type() == NodeId.class ? names(section, key, node) : names(section, key, vm)));
            } else if (setting.type() == long.class) {
                // A GB is what it is for the nodes.
                section.optional(key, ScenarioValues.MEMORY)
                        .ifPresent(bytes -> texts.put(setting.name(), setting.format(bytes)));
            } else {
                section.optional(key, ValueKind.of(setting)).ifPresent(text -> texts.put(setting.name(), text));
            }
        }
        return texts;
    }

    /** Reads a list, or names with commas between them. */
    private static <T> List<T> names(Section section, String key, ValueKind<T> kind) {
        ValueKind<List<T>> several = new ValueKind<>(
                kind.expected(),
                List.of(),
                text -> Stream.of(text.split(",", -1))
                        .map(String::strip)
                        .map(kind.reader())
                        .toList());
        return (section.isList(key) ? section.list(key, kind) : section.optional(key, several, List.of()))
                .stream().distinct().toList();
    }

    private static SortedMap<String, String> clusterSettings(Section section) {
        return clusterSettings(section, section.section("failover"));
    }

    /** A group's settings may have a mapping of their own, or dotted names. Those of failover also need no group. */
    private static SortedMap<String, String> clusterSettings(Section root, Optional<Section> failover) {
        Map<String, Optional<Section>> groups = new HashMap<>(Map.of("failover", failover));
        SortedMap<String, String> texts = new TreeMap<>();
        for (SettingDefinition setting : ClusterSettings.SETTINGS.all()) {
            ValueKind<String> kind = ValueKind.of(setting);
            for (String name : List.of(setting.name(), setting.term())) {
                String[] path = name.split("\\.", 2);
                Consumer<String> take = text -> texts.put(setting.name(), text);
                if (path[0].equals("failover")) {
                    ofFailover(root, failover, path[1], kind).ifPresent(take);
                } else {
                    root.optional(name, kind).ifPresent(take);
                    if (path.length > 1) {
                        groups.computeIfAbsent(path[0], root::section)
                                .flatMap(group -> group.optional(path[1], kind))
                                .ifPresent(take);
                    }
                }
            }
        }
        groups.values().forEach(group -> group.ifPresent(Section::finish));
        return texts;
    }

    private static <T> Optional<T> ofFailover(
            Section root, Optional<Section> failover, String name, ValueKind<T> kind) {
        Optional<T> dotted = root.optional("failover." + name, kind);
        Optional<T> plain = root.optional(name, kind);
        return failover.flatMap(section -> section.optional(name, kind))
                .or(() -> plain)
                .or(() -> dotted);
    }
}
