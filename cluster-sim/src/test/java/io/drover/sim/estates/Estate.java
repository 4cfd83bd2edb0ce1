package io.drover.sim.estates;

import io.drover.hyperv.wsman.CimException;
import io.drover.model.Grade;
import io.drover.model.vm.MoveCondition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plan of an estate, and the answers that follow from the plan alone. Host 0 is the source, and the others are the
 * targets. The single move takes the source's VM 0 to {@code moveTarget}.
 *
 * @param vms how many VMs the source has, before causes and lookalikes add theirs
 * @param failure how the requests of the failed reading end
 */
record Estate(
        int seed,
        boolean isCluster,
        int hosts,
        int vms,
        int moveTarget,
        List<Planted> causes,
        List<Lookalike> lookalikes,
        Optional<Reading> failed,
        CimException.Kind failure) {

    /** The seeds below this number have each cause alone on all targets, and then each failed reading alone. */
    static final int SYSTEMATIC = Cause.values().length + Reading.values().length;

    private static final List<CimException.Kind> FAILURES =
            List.of(CimException.Kind.ACCESS_DENIED, CimException.Kind.TIMED_OUT, CimException.Kind.INTERNAL_ERROR);

    /** A cause, with the numbers of the VM and of the targets that it concerns. */
    record Planted(Cause cause, int vm, List<Integer> targets) {}

    static Estate of(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int hosts = random.nextInt(2, 5);
        int vms = random.nextInt(1, 3);
        int target = random.nextInt(1, hosts);
        boolean isCluster = random.nextInt(4) > 0;
        List<Planted> causes = List.of();
        Optional<Reading> failed = Optional.empty();
        if (seed < Cause.values().length) {
            Cause cause = List.of(Cause.values()).get(seed);
            isCluster = cause.hosts != Hosts.STANDALONE;
            causes = List.of(new Planted(cause, 0, targets(hosts)));
        } else if (seed < SYSTEMATIC) {
            failed = Optional.of(List.of(Reading.values()).get(seed - Cause.values().length));
            isCluster = failed.get().hosts != Hosts.STANDALONE;
        } else {
            causes = causes(random, isCluster, hosts, vms);
            failed = random.nextInt(4) == 0 ? Optional.of(reading(random, isCluster, causes)) : failed;
        }
        List<Lookalike> lookalikes = seed < SYSTEMATIC ? List.of() : lookalikes(random, isCluster, causes);
        return new Estate(seed, isCluster, hosts, vms, target, causes, lookalikes, failed, pick(random, FAILURES));
    }

    private static List<Planted> causes(Random random, boolean isCluster, int hosts, int vms) {
        Set<MoveCondition> occupied = EnumSet.noneOf(MoveCondition.class);
        List<Planted> causes = new ArrayList<>();
        for (int left = pick(random, List.of(0, 1, 1, 1, 2, 3)); left > 0; left--) {
            List<Cause> possible = Stream.of(Cause.values())
                    .filter(each -> each.hosts.includes(isCluster) && Collections.disjoint(each.occupies(), occupied))
                    .toList();
            if (possible.isEmpty()) {
                break;
            }
            Cause cause = pick(random, possible);
            occupied.addAll(cause.occupies());
            boolean hitsAll = cause.place == Cause.Place.SOURCE || random.nextInt(3) == 0;
            causes.add(new Planted(
                    cause,
                    causes.isEmpty() ? 0 : random.nextInt(vms),
                    hitsAll ? targets(hosts) : List.of(random.nextInt(1, hosts))));
        }
        causes.sort(Comparator.comparing(Planted::cause));
        return causes;
    }

    private static List<Lookalike> lookalikes(Random random, boolean isCluster, List<Planted> causes) {
        Set<MoveCondition> occupied = EnumSet.noneOf(MoveCondition.class);
        causes.forEach(planted -> occupied.addAll(planted.cause().occupies()));
        List<Lookalike> chosen = new ArrayList<>();
        for (Lookalike each : Lookalike.values()) {
            if (random.nextInt(6) == 0
                    && each.hosts.includes(isCluster)
                    && Collections.disjoint(each.occupies, occupied)) {
                occupied.addAll(each.occupies);
                chosen.add(each);
            }
        }
        return chosen;
    }

    /** Prefers a reading that would show a planted cause, because its failure tempts to a wrong yes. */
    private static Reading reading(Random random, boolean isCluster, List<Planted> causes) {
        List<Reading> all = Stream.of(Reading.values())
                .filter(each -> each.hosts.includes(isCluster))
                .toList();
        List<Reading> telling = all.stream()
                .filter(each -> causes.stream().anyMatch(planted -> planted.cause().condition == each.condition))
                .toList();
        return pick(random, telling.isEmpty() || random.nextInt(3) == 0 ? all : telling);
    }

    private static <T> T pick(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static List<Integer> targets(int hosts) {
        return IntStream.range(1, hosts).boxed().toList();
    }

    List<Question> questions() {
        return isCluster ? List.of(Question.values()) : List.of(Question.MOVE);
    }

    /** Returns the conditions that an answer may name. */
    Set<MoveCondition> blamable() {
        return causes.stream()
                .flatMap(planted -> planted.cause().explains().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether an answer may be not checked. A repair leaves open whether the storage outlasts a failure, and the configuration of a stalled VM cannot be read. */
    boolean leavesOpen(Question question) {
        return failed.isPresent()
                || switch (question) {
                    case DRAIN -> false;
                    case FAILOVER ->
                        has(Cause.STORAGE_REPAIR, targets(hosts)) || has(Cause.STALLED_STORAGE, targets(hosts));
                    case MOVE -> has(Cause.DEAD_NODE, List.of(moveTarget));
                };
    }

    private boolean has(Cause cause, List<Integer> targets) {
        return causes.stream()
                .anyMatch(
                        planted -> planted.cause() == cause && planted.targets().containsAll(targets));
    }

    /** Returns the right answer, unless only playing the move can tell it. */
    Optional<Grade> expected(Question question) {
        if (failed.isPresent()) {
            boolean isNeeded = failed.get().withholds.barred.contains(question) && !lacksSubjectOf(failed.get());
            return Optional.of(Grade.NOT_CHECKED).filter(_ -> isNeeded && causes.isEmpty());
        }
        if (leavesOpen(question)) {
            return Optional.empty();
        }
        List<Integer> targets = question == Question.MOVE ? List.of(moveTarget) : targets(hosts);
        List<Planted> harmful = causes.stream()
                .filter(planted -> !planted.cause().bars.spared.contains(question))
                .toList();
        if (targets.stream()
                .anyMatch(target ->
                        harmful.stream().noneMatch(planted -> planted.targets().contains(target)))) {
            return Optional.of(Grade.YES);
        }
        return Optional.of(Grade.NO)
                .filter(_ -> causes.size() == 1
                        && causes.getFirst().cause().bars.barred.contains(question));
    }

    /** Returns whether VM 0 has nothing of which a reading would tell. */
    private boolean lacksSubjectOf(Reading reading) {
        return switch (reading) {
            case SWITCHES, LINKS -> lookalikes.contains(Lookalike.NO_ADAPTER);
            case VOLUMES ->
                lookalikes.contains(Lookalike.FILES_ON_A_SHARE) || lookalikes.contains(Lookalike.DISK_IN_OWN_GROUP);
            default -> false;
        };
    }
}
