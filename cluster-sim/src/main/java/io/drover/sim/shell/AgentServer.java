package io.drover.sim.shell;

import io.drover.coordination.Coordination;
import io.drover.coordination.RecordKey;
import io.drover.engine.ensemble.ServerChoice;
import io.drover.engine.ensemble.ServerDuty;
import io.drover.engine.ensemble.ServerHost;
import io.drover.model.settings.Racks;
import io.drover.node.port.Loop;
import io.drover.sim.world.Machine;
import io.drover.sim.world.StoreClient;
import io.drover.sim.world.StoreMembers;
import io.drover.sim.world.VirtualLoop;
import io.drover.sim.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** An agent's part in the ensemble: the production decisions, carried out on the simulated ZooKeeper. */
final class AgentServer {
    /** Probes block, so a change may arrive this long after it was decided. */
    private static final long SLOWEST_CHANGE = 4_000_000_000L;

    private final ServerChoice choice = new ServerChoice();
    private final World world;
    private final Machine machine;
    private final StoreClient client;
    private final Duration replaceAfter;
    private final Loop loop;
    private final ServerDuty duty;
    private final int self;
    private boolean isChanging;
    private Instant roundAt = Instant.MIN;

    AgentServer(World world, Machine machine, StoreClient client, Duration replaceAfter) {
        this.world = world;
        this.machine = machine;
        this.client = client;
        this.replaceAfter = replaceAfter;
        this.loop = new VirtualLoop(machine.agent());
        this.self = machine.number();
        StoreMembers members = members();
        this.duty = new ServerDuty(members.isListed(self), loop.instant());
        members.setOnDuty(self, duty.runs());
        var _ = loop.every(ServerDuty.EVERY, this::round);
    }

    private StoreMembers members() {
        return world.eras().of(machine).members();
    }

    private void round() {
        StoreMembers members = members();
        isChanging = false;
        roundAt = loop.instant();
        if (client.connection() == Coordination.Connection.CONNECTED) {
            members.tell(Set.of(self));
            duty.answered(members.isListed(self) || members.called().contains(self), loop.instant());
            if (members.isListed(self)) {
                keep();
            } else {
                isChanging = duty.runs();
            }
        } else {
            duty.unanswered(members.hasEverRun(self), loop.instant());
        }
        members.setOnDuty(self, duty.runs());
    }

    private void keep() {
        StoreMembers members = members();
        SortedMap<Integer, ServerHost> hosts = new TreeMap<>();
        for (Machine host : world.machines()) {
            hosts.put(
                    host.number(),
                    world.eras()
                            .of(machine)
                            .truth(RecordKey.of(host.id()))
                            .map(record -> ServerHost.of(record, replaceAfter))
                            .orElse(ServerHost.RETIRED));
        }
        long basis = members.version();
        choice.step(
                        self,
                        members.servers(),
                        members.called(),
                        hosts,
                        world.eras()
                                .of(machine)
                                .truth(RecordKey.CONFIG)
                                .map(settings -> settings.placement().racks())
                                .orElse(Racks.NONE),
                        id -> members.answers(id, machine),
                        loop.instant())
                .ifPresent(step -> {
                    members.call(step.called());
                    isChanging = step.members().isPresent();
                    step.members()
                            .ifPresent(next -> world.kernel()
                                    .after(
                                            machine.dice().between(0, SLOWEST_CHANGE),
                                            () -> members.change(basis, next)));
                });
    }

    /** Rounds are rarer than the other periodic tasks, so they could all fall into skipped time. */
    boolean isAtRest() {
        return !isChanging && !loop.instant().isAfter(roundAt.plus(ServerDuty.EVERY));
    }
}
