package io.drover.sim.fuzz;

import static io.drover.sim.fuzz.Chance.SECOND;
import static io.drover.sim.fuzz.Chance.at;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.sim.kernel.Dice;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.SimShares.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates the loss of a share or of one disk, which hosts notice and get over at different times. */
record ShareOutages(Chance chance) {
    private static final Way[] WAYS = {Way.LOST, Way.LOST, Way.HUNG, Way.ERROR, Way.CLOSED, Way.DENIED};

    List<Scenario.Moment> of(NodeId first, long at) {
        Dice dice = chance.dice();
        VmSpec user = chance.spec();
        String share = SimShares.nameOf(user).orElseThrow();
        Optional<VmId> only = dice.chance(0.25) ? Optional.of(user.id()) : Optional.empty();
        double spread = dice.chance(0.4) ? 1 : dice.share() / 2;
        long end = at + (dice.chance(0.3) ? chance.length() : dice.between(30 * SECOND, 120 * SECOND));
        List<Scenario.Moment> all = new ArrayList<>();
        for (NodeId node : chance.nodes()) {
            if (node.equals(first) || dice.chance(spread)) {
                all.add(at(
                        at + dice.between(0, 3 * SECOND),
                        new Act.Share(node, share, only, WAYS[dice.below(WAYS.length)])));
                long reconnect = dice.between(3 * SECOND, (spread == 1 && node.equals(first) ? 90 : 9) * SECOND);
                all.add(at(end + reconnect, new Act.Share(node, share, only, Way.REACHED)));
            }
        }
        return all;
    }
}
