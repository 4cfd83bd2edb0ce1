package io.drover.engine.windows;

import io.drover.model.settings.Signal;
import io.drover.model.text.SizeText;
import io.drover.model.text.Summaries;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where one role could go if all roles had to leave its node.
 *
 * @param target a node that has the memory for it; Windows may choose another. Empty with a concern, or if owners are ignored
 * @param memoryBytes what its guest takes; 0 if it is off, or if that is unknown
 */
public record RoleFit(WindowsCluster.Role role, long memoryBytes, Optional<String> target, Optional<Concern> concern) {

    /**
     * Places the roles with the fewest possible owners first, and of those the largest, each where the most memory is
     * left. Pure.
     *
     * @return in the order of the cluster's roles
     */
    static List<RoleFit> of(WindowsPicture picture, String node) {
        List<String> up = picture.cluster().nodes().stream()
                .filter(other ->
                        other.state() == WindowsNodeState.UP && !other.name().equalsIgnoreCase(node))
                .map(WindowsCluster.Node::name)
                .toList();
        Map<String, Long> free = new HashMap<>();
        up.forEach(other -> picture.member(other).ifPresent(member -> free.put(other, member.freeBytes())));
        Map<String, ObservedPart> owners = owners(picture, node);
        List<WindowsCluster.Role> roles = picture.cluster().roles().stream()
                .filter(role -> role.owner().equalsIgnoreCase(node))
                .toList();
        Map<String, RoleFit> fits = new HashMap<>();
        roles.stream()
                .filter(role -> owners.containsKey(role.group()))
                .map(role -> Map.entry(role, Objects.requireNonNull(owners.get(role.group()))))
                .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(
                                (ObservedPart read) -> read.nodes().size())
                        .thenComparingLong(read -> -read.usedBytes())))
                .forEach(known -> fits.put(known.getKey().group(), place(known.getKey(), known.getValue(), up, free)));
        return roles.stream()
                .map(role -> Objects.requireNonNullElseGet(fits.get(role.group()), () -> unread(picture, role, up)))
                .toList();
    }

    /**
     * Judges one role for one node, whatever state that is in.
     *
     * @param arrivingBytes the memory of the roles that are on their way to it
     */
    public static RoleFit on(WindowsPicture picture, WindowsCluster.Role role, String node, long arrivingBytes) {
        ObservedPart read = owners(picture, role.owner()).get(role.group());
        Map<String, Long> free = new HashMap<>();
        picture.member(node).ifPresent(member -> free.put(node, member.freeBytes() - arrivingBytes));
        return read == null ? unread(picture, role, List.of(node)) : place(role, read, List.of(node), free);
    }

    /** A role that has just arrived is known only from the reading of the node that it has left. */
    private static Map<String, ObservedPart> owners(WindowsPicture picture, String node) {
        Map<String, ObservedPart> owners = new HashMap<>();
        Stream.concat(picture.members().stream(), picture.member(node).stream())
                .flatMap(member -> member.signals().stream())
                .filter(report -> report.signal() == Signal.OWNERS)
                .flatMap(report -> report.reading().parts().stream())
                .forEach(part -> owners.put(part.name(), part));
        return owners;
    }

    private static RoleFit place(WindowsCluster.Role role, ObservedPart read, List<String> up, Map<String, Long> free) {
        List<String> possible = up.stream().filter(read::has).toList();
        long memory = read.usedBytes();
        Optional<String> target = possible.stream()
                .filter(node -> memory == 0 || free.getOrDefault(node, 0L) >= memory)
                .max(Comparator.comparingLong(node -> free.getOrDefault(node, 0L)));
        if (target.isPresent()) {
            free.computeIfPresent(target.get(), (node, left) -> left - memory);
            return new RoleFit(role, memory, target, Optional.empty());
        } else if (possible.isEmpty()) {
            boolean hasOneOwner = read.nodes().stream().allMatch(role.owner()::equalsIgnoreCase);
            String why = hasOneOwner
                    ? role.owner() + " is its only possible owner"
                    : "none of its other possible owners is up";
            return without(role, memory, ConcernKind.ROLE_PINNED, why);
        }
        List<String> unknown =
                possible.stream().filter(node -> !free.containsKey(node)).toList();
        return unknown.isEmpty()
                ? without(
                        role,
                        memory,
                        ConcernKind.ROLE_WITHOUT_MEMORY,
                        "none of its other possible owners has " + SizeText.format(memory) + " of memory left for it")
                : without(
                        role,
                        memory,
                        ConcernKind.ROLE_UNKNOWN,
                        "the free memory of " + Summaries.names(unknown) + " is not known");
    }

    private static RoleFit unread(WindowsPicture picture, WindowsCluster.Role role, List<String> up) {
        if (up.isEmpty()) {
            return without(role, 0, ConcernKind.ROLE_PINNED, "no other node of its Windows cluster is up");
        } else if (picture.ignored().has(Signal.OWNERS)) {
            return new RoleFit(role, 0, Optional.empty(), Optional.empty());
        }
        String trouble = picture.member(role.owner()).stream()
                .flatMap(member -> member.signals().stream())
                .filter(report ->
                        report.signal() == Signal.OWNERS && !report.reading().isComplete())
                .map(report -> ": " + report.reading().trouble())
                .findFirst()
                .orElse("");
        return without(role, 0, ConcernKind.ROLE_UNKNOWN, "its possible owners have not been read" + trouble);
    }

    private static RoleFit without(WindowsCluster.Role role, long memory, ConcernKind kind, String why) {
        return new RoleFit(
                role,
                memory,
                Optional.empty(),
                Optional.of(new Concern(kind, PartLabels.role(role.group()), why, false)));
    }
}
