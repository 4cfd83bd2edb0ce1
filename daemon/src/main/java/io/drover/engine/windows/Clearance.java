package io.drover.engine.windows;

import io.drover.model.Grade;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.Ruling;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whether a node of a Windows failover cluster can be emptied, whether it may go down now, and whether its roles
 * would fail over. The status, the previews and the operations all ask here; {@link ConcernKind} has the rules. Pure.
 *
 * @param concerns those of the whole cluster that apply to the node
 * @param roles the node's own
 */
public record Clearance(List<Concern> concerns, List<RoleFit> roles) {

    public Clearance {
        concerns = List.copyOf(concerns);
        roles = List.copyOf(roles);
    }

    /** Judges the node that has this computer name. */
    public static Clearance of(WindowsPicture picture, String node) {
        List<Concern> concerns = new ClusterConcerns(picture)
                .all().stream()
                        .filter(concern -> !concern.exempt().equalsIgnoreCase(node))
                        .toList();
        return new Clearance(concerns, RoleFit.of(picture, node));
    }

    /** Returns whether a drain is safe, and would move all roles. */
    public Ruling canBeEmptied() {
        return ruling(Stream.concat(concerns.stream(), ofRoles("stay")), ConcernKind::onDrain);
    }

    /** Returns whether the cluster keeps its quorum and its data if the node shuts down now, once it is empty. */
    public Ruling mayGoDown() {
        return ruling(concerns.stream(), ConcernKind::onReboot);
    }

    /** Returns whether Windows could start one of the node's roles elsewhere if the node failed now. */
    public Ruling failsOver(RoleFit role) {
        return ruling(Stream.concat(role.concern().stream(), concerns.stream()), ConcernKind::onFailover);
    }

    /** Returns whether Windows could start all of the node's roles elsewhere if the node failed now. */
    public Ruling allFailOver() {
        return ruling(Stream.concat(concerns.stream(), ofRoles("stay down")), ConcernKind::onFailover);
    }

    private Stream<Concern> ofRoles(String fate) {
        return roles.stream()
                .flatMap(fit -> fit.concern().stream().map(concern -> {
                    String verb = concern.kind() == ConcernKind.ROLE_UNKNOWN ? " may " : " would ";
                    String why = "role " + fit.role().name() + verb + fate + ": " + concern.why();
                    return new Concern(concern.kind(), concern.part(), why, concern.isLasting());
                }));
    }

    /** Returns the concerns of the whole cluster that have one of these effects on a drain. */
    public List<Concern> onDrain(ConcernKind.Effect... effects) {
        return concerns.stream()
                .filter(concern -> List.of(effects).contains(concern.kind().onDrain()))
                .toList();
    }

    private static Ruling ruling(Stream<Concern> concerns, Function<ConcernKind, ConcernKind.Effect> effect) {
        TreeMap<Grade, List<Concern>> byGrade = concerns.collect(Collectors.groupingBy(
                concern -> grade(effect.apply(concern.kind())), TreeMap::new, Collectors.toList()));
        byGrade.put(Grade.YES, List.of());
        return new Ruling(byGrade.lastKey(), byGrade.lastEntry().getValue());
    }

    private static Grade grade(ConcernKind.Effect effect) {
        return switch (effect) {
            case NONE, WARNS -> Grade.YES;
            case UNCHECKED -> Grade.NOT_CHECKED;
            case DEFEATS, BLOCKS -> Grade.NO;
        };
    }
}
