package io.drover.sim.scenario;

import io.drover.config.ConfigFile;
import io.drover.config.Section;
import io.drover.config.ValueKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FaultKind;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.Racks;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.FaultRates;
import io.drover.sim.world.GuestFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Parses a scenario from YAML. Finds all errors in one pass, each with its line and column. */
public final class ScenarioReader {
    /** The word for the functional level of a new cluster. */
    static final String NEWEST = "newest";

    static final int DRIFT_PPM = 200;

    static final Field<FaultRates> FAULT_RATES = Field.record(
            FaultRates.class,
            chance("loss"),
            chance("doubling"),
            chance("delay"),
            nanos("delayBy"),
            chance("callFailure"),
            chance("callHang"),
            nanos("hangFor"),
            chance("lag"),
            nanos("lagBy"),
            chance("refusal"));

    private static final int MOST_NODES = 64;
    private static final Duration USUAL_END = Duration.ofMinutes(10);
    private static final Duration AFTER_THE_LAST = Duration.ofMinutes(10);

    private final Section root;
    private final Map<NodeId, ClusterPlan.Node> nodes = new LinkedHashMap<>();
    private final Set<VmId> knownVms = new TreeSet<>();

    private ScenarioReader(Section root) {
        this.root = root;
    }

    /**
     * Parses a scenario.
     *
     * @param file used in error messages and as the default scenario name
     * @throws io.drover.config.ConfigException listing every error
     */
    public static Scenario read(String text, Path file) {
        return read(text, file, warning -> {});
    }

    static Scenario read(String text, Path file, Consumer<String> warnings) {
        return ConfigFile.parse(text, file, root -> new ScenarioReader(root).scenario(file), warnings);
    }

    private Scenario scenario(Path file) {
        nodes();
        List<Section> vms = root.sections("vms");
        List<Section> entries = root.sections("timeline");
        Optional<ClusterPlan.Windows> windows =
                root.section(WindowsFields.KEY).map(section -> WindowsFields.read(section, nodes.values()));
        WindowsFields windowsFields = new WindowsFields(windows);
        windows.ifPresent(this::roleNames);
        vmNames(vms, entries);
        ClusterFields cluster = new ClusterFields(nodes.keySet(), knownVms);
        List<Scenario.Moment> timeline = new Steps(cluster, windowsFields).read(entries);
        Optional<Duration> repairAt = root.optional("repairAt", ScenarioValues.MOMENT);
        if (repairAt.filter(
                        at -> timeline.stream().anyMatch(moment -> moment.at().compareTo(at) >= 0))
                .isPresent()) {
            root.reject("repairAt", "the timeline goes on after it", "a time after the last step");
        }
        List<ClusterPlan.Vm> guests = all(vms, number -> cluster.vm());
        Scenario scenario = new Scenario(
                root.optional("name", ValueKind.TEXT, String.valueOf(file.getFileName())),
                root.optional("seed", ScenarioValues.SEED, 1L),
                plan(guests, settings(cluster), windowsFields.cluster(root)),
                root.section("faultRates").flatMap(FAULT_RATES::readWhole).orElse(FaultRates.FAIR),
                faults(cluster.vm, cluster.node),
                timeline,
                repairAt,
                root.optional(
                        "until",
                        ScenarioValues.MOMENT,
                        repairAt.map(Scenario.RECOVERY::plus).orElse(usualEnd(timeline))),
                root.section("expect")
                        .map(section -> expectations(section, cluster.vm, cluster.node, windowsFields))
                        .orElse(Expectations.NONE));
        if (guests.stream().anyMatch(vm -> vm.replica().isPresent())
                && !scenario.plan().hasRegistrations()) {
            root.reject("vms", "only Hyper-V has replicas", "registrations: true");
        }
        if (windows.isPresent() && !scenario.plan().hasRegistrations()) {
            root.reject(WindowsFields.KEY, "only Hyper-V hosts form one", "registrations: true");
        }
        root.finish();
        return scenario;
    }

    private static Duration usualEnd(List<Scenario.Moment> timeline) {
        return timeline.stream()
                .map(moment -> moment.at().plus(AFTER_THE_LAST))
                .max(Duration::compareTo)
                .orElse(USUAL_END);
    }

