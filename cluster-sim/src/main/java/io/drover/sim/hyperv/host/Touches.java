package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Records who has changed which VM, or has tried to: callers of WS-Management, and the Windows cluster. Thread-safe.
 */
public final class Touches {
    private static final Pattern GUID = Pattern.compile("[0-9A-F]{8}(?:-[0-9A-F]{4}){3}-[0-9A-F]{12}");

    /** Who touches a VM. */
    public enum Hand {
        /** A caller, while the VM is no role. */
        CALLER,
        /** A caller, while the VM is a role. It has two managers then. */
        CALLER_OF_ROLE,
        CLUSTER
    }

    /**
     * One kind of act on one VM.
     *
     * @param vm its name
     * @param act a method, or what the cluster did
     */
    public record Touch(String vm, Hand hand, String act) {}

    private final Site site;
    private final Map<Touch, Integer> counts = new LinkedHashMap<>();

    Touches(Site site) {
        this.site = site;
    }

    /** Returns how often each has happened, in the order of their first times. */
    public Map<Touch, Integer> all() {
        synchronized (site.lock()) {
            return new LinkedHashMap<>(counts);
        }
    }

    /** Notes a method for each VM whose GUID is in its target or inputs, unless it only reads. */
    void called(CimObject target, String method, Map<String, Object> inputs) {
        if (method.startsWith("Get") || method.startsWith("Check")) {
            return;
        }
        String text = (target.ref() + " " + inputs).toUpperCase(Locale.ROOT);
        for (String id :
                GUID.matcher(text).results().map(MatchResult::group).distinct().toList()) {
            Hand hand = site.cluster().roles().stream().anyMatch(role -> role.vmId.equals(id))
                    ? Hand.CALLER_OF_ROLE
                    : Hand.CALLER;
            site.hosts().stream()
                    .flatMap(host -> host.vm(id).stream())
                    .findFirst()
                    .ifPresent(vm -> note(vm, hand, method));
        }
    }

    void note(Vm vm, Hand hand, String act) {
        counts.merge(new Touch(vm.name(), hand, act), 1, Integer::sum);
    }
}
