package io.drover.sim.fuzz;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.Words;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Expectations;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.BadPatches;
import io.drover.sim.world.FaultRates;
import io.drover.sim.world.GuestFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Generates histories from seeds. */
final class HistoryGenerator {
    private static final long SECOND = 1_000_000_000L;
    private static final long MILLI = 1_000_000L;
    private static final long GIB = 1L << 30;
    private static final int FEWEST_NODES = 3;
    private static final int MOST_NODES = 9;
    /** One more than can vote. The checks of plans try all combinations. */
    private static final int MOST_PLANNED_NODES = 6;

    /** No time is skipped while a share is lost, and more hosts would show nothing new. */
    private static final int MOST_NODES_ON_SHARES = 5;

    private static final Duration LONG_ABSENCE = Duration.ofMinutes(10);
    private static final int DRIFT_PPM = 400;

    private final long seed;
    private final Dice dice;
    private final Profile profile;
    private final List<NodeId> nodes = new ArrayList<>();
    private final List<VmSpec> vms = new ArrayList<>();
    private final List<Scenario.GuestFault> guestFaults = new ArrayList<>();

    private HistoryGenerator(long seed, Profile profile) {
        this.dice = new Dice(seed).of("history " + profile);
        this.seed = seed;
        this.profile = profile;
    }

    /**
     * Generates the history for a seed.
     *
     * @param count the node count, or empty to let the seed choose
     * @param newClusters the share of histories that begin as a new Hyper-V cluster does, 0 to 1
     */
    static Scenario of(long seed, OptionalInt count, Profile profile, double newClusters) {
        HistoryGenerator generator = new HistoryGenerator(seed, profile);
        if (profile == Profile.WINDOWS
                || (profile == Profile.UPDATES
                        && generator.dice.of("whole update").chance(0.4))) {
            return generator.withWholeUpdate(count, newClusters);
        }
        return profile == Profile.REPLICAS || profile == Profile.PLANNED_FAILOVERS
                ? generator.withReplicas(count, newClusters)
                : generator.history(count, newClusters);
    }

    /**
     * Generates a long history with occasional troubles, as in a real data center.
     *
     * @param gap the mean time between troubles, in virtual nanoseconds
     */
    static Scenario sparse(long seed, int nodes, int vms, long length, long gap) {
        return new HistoryGenerator(seed, Profile.SWARM).sparse(nodes, vms, length, gap);
    }

    private Scenario sparse(int nodeCount, int vmCount, long length, long gap) {
        ClusterPlan plan = plan(nodeCount, vmCount);
        List<Trouble> momentary = profile.troubles().stream()
                .filter(HistoryGenerator::isMomentary)
                // These two last until the end of a history, so the cluster would never settle again.
                .filter(trouble -> trouble != Trouble.DISARM && trouble != Trouble.NAMESAKE)
                .toList();
        Acts acts = new Acts(new Chance(dice.of("acts"), nodes, this.vms));
        List<Scenario.Moment> moments = new ArrayList<>();
        for (long at = dice.between(0, 2 * gap); at < length; at += dice.between(0, 2 * gap)) {
            moments.addAll(acts.of(momentary.get(dice.below(momentary.size())), at));
        }
        return history(plan, FaultRates.FAIR, moments, length);
    }