    private ClusterPlan plan(
            List<ClusterPlan.Vm> vms, ClusterSettings settings, Optional<ClusterPlan.Windows> windows) {
        List<ClusterPlan.Node> all = new ArrayList<>(nodes.values());
        Optional<Integer> servers = root.optional("servers", ValueKind.integer(1, Math.max(1, all.size())));
        if (all.size() == 2 && servers.isEmpty()) {
            // A cluster of two has a witness on a third machine.
            all.add(new ClusterPlan.Node(
                    new NodeId("witness"), ClusterFields.NODE_MEMORY, ClusterFields.NODE_CPUS, true, false, true, 0));
        }
        return new ClusterPlan(
                all,
                vms,
                settings,
                servers.orElse(ClusterPlan.usualServers(all.size())),
                root.optional("driftPpm", ValueKind.integer(0, 100_000), DRIFT_PPM),
                root.optional("registrations", ValueKind.TRUTH, false),
                root.optional("replaceServersAfter", ScenarioValues.MOMENT),
                root.optional("atomicSwitchOver", ValueKind.TRUTH, false),
                root.optional("secondNetwork", ValueKind.TRUTH, false),
                windows);
    }

    private ClusterSettings settings(ClusterFields cluster) {
        int level = root.optional("featureLevel", level(), FeatureLevel.NEWEST);
        boolean isHyperv = root.optional("registrations", ValueKind.TRUTH, false);
        Function<Map<String, String>, ClusterSettings> given = ClusterFields.startingFrom(level, isHyperv);
        ClusterSettings settings = root.section("settings")
                .flatMap(ClusterFields.settings(given)::readWhole)
                .orElseGet(() -> given.apply(Map.of()));
        Racks racks = Racks.NONE;
        try {
            racks = Racks.of(all(root.sections("racks"), number -> cluster.rack()));
        } catch (IllegalArgumentException e) {
            root.reject("racks", String.valueOf(e.getMessage()), "each rack and each node once");
        }
        List<AffinityRule> rules = all(root.sections("rules"), number -> cluster.rule("rule" + number));
        return settings.withRules(rules).withPlacement(settings.placement().withRacks(racks));
    }

    private static ValueKind<Integer> level() {
        ValueKind<Integer> number = ValueKind.integer(FeatureLevel.FIRST, FeatureLevel.NEWEST);
        return new ValueKind<>(
                NEWEST + ", or " + number.expected(),
                FeatureLevel.NEWEST,
                text -> text.equalsIgnoreCase(NEWEST)
                        ? FeatureLevel.NEWEST
                        : number.reader().apply(text));
    }

    /** Reads each section of a list by the field for its number, from 1. */
    private static <T> List<T> all(List<Section> sections, IntFunction<Field<T>> field) {
        List<T> values = new ArrayList<>();
        for (int i = 0; i < sections.size(); i++) {
            field.apply(i + 1).readWhole(sections.get(i)).ifPresent(values::add);
        }
        return values;
    }

    private void nodes() {
        if (root.isList("nodes")) {
            for (Section section : root.sections("nodes")) {
                node(section, Field.required("name", ValueKind.NODE));
                section.finish();
            }
        } else {
            Section section = root.requiredSection("nodes");
            int count = section.required("count", ValueKind.integer(1, MOST_NODES));
            for (int number = 1; number <= count; number++) {
                node(section, Field.constant(new NodeId("node" + number)));
            }
            section.finish();
        }
        if (nodes.isEmpty()) {
            root.reject("nodes", "is empty", "at least one node");
        }
    }

    private void node(Section section, Field<NodeId> name) {
        ClusterPlan.Node node = ClusterFields.node(name).read(section);
        if (nodes.put(node.id(), node) != null) {
            section.reject("name", "node '" + node.id() + "' appears twice", "each name once");
        }
    }

    private void roleNames(ClusterPlan.Windows windows) {
        windows.roles().stream()
                .filter(role -> !knownVms.add(role.id()))
                .forEach(twice ->
                        root.reject(WindowsFields.KEY, "role '" + twice.id() + "' appears twice", "each name once"));
    }

    /** Finds the names of all VMs first, also of those that the timeline adds, so that anything can refer to them. */
    private void vmNames(List<Section> vms, List<Section> entries) {
        for (Section section : vms) {
            section.optional("name", ScenarioValues.NEW_VM)
                    .filter(vm -> !knownVms.add(vm))
                    .ifPresent(twice -> section.reject("name", "VM '" + twice + "' appears twice", "each name once"));
        }
        for (Section entry : entries) {
            Steps.sections(entry, "add")
                    .forEach(section ->
                            section.optional("vm", ScenarioValues.NEW_VM).ifPresent(knownVms::add));
        }
    }

    private static Field<Double> chance(String key) {
        return Field.optional(key, ScenarioValues.CHANCE, 0.0);
    }

    private static Field<Long> nanos(String key) {
        return Field.optional(key, ScenarioValues.MOMENT, Duration.ZERO).as(Duration::toNanos, Duration::ofNanos);
    }

