package io.drover.engine.windows;

import io.drover.model.Finding;
import io.drover.model.text.Printable;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.Ruling;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a node of a Windows failover cluster can be emptied, whether it may go down now, and whether its roles
 * would fail over. The status, the previews and the operations all ask here; {@link ConcernKind} has the rules. Not
 * thread-safe.
 */
public final class Clearance {

    private final WindowsPicture picture;
    private final String node;
    private final List<Finding<ConcernKind>> concerns;

    /** The roles are placed on first use, because most callers ask only about the whole cluster. */
    private @Nullable List<RoleFit> inDrain;

    private @Nullable List<RoleFit> inFailover;

    Clearance(WindowsPicture picture, String node) {
        this.picture = picture;
        this.node = node;
        this.concerns = new ClusterConcerns(picture)
                .all().stream()
                        .filter(concern -> !concern.peer().orElse("").equalsIgnoreCase(node))
                        .toList();
    }

    /** Judges the node that has this computer name. */
    public static Clearance of(WindowsPicture picture, String node) {
        return picture.clearance(node);
    }

    /** Returns those of the whole cluster that apply to the node. */
    public List<Finding<ConcernKind>> concerns() {
        return concerns;
    }

    /** Returns how each of the node's roles fares in a drain. A role that is off may stay. */
    public List<RoleFit> roles() {
        if (inDrain == null) {
            List<WindowsCluster.Role> own = ownRoles();
            List<RoleFit> running = new RolePlacement(picture, node, picture.questions()::inDrain)
                    .place(own.stream().filter(role -> !role.state().isAtRest()).toList());
            inDrain = Stream.concat(
                            running.stream(),
                            own.stream()
                                    .filter(role -> role.state().isAtRest())
                                    .map(role -> new RoleFit(role, 0, Optional.empty(), Optional.empty(), Map.of())))
                    .toList();
        }
        return inDrain;
    }

    /** Returns the running roles that Windows would save or stop in a drain, instead of migrating them live. */
    public List<WindowsCluster.Role> stoppedByDrain() {
        return ownRoles().stream()
                .filter(role -> !role.state().isAtRest())
                .filter(role -> picture.questions()
                        .kindInDrain(role)
                        .filter(kind -> kind != MoveKind.LIVE)
                        .isPresent())
                .toList();
    }

    /** Returns how each of the node's roles fares if the node fails. */
    public List<RoleFit> failovers() {
        if (inFailover == null) {
            inFailover = new RolePlacement(
                            picture, node, role -> picture.questions().of(role, MoveKind.RESTART))
                    .place(ownRoles());
        }
        return inFailover;
    }

    private List<WindowsCluster.Role> ownRoles() {
        return picture.cluster().roles().stream()
                .filter(role -> role.owner().equalsIgnoreCase(node))
                .toList();
    }

    /** Returns whether a drain is safe, and would move all roles. */
    public Ruling canBeEmptied() {
        return Ruling.of(Stream.concat(concerns.stream(), ofRoles(roles(), "stay")), ConcernKind::onDrain);
    }

    /** Returns whether the cluster keeps its quorum and its data if the node shuts down now, once it is empty. */
    public Ruling mayGoDown() {
        return Ruling.of(concerns.stream(), ConcernKind::onReboot);
    }

    /** Returns whether Windows could start one of the {@link #failovers} elsewhere if the node failed now. */
    public Ruling failsOver(RoleFit role) {
        return Ruling.of(Stream.concat(role.concern().stream(), concerns.stream()), ConcernKind::onFailover);
    }

    /** Returns whether Windows could start all of the node's running roles elsewhere if the node failed now. */
    public Ruling allFailOver() {
        return Ruling.of(Stream.concat(concerns.stream(), ofRoles(failovers(), "stay down")), ConcernKind::onFailover);
    }

    private static Stream<Finding<ConcernKind>> ofRoles(List<RoleFit> roles, String fate) {
        return roles.stream()
                .filter(fit -> !fit.role().state().isAtRest())
                .flatMap(fit -> fit.concern().stream().map(concern -> {
                    String verb = concern.kind() == ConcernKind.ROLE_UNKNOWN ? " may " : " would ";
                    String why = "role " + fit.role().name()
                            + (fit.is(ConcernKind.ROLE_BUSY) ? " cannot leave yet" : verb + fate) + ": "
                            + concern.text();
                    return concern.withText(Printable.line(why));
                }));
    }

    /** Returns the concerns of the whole cluster that have one of these effects on a drain. */
    public List<Finding<ConcernKind>> onDrain(Finding.Effect... effects) {
        return concerns.stream()
                .filter(concern -> List.of(effects).contains(concern.kind().onDrain()))
                .toList();
    }
}