    private Scenario history(OptionalInt count, double newClusters) {
        Set<Trouble> on = switchedOn();
        ClusterPlan varied = plan(count.orElseGet(() -> (int) dice.between(FEWEST_NODES, mostNodes())));
        boolean isNew = dice.of("new cluster").chance(newClusters);
        ClusterPlan plan = isNew ? varied.asNewHypervCluster() : varied;
        long end = dice.between(40, 240) * SECOND * lengthFactor();
        List<Scenario.Moment> moments = new ArrayList<>();
        List<Trouble> momentary =
                on.stream().filter(HistoryGenerator::isMomentary).toList();
        if (!momentary.isEmpty()) {
            Acts acts = new Acts(new Chance(dice.of("acts"), nodes, vms));

            long number = dice.between(2, mostTroubles());
            for (int i = 0; i < number; i++) {
                Trouble trouble = momentary.get(dice.below(momentary.size()));
                moments.addAll(acts.of(trouble, dice.between(5 * SECOND, end)));
            }
            for (long left = profile == Profile.OUTSIDER ? dice.between(1, 12) : 0; left > 0; left--) {
                moments.addAll(
                        acts.of(dice.chance(0.8) ? Trouble.OUTSIDER : Trouble.CARE, dice.between(5 * SECOND, end)));
            }
        }
        if (profile == Profile.FILES) {
            // The other troubles matter most after a first failover.
            NodeId owner = plan.vms().get(0).owner().orElseThrow();
            FileTroubles first = new FileTroubles(new Chance(dice.of("first failover"), nodes, vms));
            if (dice.of("added again").chance(0.1)) {
                // Almost any other failover would retire the stale registration first.
                moments.clear();
                moments.addAll(
                        first.addedFromStaleRegistration(plan.vms().get(0).spec(), owner));
            } else {
                moments.addAll(first.failover(owner, 5 * SECOND));
            }
        }
        if (profile == Profile.SILENCE && dice.of("other VMs").chance(0.4)) {
            for (NodeId node : nodes) {
                moments.add(Chance.at(SECOND, new Act.Bystander(node)));
            }
        }
        if (profile == Profile.UPDATES) {
            moments.addAll(new UpdateTroubles(new Chance(dice.of("update"), nodes, vms)).until(end));
        }
        Dice times = dice.of("update times");
        if (on.contains(Trouble.MAINTENANCE) && times.chance(0.5)) {
            // The other histories keep short updates, so that a run gets through many hosts.
            moments.add(Chance.at(
                    SECOND,
                    new Act.UpdateTimes(
                            Duration.ofSeconds(times.between(20, 120)), Duration.ofSeconds(times.between(20, 120)))));
        }
        if (plan.hasRegistrations()) {
            moments.addAll(fileServer());
        }
        Dice slots = dice.of("slots");
        for (long left = plan.hasRegistrations() && slots.chance(0.25) ? slots.between(1, 4) : 0; left > 0; left--) {
            long at = slots.between(5 * SECOND, end);
            NodeId node = nodes.get(slots.below(nodes.size()));
            moments.add(Chance.at(at, new Act.OtherMoves(node, Duration.ofNanos(slots.between(0, end - at)))));
        }
        if (profile == Profile.WITNESS && dice.of("alone").chance(0.4)) {
            moments = afterLongAbsence(moments);
            end += LONG_ABSENCE.toNanos();
        }
        if (profile == Profile.POWER) {
            PowerLosses losses = new PowerLosses(new Chance(dice.of("power losses"), nodes, vms));
            if (nodes.size() > 1 && dice.of("alone").chance(0.5)) {
                moments = afterLongAbsence(moments);
                moments.addAll(losses.ofOnlyVoter(LONG_ABSENCE.toNanos()));
                end += LONG_ABSENCE.toNanos();
            } else {
                moments.addAll(losses.ofSilentHost());
            }
        }
        end = profile == Profile.SLOW ? addSlowGuests(moments, end) : end;
        if (profile == Profile.STORAGE) {
            moments.replaceAll(HistoryGenerator::withStorage);
        }
        if (on.contains(Trouble.GUEST_FAULT)) {
            guestFaults();
        }
        Dice crowding = dice.of("crowding");
        // An outsider who enlarges VMs would leave a crowded cluster without room for all.
        boolean isCrowded = profile != Profile.OUTSIDER && crowding.chance(0.2);
        ClusterPlan sized = isCrowded ? Crowding.of(plan, crowding) : plan;
        if (profile == Profile.PLANS) {
            sized = new Wishlist(new Chance(dice.of("wishes"), nodes, vms)).addTo(plan);
        }
        Dice windows = dice.of("Windows");
        if (profile == Profile.SWARM && isNew && !isCrowded && nodes.size() > 1 && windows.chance(0.2)) {
            sized = WindowsPlans.addedTo(plan, windows);
            WindowsTroubles troubles =
                    new WindowsTroubles(windows, sized.windows().orElseThrow());
            for (long left = windows.between(1, 4); left > 0; left--) {
                moments.addAll(troubles.one(windows.between(5 * SECOND, end)));
            }
        }
        Duration replaceAfter = Duration.ofSeconds(dice.of("servers").between(1, 30));
        return history(
                profile == Profile.REPLACEMENTS || (profile == Profile.PLANS && crowding.chance(0.3))
                        ? sized.replacingServersAfter(replaceAfter)
                        : sized,
                faultRates(on),
                moments,
                end + dice.between(0, 60) * SECOND);
    }

