package io.drover.engine.placement;

import io.drover.engine.placement.Repair.Piece;
import io.drover.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A group of VMs that belong on one node, or a single VM, with all its placement options.
 *
 * @param members the VMs that are running or waiting
 * @param options staying put first, then the rest by fewest moves
 */
record RepairUnit(List<Piece> members, List<Option> options) {
    /**
     * One placement option for a unit.
     *
     * @param target where all members go; empty if they stay put and waiting VMs keep waiting
     * @param kept the nodes whose members stay in spite of the target; if there are any, waiting VMs keep waiting
     * @param moves how many members move
     * @param wrong the resulting number of violations within the unit
     * @param rank the sum of the members' ranks for their nodes
     */
    record Option(Optional<Host> target, Set<NodeId> kept, int moves, int wrong, int rank) {

        /** Returns what to minimize. No preference outweighs a move. */
        long cost() {
            return ((long) moves << Integer.SIZE) + rank;
        }

        /** Returns a member's node under this option, or empty if it keeps waiting. */
        Optional<NodeId> placeOf(Piece member) {
            boolean stays = member.at().map(kept::contains).orElse(!kept.isEmpty());
            return stays ? member.at() : target.map(Host::id).or(member::at);
        }
    }

    static RepairUnit of(List<Piece> members, List<Host> hosts, Affinity affinity) {
        PlacementGroup group =
                new PlacementGroup(members.stream().map(Piece::vm).toList(), Set.of());
        List<Option> moved = new ArrayList<>();
        Comparator<Host> bestFirst = new Preferences(group, hosts, affinity).spreading();
        hosts.stream()
                .filter(host -> mayHave(host, members))
                .sorted(bestFirst)
                .forEach(host -> moved.add(option(Optional.of(host), Set.of(), members, affinity)));
        moved.addAll(partial(members, hosts, bestFirst, affinity));
        moved.sort(Comparator.comparingInt(Option::moves));
        List<Option> options = new ArrayList<>();
        options.add(option(Optional.empty(), Set.of(), members, affinity));
        options.addAll(moved);
        return new RepairUnit(List.copyOf(members), List.copyOf(options));
    }

    /** If not all can join a member that can never move, those that run may still join it, or each other. */
    private static List<Option> partial(
            List<Piece> members, List<Host> hosts, Comparator<Host> bestFirst, Affinity affinity) {
        Set<NodeId> kept = members.stream()
                .filter(member -> !member.vm().movesLive())
                .flatMap(member -> member.at().stream())
                .collect(Collectors.toSet());
        if (kept.isEmpty()) {
            return List.of();
        }
        List<Piece> free = members.stream()
                .filter(member ->
                        member.at().filter(node -> !kept.contains(node)).isPresent())
                .toList();
        return hosts.stream()
                .filter(host -> members.stream().anyMatch(member -> member.at().equals(Optional.of(host.id()))))
                .filter(host -> mayHave(host, free))
                .sorted(bestFirst)
                .map(host -> option(Optional.of(host), kept, members, affinity))
                .toList();
    }

    private static boolean mayHave(Host host, List<Piece> members) {
        // Only memory is passed on from one move to the next.
        PlacementGroup newcomers =
                new PlacementGroup(members.stream().map(Piece::vm).toList(), Set.of()).newTo(host);
        if (!Fit.hasRoom(
                host, Long.MIN_VALUE, newcomers.cpus(), newcomers.movers().size())) {
            return false;
        }
        boolean changes = false;
        for (Piece member : members) {
            if (member.at().equals(Optional.of(host.id()))) {
                continue;
            }
            changes = true;
            boolean may = host.closed().isEmpty()
                    && (member.movable() || member.at().isEmpty())
                    && !member.barred().contains(host.id())
                    && Fit.unsuitable(member.vm(), host).isEmpty();
            if (!may) {
                return false;
            }
        }
        return changes;
    }

    private static Option option(Optional<Host> target, Set<NodeId> kept, List<Piece> members, Affinity affinity) {
        Option plain = new Option(target, kept, 0, 0, 0);
        int rank = 0;
        int moves = 0;
        int wrong = 0;
        Set<NodeId> nodes = new HashSet<>();
        for (Piece member : members) {
            Optional<NodeId> place = plain.placeOf(member);
            place.ifPresent(nodes::add);
            rank += place.map(node -> Placement.preferenceRank(member.vm(), node))
                    .orElse(0);
            moves += member.at().isPresent() && !member.at().equals(place) ? 1 : 0;
            wrong += place.isEmpty() || !member.vm().mayRunOn(place.get()) ? 1 : 0;
        }
        wrong += Math.max(0, nodes.size() - 1) + pairs(plain, members, affinity);
        return new Option(target, kept, moves, wrong, rank);
    }

    /** Counts the pairs of members that must be both together and apart. */
    private static int pairs(Option option, List<Piece> members, Affinity affinity) {
        int found = 0;
        for (int i = 0; i < members.size(); i++) {
            for (int j = i + 1; j < members.size(); j++) {
                found += breakRule(members.get(i), option, members.get(j), option, affinity) ? 1 : 0;
            }
        }
        return found;
    }

    private static boolean breakRule(Piece one, Option ofOne, Piece other, Option ofOther, Affinity affinity) {
        Optional<NodeId> here = ofOne.placeOf(one);
        Optional<NodeId> there = ofOther.placeOf(other);
        return here.isPresent()
                && there.isPresent()
                && affinity.broken(one.vm().id(), here.get(), other.vm().id(), there.get())
                        .isPresent();
    }

    /** Counts the pairs across two units that would break a rule. */
    static int pairs(RepairUnit one, Option ofOne, RepairUnit other, Option ofOther, Affinity affinity) {
        int found = 0;
        for (Piece member : one.members) {
            for (Piece stranger : other.members) {
                found += breakRule(member, ofOne, stranger, ofOther, affinity) ? 1 : 0;
            }
        }
        return found;
    }
}
