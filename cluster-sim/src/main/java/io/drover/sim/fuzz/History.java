package io.drover.sim.fuzz;

import io.drover.sim.scenario.Scenario;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.world.FaultRates;
import java.util.List;

/**
 * What happens to a cluster, from its start until everything is repaired.
 *
 * @param faultRates the fault rates until the repair
 * @param guestFaults the faults of specific VMs until the repair
 * @param moments the timed events
 * @param repairedAt when everything works again, in virtual nanoseconds
 */
record History(
        ClusterPlan plan,
        FaultRates faultRates,
        List<Scenario.GuestFault> guestFaults,
        List<Scenario.Moment> moments,
        long repairedAt) {
    History {
        guestFaults = List.copyOf(guestFaults);
        moments = List.copyOf(moments);
    }

    History with(List<Scenario.Moment> fewer) {
        return new History(plan, faultRates, guestFaults, fewer, repairedAt);
    }

    History with(FaultRates other) {
        return new History(plan, other, guestFaults, moments, repairedAt);
    }

    History withGuestFaults(List<Scenario.GuestFault> fewer) {
        return new History(plan, faultRates, fewer, moments, repairedAt);
    }

    History with(ClusterPlan other) {
        return new History(other, faultRates, guestFaults, moments, repairedAt);
    }

    History repairedAt(long earlier) {
        return new History(plan, faultRates, guestFaults, moments, earlier);
    }
}