    private Scenario withReplicas(OptionalInt count, double newClusters) {
        Set<Trouble> on = switchedOn();
        boolean isPlanned = profile == Profile.PLANNED_FAILOVERS;
        ClusterPlan pair = ReplicaClusters.plan(dice.of("cluster"), count, settings(true), DRIFT_PPM);
        ClusterPlan varied = isPlanned ? PlannedFailoverTroubles.permitted(pair, dice.of("permission")) : pair;
        ClusterPlan plan = dice.of("new cluster").chance(newClusters) ? varied.asNewHypervCluster() : varied;
        plan.nodes().forEach(node -> nodes.add(node.id()));
        plan.vms().forEach(vm -> vms.add(vm.spec()));
        Chance chance = new Chance(dice.of("acts"), nodes, vms);
        List<Scenario.Moment> moments = new ArrayList<>();
        long end = isPlanned
                ? new PlannedFailoverTroubles(chance, moments).generate()
                : new ReplicaTroubles(chance, plan, moments).generate();
        List<Trouble> momentary =
                on.stream().filter(HistoryGenerator::isMomentary).toList();
        for (int left = momentary.isEmpty() ? 0 : dice.below(4); left > 0; left--) {
            moments.addAll(
                    new Acts(chance).of(momentary.get(dice.below(momentary.size())), dice.between(5 * SECOND, end)));
        }
        return history(plan, faultRates(on), moments, end);
    }

    /** Many of these histories have no other trouble, because some checks judge only an undisturbed update. */
    private Scenario withWholeUpdate(OptionalInt count, double newClusters) {
        ClusterPlan varied = profile == Profile.WINDOWS ? windowsPlan(count) : plan(count.orElse(FEWEST_NODES));
        Chance chance = new Chance(dice.of("acts"), nodes, vms);
        UpdateTroubles update = new UpdateTroubles(chance);
        ClusterPlan plan = update.withStationaryVms(
                dice.of("new cluster").chance(newClusters) ? varied.asNewHypervCluster() : varied);
        Optional<WindowsTroubles> windows = plan.windows().map(found -> new WindowsTroubles(dice.of("Windows"), found));
        List<BadPatches.Effect> effects = Stream.of(BadPatches.Effect.values())
                .filter(effect -> windows.isPresent() || effect != BadPatches.Effect.NO_CLUSTER_SERVICE)
                .toList();
        boolean hasUpdate = windows.isEmpty() || dice.chance(0.8);
        List<Scenario.Moment> moments = new ArrayList<>(
                hasUpdate ? update.throughAllHosts(windows.isPresent() ? 0.4 : 0.6, effects) : List.of());
        long end = dice.between(400, 700) * SECOND;
        List<Trouble> troubles = List.copyOf(switchedOn());
        for (long left = hasUpdate && dice.chance(0.4) ? 0 : dice.between(1, 3); left > 0; left--) {
            LongFunction<List<Scenario.Moment>> trouble;
            if (windows.isPresent() && dice.chance(0.6)) {
                trouble = windows.get()::one;
            } else if (dice.chance(0.5)) {
                trouble = update::trouble;
            } else {
                trouble = at -> new Acts(chance).of(troubles.get(dice.below(troubles.size())), at);
            }
            moments.addAll(
                    hasUpdate && dice.chance(0.5)
                            ? List.of(update.ambush(trouble))
                            : trouble.apply(dice.between(2 * SECOND, dice.chance(0.5) ? 60 * SECOND : end / 2)));
        }
        plan.windows()
                .map(found -> new PinnedRoles(dice.of("pinned roles"), found))
                .ifPresent(pinned -> moments.addAll(pinned.moments(hasUpdate, update::trouble)));
        Dice sequels = dice.of("sequels");
        if (hasUpdate && sequels.chance(0.4)) {
            moments.addAll(new UpdateTroubles(new Chance(sequels, nodes, vms)).sequels(end));
        }
        return history(plan, FaultRates.FAIR, moments, end);
    }

