package io.drover.engine.windows;

import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveQuestion;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.Signal;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Puts the roles and nodes of a Windows cluster into the terms of {@link MoveRule}. Not thread-safe. */
public final class RoleQuestions {

    private final WindowsPicture picture;

    /** The parts of the signal of owners, by the node that has read them and then by the role's group. */
    private final Map<String, Map<String, ObservedPart>> owners = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    RoleQuestions(WindowsPicture picture) {
        this.picture = picture;
        for (WindowsPicture.Member member : picture.members()) {
            Map<String, ObservedPart> byGroup = new HashMap<>();
            ownersReadBy(member).flatMap(read -> read.parts().stream()).forEach(part -> byGroup.put(part.name(), part));
            owners.put(member.node(), byGroup);
        }
    }

    private Stream<SignalReading> ownersReadBy(WindowsPicture.Member member) {
        return member.signals().stream()
                .filter(report -> report.signal() == Signal.OWNERS && !areOwnersIgnored())
                .map(SignalReport::reading);
    }

    boolean areOwnersIgnored() {
        return picture.ignored().has(Signal.OWNERS);
    }

    /** Returns a node as a target, closed unless Windows gives it roles. */
    public Host host(String node) {
        Host host = picture.member(node)
                .map(WindowsPicture.Member::host)
                .map(known -> known.named(node))
                .orElseGet(() -> Host.unread(node));
        WindowsNodeState state = picture.cluster().stateOf(node);
        return state == WindowsNodeState.UP ? host : host.closedBy(RoleObstacles.notUp(state));
    }

    /** Returns how a drain by Windows moves a role; empty if that is unread. */
    public Optional<MoveKind> kindInDrain(Role role) {
        return switch (picture.factsOf(role).move()) {
            case LIVE -> Optional.of(MoveKind.LIVE);
            case SAVE -> Optional.of(MoveKind.QUICK);
            case SHUT_DOWN, TURN_OFF -> Optional.of(MoveKind.RESTART);
            case UNKNOWN -> Optional.empty();
        };
    }

    /** Asks whether a drain could move a role. An unread kind is judged as the one that asks most. */
    public MoveQuestion inDrain(Role role) {
        Optional<MoveKind> kind = kindInDrain(role);
        return question(role, kind.orElse(MoveKind.LIVE), kind.isPresent() || areOwnersIgnored());
    }

    /** Asks whether Windows could move a role in this way. */
    public MoveQuestion of(Role role, MoveKind kind) {
        return question(role, kind, true);
    }

    private MoveQuestion question(Role role, MoveKind kind, boolean isKindKnown) {
        Optional<Predicate<String>> possible =
                areOwnersIgnored() ? Optional.of(_ -> true) : ownersOf(role).map(part -> part::has);
        RoleFacts facts = picture.factsOf(role);
        MoveQuestion.Cluster mover = new MoveQuestion.Cluster(
                possible,
                facts.disks(),
                isKindKnown,
                facts.trouble().isEmpty() ? troubleOn(role.owner()) : facts.trouble(),
                picture::volumeOn);
        return MoveQuestion.ofReadings(role.vm(), memory(role), kind, mover, source(role));
    }

    /** Returns the bytes that a role's guest takes; 0 if it is off, or if that is unknown. */
    public long memory(Role role) {
        return guest(role)
                .filter(guest -> guest.isInMemory() && guest.memory() > 0)
                .map(GuestReport::memory)
                .or(() -> ownersOf(role).filter(_ -> !role.state().isAtRest()).map(ObservedPart::usedBytes))
                .orElse(0L);
    }

    /** Returns how many possible owners a role has; 0 if that is unread. */
    int countOfOwners(Role role) {
        return ownersOf(role).map(part -> part.nodes().size()).orElse(0);
    }

    private Optional<GuestReport> guest(Role role) {
        return picture.member(role.owner()).flatMap(member -> member.guests().apply(role.vm()));
    }

    /** A role that has just arrived is known only from the reading of the node that it has left. */
    private Optional<ObservedPart> ownersOf(Role role) {
        return Optional.ofNullable(owners.getOrDefault(role.owner(), Map.of()).get(role.group()))
                .or(() -> owners.values().stream()
                        .flatMap(read -> Stream.ofNullable(read.get(role.group())))
                        .findFirst());
    }

    /** The same holds for its configuration. */
    private MoveQuestion.Source source(Role role) {
        Host owner = host(role.owner());
        MoveQuestion.Source own = MoveQuestion.Source.of(owner.id(), owner.abilities(), guest(role));
        if (own.facts().isPresent() || own.guest().isEmpty()) {
            return own;
        }
        String identifier = own.guest().get().identifier();
        return picture.members().stream()
                .map(member -> member.host().abilities())
                .filter(former -> !former.unread().contains(identifier)
                        && !former.copies().contains(role.vm()))
                .flatMap(former -> Stream.ofNullable(former.moveFacts().vms().get(identifier)))
                .findFirst()
                .map(facts -> new MoveQuestion.Source(own.id(), own.abilities(), own.guest(), Optional.of(facts)))
                .orElse(own);
    }

    private String troubleOn(String node) {
        return picture.member(node).stream()
                .flatMap(this::ownersReadBy)
                .map(SignalReading::trouble)
                .findFirst()
                .orElse("");
    }
}
