package io.drover.sim.hyperv.host;

import java.util.List;
import java.util.Locale;

/**
 * What an administrator sets for a role of a Windows cluster.
 *
 * @param priority 3000 high, 2000 medium, 1000 low, and 0 for no automatic start
 * @param preferred host names, best first
 * @param possible host names; empty for all
 * @param antiAffinity roles that share one of these names keep apart
 */
public record RolePolicy(
        long priority, List<String> preferred, List<String> possible, List<String> antiAffinity, boolean failsBack) {
    /** That of a new role. */
    public static final RolePolicy USUAL = new RolePolicy(2000, List.of(), List.of(), List.of(), false);

    /** That of a new role for which failback has been allowed. */
    public static final RolePolicy FAILING_BACK = new RolePolicy(2000, List.of(), List.of(), List.of(), true);

    public RolePolicy {
        preferred =
                preferred.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
        possible = possible.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
        antiAffinity = List.copyOf(antiAffinity);
    }

    boolean allows(EmulatedHost host) {
        return possible.isEmpty() || possible.contains(host.hostName());
    }
}