    private ClusterPlan windowsPlan(OptionalInt count) {
        ClusterPlan plan = WindowsPlans.plan(dice.of("cluster"), count, settings(true), DRIFT_PPM);
        plan.nodes().forEach(node -> nodes.add(node.id()));
        plan.vms().forEach(vm -> vms.add(vm.spec()));
        plan.windows().orElseThrow().roles().forEach(role -> vms.add(VmSpec.of(role.id(), role.memory())));
        return plan;
    }

    /** Returns the new end. Large migrations are rare, because no time is skipped while they last. */
    private long addSlowGuests(List<Scenario.Moment> moments, long end) {
        SlowGuests slow = new SlowGuests(new Chance(dice.of("slow guests"), nodes, vms));
        moments.addAll(slow.until(end));
        if (!dice.of("large migration").chance(0.15)) {
            return end;
        }
        moments.add(slow.largeMigration(end));
        return end + SlowGuests.LARGE_MIGRATION;
    }

    /** A server that lets nobody close handles has to drop them within the time for a recovery. */
    private List<Scenario.Moment> fileServer() {
        Dice handles = dice.of("handles");
        if (!handles.chance(profile == Profile.SILENCE ? 0.9 : 0.4)) {
            return List.of();
        }
        Act server = handles.chance(profile == Profile.SILENCE ? 0.8 : 0.5)
                ? new Act.FileServer(Duration.ofHours(2), true, handles.chance(0.5))
                : new Act.FileServer(Duration.ofSeconds(handles.between(10, 120)), handles.chance(0.5));
        return List.of(Chance.at(SECOND, server));
    }

    /** Lets the first host die, and puts the troubles around the time at which the other goes on alone. */
    private List<Scenario.Moment> afterLongAbsence(List<Scenario.Moment> moments) {
        List<Scenario.Moment> later = new ArrayList<>();
        later.add(new Scenario.Moment(Duration.ofSeconds(10), List.of(new Act.Power(nodes.get(0), false)), 0));
        moments.forEach(moment -> later.add(new Scenario.Moment(moment.at().plus(LONG_ABSENCE), moment.acts(), 0)));
        return later;
    }

    /** Hosts need time to return between failovers, and to install updates. */
    private int lengthFactor() {
        return switch (profile) {
            case FILES, SLOW -> 2;
            case UPDATES -> 4;
            default -> 1;
        };
    }

    /** A plan needs some quiet to show whether it was any good, and so do the wait for a share and a failover. */
    private int mostTroubles() {
        return switch (profile) {
            case PLANS, SHARES, POWER, SILENCE, SLOW -> 8;
            case FILES -> 12;
            case UPDATES -> 3;
            default -> 30;
        };
    }

    private int mostNodes() {
        return switch (profile) {
            case PLANS -> MOST_PLANNED_NODES;
            case SHARES, SILENCE -> MOST_NODES_ON_SHARES;
            case WITNESS, POWER, FILES, UPDATES, SLOW -> FEWEST_NODES;
            default -> MOST_NODES;
        };
    }

    private Scenario history(ClusterPlan plan, FaultRates rates, List<Scenario.Moment> moments, long repairNanos) {
        Duration repairAt = Duration.ofNanos(repairNanos);
        return new Scenario(
                "seed " + seed + " of " + Words.of(profile),
                seed,
                plan,
                rates,
                guestFaults,
                moments.stream()
                        .filter(moment -> moment.at().compareTo(repairAt) < 0 && !runsCopyOfRemovedVm(moment, moments))
                        .toList(),
                Optional.of(repairAt),
                repairAt.plus(Scenario.RECOVERY),
                Expectations.NONE);
    }

