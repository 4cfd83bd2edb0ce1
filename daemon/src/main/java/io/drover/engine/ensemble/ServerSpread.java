package io.drover.engine.ensemble;

import io.drover.engine.ensemble.ServerHost.Standing;
import io.drover.model.settings.Racks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Spreads the ensemble over sites and racks.
 *
 * @param hosts by server ID
 */
record ServerSpread(Map<Integer, ServerHost> hosts, Racks racks) {

    /**
     * Fills the servers up from the candidates. While all of them are ready, it then exchanges one that stands with too
     * many others. Without racks, it just takes the first candidates.
     */
    void choose(Set<Integer> servers, List<Integer> candidates) {
        List<Integer> left = new ArrayList<>(candidates);
        while (servers.size() < ServerChoice.MOST && !left.isEmpty()) {
            Integer best = Collections.min(left, Comparator.comparingLong(id -> crowding(with(servers, id))));
            left.remove(/* element */ best);
            servers.add(best);
        }
        if (crowding(servers) == 0 || !servers.stream().allMatch(id -> host(id).standing() == Standing.READY)) {
            return;
        }
        Set<Integer> best = Set.copyOf(servers);
        for (int leaving : servers) {
            for (int coming : left) {
                Set<Integer> next = with(without(servers, leaving), coming);
                best = crowding(next) < crowding(best) ? next : best;
            }
        }
        servers.addAll(best);
        servers.retainAll(best);
        dropEven(servers);
    }

    /** Four servers survive no more failures than three, but a rack with two of them takes their majority. */
    private void dropEven(Set<Integer> servers) {
        if (servers.size() % 2 == 0 && servers.size() > 2) {
            servers.remove(Collections.min(
                    servers,
                    Comparator.comparingLong((Integer id) -> crowding(without(servers, id)))
                            .thenComparing(Comparator.reverseOrder())));
        }
    }

    private long crowding(Set<Integer> servers) {
        return racks.crowding(
                servers.stream().flatMap(id -> host(id).node().stream()).toList());
    }

    private ServerHost host(int id) {
        return hosts.getOrDefault(id, ServerHost.UNCERTAIN);
    }

    private static Set<Integer> with(Set<Integer> servers, int id) {
        Set<Integer> more = new TreeSet<>(servers);
        more.add(id);
        return more;
    }

    private static Set<Integer> without(Set<Integer> servers, int id) {
        Set<Integer> fewer = new TreeSet<>(servers);
        fewer.remove(id);
        return fewer;
    }
}
