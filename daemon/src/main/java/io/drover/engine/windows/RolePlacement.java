package io.drover.engine.windows;

import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveAnswer;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.engine.placement.MoveVerdict;
import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.text.SizeText;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveCondition;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsCluster.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds a node for each role of one node, by {@link MoveRule}. The roles share the memory of the other nodes. Pure. */
final class RolePlacement {

    private final RoleQuestions questions;
    private final Function<Role, MoveQuestion> question;

    /** The other nodes, by their names in the Windows cluster. */
    private final Map<String, Host> others = new LinkedHashMap<>();

    /** A node with its verdict on one role. */
    private record Offer(String node, MoveVerdict verdict) {

        boolean isRefusedFor(Predicate<MoveCondition> conditions) {
            return verdict.apartFrom(conditions.negate()).grade() == Grade.NO;
        }
    }

    /** Takes how a role is to leave. */
    RolePlacement(WindowsPicture picture, String node, Function<Role, MoveQuestion> question) {
        this.questions = picture.questions();
        this.question = question;
        picture.cluster().nodes().stream()
                .map(WindowsCluster.Node::name)
                .filter(other -> !other.equalsIgnoreCase(node))
                .forEach(other -> others.put(other, questions.host(other)));
    }

    /**
     * Places the roles with the fewest nodes to choose from first, and of those the largest. Counting the nodes that suit
     * each role takes long, so the number of its possible owners is tried before.
     *
     * @return in the order of the given roles
     */
    List<RoleFit> place(List<Role> roles) {
        List<RoleFit> fits = place(roles, questions::countOfOwners);
        return inAnyOrder(
                fits.stream().anyMatch(fit -> fit.is(ConcernKind.ROLE_WITHOUT_MEMORY))
                        ? place(roles, this::countOfSuitable)
                        : fits);
    }

    /** Takes the yes from each role that fits only if Windows happens to place the others well. */
    private List<RoleFit> inAnyOrder(List<RoleFit> fits) {
        Map<Role, MoveQuestion> moves = new HashMap<>();
        fits.stream()
                .filter(fit -> fit.target().isPresent() && fit.memoryBytes() > 0)
                .forEach(fit -> moves.put(fit.role(), question.apply(fit.role())));
        RoleRivalry rivalry = new RoleRivalry(moves, others.values());
        MoveAnswer doubt = MoveAnswer.notChecked(RoleObstacles.orderDecides());
        return fits.stream()
                .map(fit ->
                        fit.concern().isEmpty() && moves.containsKey(fit.role()) && rivalry.mayBeCrowdedOut(fit.role())
                                ? new RoleFit(
                                        fit.role(),
                                        fit.memoryBytes(),
                                        fit.target(),
                                        concern(fit.role(), ConcernKind.ROLE_UNKNOWN, doubt.why()),
                                        Map.of(MoveCondition.MEMORY, doubt))
                                : fit)
                .toList();
    }

    private int countOfSuitable(Role role) {
        MoveQuestion move = question.apply(role);
        return (int) others.values().stream()
                .filter(host ->
                        host.closed().isEmpty() && MoveRule.refusal(move, host).isEmpty())
                .count();
    }

    private List<RoleFit> place(List<Role> roles, Function<Role, Integer> choices) {
        record Turn(Role role, int choices, long memory) {}
        Map<String, Host> hosts = new LinkedHashMap<>(others);
        Map<Role, RoleFit> fits = new HashMap<>();
        roles.stream()
                .map(role -> new Turn(role, choices.apply(role), questions.memory(role)))
                .sorted(Comparator.comparingInt(Turn::choices).thenComparingLong(turn -> -turn.memory()))
                .forEachOrdered(turn -> {
                    MoveQuestion move = question.apply(turn.role());
                    RoleFit fit = fit(turn.role(), move, hosts);
                    fit.target()
                            .ifPresent(node -> hosts.computeIfPresent(
                                    node, (_, host) -> host.less(move.vm().memory())));
                    fits.put(turn.role(), fit);
                });
        return roles.stream()
                .map(role -> Objects.requireNonNull(fits.get(role)))
                .toList();
    }

    /** Takes the node with the most free memory of those that earn a yes. */
    private RoleFit fit(Role role, MoveQuestion move, Map<String, Host> hosts) {
        List<Map.Entry<String, Host>> emptiestFirst = hosts.entrySet().stream()
                .sorted(Comparator.comparingLong(node -> -node.getValue().memoryFree()))
                .toList();
        List<Offer> offers = new ArrayList<>();
        for (Map.Entry<String, Host> node : emptiestFirst) {
            MoveVerdict verdict = MoveRule.judge(move, node.getValue());
            if (verdict.grade() == Grade.YES) {
                return new RoleFit(
                        role, questions.memory(role), Optional.of(node.getKey()), Optional.empty(), Map.of());
            }
            offers.add(new Offer(node.getKey(), verdict));
        }
        offers.sort(Comparator.comparing(Offer::node));
        return misfit(role, offers);
    }

