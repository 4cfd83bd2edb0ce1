package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import java.util.Collections;
import java.util.Optional;

/** Answers the conditions of {@link MoveRule} about the migration itself. Pure. */
final class MigrationAnswers {

    private static final String SETTINGS = "the live migration settings";

    private MigrationAnswers() {}

    static MoveAnswer enabled(MoveQuestion move, Host host) {
        if (!move.isOnHyperv()) {
            return MoveAnswer.YES;
        }
        MoveAnswer ofSource = move.source()
                .map(source -> enabledOn(source.id(), source.abilities()))
                .orElseGet(() -> move.unread(SETTINGS));
        return ofSource.and(enabledOn(host.id(), host.abilities()));
    }

    private static MoveAnswer enabledOn(NodeId id, HostAbilities host) {
        return host.moveFacts()
                .migration()
                .map(settings -> settings.isOn() ? MoveAnswer.YES : MoveAnswer.no(MoveObstacles.migrationOff(id)))
                .orElseGet(() -> MoveAnswer.notChecked(MoveObstacles.unread(id, SETTINGS)));
    }

    /** A Windows cluster migrates its roles with its own identity, and over its own networks. */
    static MoveAnswer path(MoveQuestion move, Host host) {
        if (!move.isOnHyperv() || move.mover() instanceof MoveQuestion.Cluster) {
            return MoveAnswer.YES;
        }
        Optional<MoveFacts.Migration> from = move.factsOfSource().migration();
        Optional<MoveFacts.Migration> to = host.abilities().moveFacts().migration();
        if (from.isEmpty() || to.isEmpty()) {
            return from.isEmpty() ? move.unread(SETTINGS) : MoveAnswer.unread(host, SETTINGS);
        }
        return path(move.source().orElseThrow().id(), from.get(), host, to.get());
    }

    private static MoveAnswer path(NodeId source, MoveFacts.Migration from, Host host, MoveFacts.Migration to) {
        if (from.login() != to.login()) {
            return MoveAnswer.no(host, MoveObstacles.otherLogin(source));
        } else if (from.login() == MoveFacts.Login.CREDSSP) {
            return MoveAnswer.no(MoveObstacles.credSsp(source));
        } else if (to.isOn() && !to.listens()) {
            return MoveAnswer.no(host, MoveObstacles.noListener());
        }
        boolean areApart = !from.subnets().isEmpty()
                && !to.subnets().isEmpty()
                && Collections.disjoint(from.subnets(), to.subnets());
        // A router may join the networks, which only a migration shows.
        return areApart ? MoveAnswer.rather(host, MoveObstacles.noCommonNetwork(source)) : MoveAnswer.YES;
    }

    static MoveAnswer job(MoveQuestion move) {
        return move.source()
                .flatMap(MoveQuestion.Source::guest)
                .map(guest -> guest.awaited().kind() == GuestWait.Kind.HOST
                                || guest.awaited().kind() == GuestWait.Kind.START_DELAY
                        ? MoveAnswer.no(MoveObstacles.busy(guest.waitsFor()))
                        : MoveAnswer.YES)
                .orElseGet(() -> move.unread("its state"));
    }

    static MoveAnswer kind(MoveQuestion move) {
        return move.mover() instanceof MoveQuestion.Cluster role && !role.isKindKnown()
                ? MoveAnswer.notChecked(RoleObstacles.unread("the settings for its moves", role.trouble()))
                : MoveAnswer.YES;
    }
}