    /** Adding such a VM again may rightly adopt the copy, but a simulated copy has no guest that the checks could follow. */
    private static boolean runsCopyOfRemovedVm(Scenario.Moment moment, List<Scenario.Moment> all) {
        return moment.acts().stream()
                .anyMatch(act -> act instanceof Act.RunCopy run
                        && all.stream().anyMatch(other -> other.acts().contains(new Act.Remove(run.vm()))));
    }

    private static Scenario.Moment withStorage(Scenario.Moment moment) {
        StoragePlan plan = new StoragePlan("/vms", new TreeMap<>());
        List<Act> acts = moment.acts().stream()
                .map(act -> act instanceof Act.Migrate move
                        ? new Act.Migrate(move.vm(), move.to(), Optional.of(MoveKind.LIVE), plan)
                        : act)
                .toList();
        return new Scenario.Moment(moment.at(), acts, moment.line());
    }

    /** Picks a random non-empty subset of the profile's troubles. */
    private Set<Trouble> switchedOn() {
        EnumSet<Trouble> on = EnumSet.noneOf(Trouble.class);
        double share = 0.15 + 0.5 * dice.share();
        List<Trouble> all = new ArrayList<>(profile.troubles());
        for (Trouble trouble : all) {
            if (dice.chance(share)) {
                on.add(trouble);
            }
        }
        on.add(all.get(dice.below(all.size())));
        switch (profile) {
            case HEALTH -> on.addAll(List.of(Trouble.ILLNESS, Trouble.GUEST_HANG));
            case IDENTITIES -> on.add(Trouble.NAMES);
            case MEMORY -> on.add(Trouble.HALT);
            case SHARES -> on.add(Trouble.SHARE);
            case FILES -> on.add(Trouble.FAILOVER);
            case SILENCE -> on.add(Trouble.BOTH_PROCESSES);
            default -> {}
        }
        return on;
    }

    private static boolean isMomentary(Trouble trouble) {
        return trouble != Trouble.BAD_NETWORK
                && trouble != Trouble.BAD_HYPERVISOR
                && trouble != Trouble.BAD_ZOOKEEPER
                && trouble != Trouble.GUEST_FAULT;
    }

    private ClusterPlan plan(int count) {
        return plan(count, profile == Profile.FILES ? (int) dice.between(1, 3) : -1);
    }