    /** Sets aside the nodes that refuse a role, for the most basic reasons first. The last to remain give the concern. */
    private RoleFit misfit(Role role, List<Offer> all) {
        List<Offer> owners = without(all, MoveCondition.POSSIBLE_OWNER::equals);
        List<Offer> up = without(owners, MoveCondition.TARGET_STATE::equals);
        List<Offer> suitable = without(up, RolePlacement::isLasting);
        List<Offer> roomy = without(suitable, MoveCondition.MEMORY::equals);
        if (all.isEmpty()) {
            return unfit(role, ConcernKind.ROLE_PINNED, Map.of(), "its Windows cluster has no other node");
        } else if (owners.isEmpty()) {
            String why = role.owner() + " is its only possible owner";
            return unfit(role, ConcernKind.ROLE_PINNED, causes(all, MoveCondition.POSSIBLE_OWNER::equals), why);
        } else if (up.isEmpty()) {
            String why = "none of its other possible owners is up";
            return unfit(role, ConcernKind.ROLE_PINNED, causes(owners, MoveCondition.TARGET_STATE::equals), why);
        } else if (suitable.isEmpty()) {
            // An administrator who ignores the owners distrusts what is read about roles, and leaves the decision to
            // Windows.
            ConcernKind kind = questions.areOwnersIgnored() ? ConcernKind.ROLE_UNKNOWN : ConcernKind.ROLE_PINNED;
            return unfit(role, kind, causes(up, RolePlacement::isLasting), sentences(up));
        } else if (roomy.isEmpty()) {
            String why = "none of its other possible owners" + (suitable.size() < up.size() ? " that suit it" : "")
                    + " has " + SizeText.format(questions.memory(role)) + " of memory left for it";
            return unfit(role, ConcernKind.ROLE_WITHOUT_MEMORY, causes(suitable, MoveCondition.MEMORY::equals), why);
        }
        Offer best = Collections.min(
                roomy,
                Comparator.comparing((Offer offer) -> offer.verdict().grade())
                        .thenComparing(offer -> offer.isRefusedFor(MoveCondition.STORAGE_REACH::equals)));
        Map<MoveCondition, MoveAnswer> causes = best.verdict().causes();
        ConcernKind kind = best.verdict().grade() == Grade.NOT_CHECKED
                ? ConcernKind.ROLE_UNKNOWN
                : causes.keySet().equals(Set.of(MoveCondition.BACKUP))
                        ? ConcernKind.ROLE_BUSY
                        : ConcernKind.ROLE_HELD_UP;
        return new RoleFit(
                role,
                questions.memory(role),
                Optional.of(best.node()),
                concern(role, kind, best.verdict().worst().why()),
                causes);
    }

    /** Returns whether only a change of the VM or of a host removes a cause. Storage that is away is a fault that passes. */
    private static boolean isLasting(MoveCondition condition) {
        return condition != MoveCondition.MEMORY && condition != MoveCondition.STORAGE_REACH && !condition.isAwaited();
    }

    private static List<Offer> without(List<Offer> offers, Predicate<MoveCondition> conditions) {
        return offers.stream().filter(offer -> !offer.isRefusedFor(conditions)).toList();
    }

    private static Map<MoveCondition, MoveAnswer> causes(List<Offer> refusing, Predicate<MoveCondition> conditions) {
        Map<MoveCondition, MoveAnswer> causes = new LinkedHashMap<>();
        refusing.forEach(
                offer -> offer.verdict().apartFrom(conditions.negate()).causes().forEach(causes::putIfAbsent));
        return causes;
    }

    /** Says once what holds for all nodes. */
    private static String sentences(List<Offer> refusing) {
        List<String> all = refusing.stream()
                .flatMap(offer -> causes(List.of(offer), RolePlacement::isLasting).values().stream())
                .map(MoveAnswer::why)
                .distinct()
                .toList();
        int more = all.size() - Summaries.NAMES_LISTED;
        return all.stream().limit(Summaries.NAMES_LISTED).collect(Collectors.joining(", and "))
                + (more > 0 ? ", and " + more + " more" : "");
    }

    private RoleFit unfit(Role role, ConcernKind kind, Map<MoveCondition, MoveAnswer> causes, String why) {
        return new RoleFit(role, questions.memory(role), Optional.empty(), concern(role, kind, why), causes);
    }

    private static Optional<Finding<ConcernKind>> concern(Role role, ConcernKind kind, String why) {
        return Optional.of(kind.found(PartLabels.role(role.group()), why, false));
    }
}