    private List<Scenario.GuestFault> faults(ValueKind<VmId> vm, ValueKind<NodeId> node) {
        List<Scenario.GuestFault> faults = new ArrayList<>();
        for (Section section : root.sections("faults")) {
            VmId subject = section.required("vm", vm);
            Set<NodeId> onlyOn = new HashSet<>(section.list("onlyOn", node));
            int before = faults.size();
            fault(section, "startFails", GuestFaults.Act.START, subject, onlyOn, faults);
            fault(section, "restoreFails", GuestFaults.Act.RESTORE, subject, onlyOn, faults);
            fault(section, "migrateFails", GuestFaults.Act.MIGRATE, subject, onlyOn, faults);
            fault(section, "stopFails", GuestFaults.Act.STOP, subject, onlyOn, faults);
            if (faults.size() == before) {
                section.reject("nothing fails", "startFails, restoreFails, migrateFails or stopFails");
            }
            section.finish();
        }
        return faults;
    }

    private static void fault(
            Section section,
            String key,
            GuestFaults.Act act,
            VmId vm,
            Set<NodeId> onlyOn,
            List<Scenario.GuestFault> faults) {
        section.optional(key, ScenarioValues.COUNT)
                .ifPresent(times ->
                        faults.add(new Scenario.GuestFault(vm, act, times, Set.copyOf(onlyOn), section.line())));
    }

    private static Expectations expectations(
            Section section, ValueKind<VmId> vm, ValueKind<NodeId> node, WindowsFields windows) {
        Map<VmId, Expectations.OfVm> ofVms = new TreeMap<>();
        section.section("vms").ifPresent(all -> keys(all, vm).forEach((id, of) -> ofVms.put(id, ofVm(of, node))));
        Map<NodeId, String> ofNodes = new TreeMap<>();
        section.section("nodes")
                .ifPresent(all -> keys(all, node).forEach((id, of) -> {
                    ofNodes.put(id, of.required("state", oneOf(Expectations.NODE_STATES)));
                    of.finish();
                }));
        Map<VmId, Duration> outages = new TreeMap<>();
        section.section("maxOutage").ifPresent(all -> {
            for (String key : all.keys()) {
                all.named(key, vm)
                        .ifPresent(id ->
                                all.optional(key, ScenarioValues.MOMENT).ifPresent(outage -> outages.put(id, outage)));
            }
        });

        Expectations expectations = new Expectations(
                ofVms,
                ofNodes,
                setOf(section, "fenced", node),
                outages,
                section.lists("separate", vm),
                section.lists("together", vm),
                section.section("update").map(update -> ofUpdate(update, node)).orElse(Expectations.OfUpdate.ANY),
                states(section, "windowsNodes", windows.node, WindowsNodeState.values()),
                states(section, "roles", windows.role, RoleState.values()),
                setOf(section, "problems", ScenarioValues.constant(FaultKind.values())));
        section.finish();
        return expectations;
    }

    private static Expectations.OfUpdate ofUpdate(Section section, ValueKind<NodeId> node) {
        Expectations.OfUpdate update = new Expectations.OfUpdate(
                setOf(section, "done", node),
                setOf(section, "failed", node),
                setOf(section, "patched", node),
                setOf(section, "migratedBack", node));
        section.finish();
        return update;
    }

    /** An empty list expects none, and a missing one nothing. */
    private static <T extends Comparable<T>> Optional<Set<T>> setOf(Section section, String key, ValueKind<T> kind) {
        return section.has(key) || section.isList(key)
                ? Optional.of(new TreeSet<>(section.list(key, kind)))
                : Optional.empty();
    }

    private static <K extends Comparable<K>, S extends Enum<S>> Map<K, S> states(
            Section parent, String key, ValueKind<K> kind, S[] states) {
        Map<K, S> found = new TreeMap<>();
        parent.section(key).ifPresent(section -> {
            for (String name : section.keys()) {
                section.named(name, kind)
                        .ifPresent(id -> section.optional(name, ScenarioValues.constant(states))
                                .ifPresent(state -> found.put(id, state)));
            }
        });
        return found;
    }

    /** Reads a mapping whose keys are names. */
    private static <K extends Comparable<K>> Map<K, Section> keys(Section section, ValueKind<K> kind) {
        Map<K, Section> found = new TreeMap<>();
        for (String key : section.keys()) {
            section.named(key, kind).ifPresent(name -> section.section(key).ifPresent(of -> found.put(name, of)));
        }
        return found;
    }

    private static Expectations.OfVm ofVm(Section section, ValueKind<NodeId> node) {
        Expectations.OfVm expected = new Expectations.OfVm(
                new TreeSet<>(section.oneOrMore("node", node)),
                section.optional("state", oneOf(Expectations.VM_STATES)),
                count(section, "restarts"),
                count(section, "migrations"));
        section.finish();
        return expected;
    }

    private static OptionalInt count(Section section, String key) {
        return section.optional(key, ScenarioValues.COUNT).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    private static ValueKind<String> oneOf(List<String> words) {
        return ValueKind.oneOf(words.toArray(String[]::new));
    }
}