    /** Plans a cluster. A negative VM count means a random one. */
    private ClusterPlan plan(int count, int vmCount) {
        boolean hasFencing = dice.chance(profile == Profile.SILENCE ? 0.6 : 0.4);
        boolean hasWitness = profile == Profile.WITNESS
                || profile == Profile.POWER
                || ((profile == Profile.FILES || profile == Profile.SILENCE) && dice.chance(0.4))
                || (profile == Profile.UPDATES && dice.chance(0.6));
        List<ClusterPlan.Node> all = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            NodeId node = new NodeId("node" + number);
            nodes.add(node);
            boolean isFenceable = profile == Profile.POWER || (hasFencing && dice.chance(0.8));
            boolean isWitness = hasWitness && number == count && count > 1;
            all.add(new ClusterPlan.Node(node, 64 * GIB, 16, true, isFenceable && !isWitness, isWitness, 0));
        }
        int hosts = (int) all.stream().filter(node -> !node.isWitness()).count();
        List<ClusterPlan.Vm> guests = new ArrayList<>();
        int most = vmCount < 0 ? (int) dice.between(profile == Profile.PLANS ? count : 1, 2L * count + 2) : vmCount;
        for (int number = 1; number <= most; number++) {
            VmSpec vm = spec(new VmId("vm" + number));
            ClusterPlan.Vm guest = new ClusterPlan.Vm(vm, Optional.of(nodes.get(dice.below(hosts))), dice.chance(0.9));
            guests.add(
                    profile == Profile.SHARES || profile == Profile.SILENCE
                            ? guest.onShare(dice.chance(0.7) ? "vms" : "data")
                            : guest);
            vms.add(guests.get(number - 1).spec());
        }
        // Hyper-V has both registrations and an atomic switch-over. QEMU has neither.
        boolean isLikeHyperv = profile == Profile.OUTSIDER
                || profile == Profile.FILES
                || profile == Profile.UPDATES
                || profile == Profile.SILENCE
                || dice.of("switch-over").chance(0.5);
        return new ClusterPlan(
                all,
                guests,
                settings(isLikeHyperv),
                ClusterPlan.usualServers(count),
                DRIFT_PPM,
                isLikeHyperv,
                Optional.empty(),
                isLikeHyperv,
                dice.of("networks").chance(0.15));
    }

    private VmSpec spec(VmId vm) {
        return VmSpec.of(vm, dice.between(1, 4) * GIB)
                .withLiveMigratable(dice.chance(0.9))
                .withProtectionLevel(
                        hasProtectionLevels() ? Meddling.protectionLevel(dice) : ProtectionLevel.PROTECTED);
    }

    private boolean hasProtectionLevels() {
        return profile == Profile.OUTSIDER || profile == Profile.IDENTITIES;
    }

    private ClusterSettings settings(boolean isLikeHyperv) {
        boolean isStrict = dice.chance(0.3);
        FailoverPolicy policy = FailoverPolicyBuilder.builder(FailoverPolicy.DEFAULTS)
                .quarantineAfter(isStrict ? 3 : 0)
                .strictFencing(dice.of("strict fencing").chance(profile == Profile.SILENCE ? 0.3 : 0.1))
                .quarantineDuration(Duration.ofSeconds(60))
                // With so few VMs, none would otherwise wait for another to start.
                .startsPerNode(isStrict ? 1 : FailoverPolicy.DEFAULTS.startsPerNode())
                .build();
        // Short leases end more often, and so show more.
        boolean isPatient = dice.of("lease").chance(profile == Profile.HARM ? 0.7 : 0.2);
        ClusterSettings settings =
                (isPatient ? ClusterSettings.DEFAULTS : ClusterSettings.UNSTORED).withFailover(policy);
        if (isLikeHyperv && dice.of("time to pause").chance(isPatient ? 0.7 : 0.2)) {
            settings = settings.withLease(settings.lease().withPauseBefore(LeaseTerms.HYPERV.pauseBefore()));
        }
        if (profile == Profile.SHARES) {
            settings = settings.with(Map.of("health.storageWait", dice.between(5, 30) + "s"));
        }
        // The first coordinator then replaces the old defaults, beside whatever else happens.
        return dice.of("feature level").chance(0.1) ? settings.asOfLevel(FeatureLevel.NEWEST - 1) : settings.upToDate();
    }

    private void guestFaults() {
        GuestFaults.Act[] kinds = {GuestFaults.Act.START, GuestFaults.Act.MIGRATE, GuestFaults.Act.STOP};
        for (VmSpec vm : vms) {
            if (dice.chance(0.4)) {
                Set<NodeId> onlyOn = dice.chance(0.5) ? Set.of() : Set.of(nodes.get(dice.below(nodes.size())));
                guestFaults.add(new Scenario.GuestFault(
                        vm.id(), kinds[dice.below(kinds.length)], (int) dice.between(1, 4), onlyOn, 0));
            }
        }
    }

    private FaultRates faultRates(Set<Trouble> on) {
        boolean isNetworkBad = on.contains(Trouble.BAD_NETWORK);
        boolean isHypervisorBad = on.contains(Trouble.BAD_HYPERVISOR);
        boolean isZooKeeperBad = on.contains(Trouble.BAD_ZOOKEEPER);
        return new FaultRates(
                isNetworkBad ? 0.25 * dice.share() : 0,
                isNetworkBad ? 0.1 * dice.share() : 0,
                isNetworkBad ? 0.2 * dice.share() : 0,
                isNetworkBad ? dice.between(10 * MILLI, 4 * SECOND) : 0,
                isHypervisorBad ? 0.2 * dice.share() : 0,
                isHypervisorBad ? 0.1 * dice.share() : 0,
                isHypervisorBad ? dice.between(SECOND, 30 * SECOND) : 0,
                isZooKeeperBad ? 0.5 * dice.share() : 0,
                isZooKeeperBad ? dice.between(100 * MILLI, 4 * SECOND) : 0,
                isZooKeeperBad ? 0.2 * dice.share() : 0);
    }
}
