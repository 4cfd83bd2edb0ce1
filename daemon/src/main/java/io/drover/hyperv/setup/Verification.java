package io.drover.hyperv.setup;

import io.drover.config.MigrationSettings.Authentication;
import io.drover.model.Finding;
import io.drover.model.Finding.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks whether VMs can move between hosts, for each host and each ordered pair. The checks cover what Microsoft's
 * setup guide leaves to the administrator, and the causes of the errors it lists.
 *
 * <p>A finding's kind is the name of its check, and its subject is the host. For a pair, its peer is the receiving
 * host.
 */
public final class Verification {
    /** The largest clock skew Kerberos accepts (the Active Directory default). */
    static final Duration CLOCK_MAX = Duration.ofMinutes(5);

    /** A skew that synchronised hosts never reach. */
    static final Duration CLOCK_NOTICED = Duration.ofSeconds(5);

    private static final String SERVER_2025 = "10.0.26100";

    private final List<Finding<String>> findings = new ArrayList<>();

    private Verification() {}

    /**
     * Returns the findings for each host and then for each pair, in host order.
     *
     * @param hosts the hosts that answered
     * @param trials the trial moves between them
     */
    public static List<Finding<String>> of(List<HostView> hosts, List<Movability> trials) {
        Verification verification = new Verification();
        hosts.forEach(verification::host);
        for (HostView source : hosts) {
            for (HostView target : hosts) {
                if (!source.fullName().equals(target.fullName())) {
                    verification.findings.addAll(PairVerification.of(source, target.asTarget(), trials));
                }
            }
        }
        return List.copyOf(verification.findings);
    }

    /** Returns the findings for one host, and then for its moves to each target. */
    public static List<Finding<String>> of(HostView source, List<MoveTarget> targets, List<Movability> trials) {
        Verification verification = new Verification();
        verification.host(source);
        targets.forEach(target -> verification.findings.addAll(PairVerification.of(source, target, trials)));
        return List.copyOf(verification.findings);
    }

    private void add(String check, HostView host, Effect effect, String text, String remedy) {
        findings.add(Finding.of(check, effect, text, remedy).about(host.fullName()));
    }

    private void ok(String check, HostView host, String text) {
        add(check, host, Effect.NONE, text, "");
    }

    private void host(HostView host) {
        enabled(host);
        if (host.domain().isEmpty()) {
            workgroup(host);
        } else {
            ok("domain", host, "it is in domain '" + host.domain() + "'");
            authentication(host);
        }
        networks(host);
        settings(host);
        clock(host);
        folders(host);
        startActions(host);
    }

    private void enabled(HostView host) {
        if (host.settings().isEnabled()) {
            ok("enabled", host, "live migrations are enabled");
        } else {
            add("enabled", host, Effect.DEFEATS, "live migrations are disabled", "drover host setup");
        }
    }

    /** Without Kerberos, hosts authenticate only with the certificates of a Windows workgroup cluster. */
    private void workgroup(HostView host) {
        if (PairVerification.isOlder(host.version(), SERVER_2025)) {
            add(
                    "domain",
                    host,
                    Effect.DEFEATS,
                    "it is in no domain, and before Windows Server 2025 VMs cannot be live migrated in a"
                            + " workgroup",
                    "join the host to the domain of the others, or upgrade it");
        } else if (!host.hasClusterService()) {
            add(
                    "domain",
                    host,
                    Effect.DEFEATS,
                    "it is in no domain and in no workgroup cluster, whose certificates would authenticate migrations",
                    "give all hosts the same local account, then: New-Cluster -AdministrativeAccessPoint DNS; add no"
                            + " VMs to it");
        } else {
            ok("domain", host, "it is in a workgroup cluster; the agent's account must be the same on all hosts");
        }
    }

    private void authentication(HostView host) {
        boolean isCredSsp = host.settings().authentication() == Authentication.CREDSSP;
        if (!isCredSsp) {
            ok("authentication", host, "hosts authenticate with Kerberos");
        } else if (host.hasCredentialGuard().orElse(false)) {
            add(
                    "authentication",
                    host,
                    Effect.DEFEATS,
                    "CredSSP, and Credential Guard keeps credentials from being passed on",
                    "drover host setup --authentication kerberos, and constrained delegation");
        } else {
            add(
                    "authentication",
                    host,
                    Effect.DEFEATS,
                    "CredSSP: only somebody who is signed in at this host can move VMs, and an agent is not",
                    "drover host setup --authentication kerberos, and constrained delegation");
        }
    }

    private void networks(HostView host) {
        if (host.listeners().isEmpty()) {
            add(
                    "networks",
                    host,
                    Effect.DEFEATS,
                    "no address of the host is in a migration network",
                    "drover host setup --network SUBNET");
            return;
        }
        String listening = "migrations arrive at " + String.join(", ", host.listeners());
        if (host.reachable().isEmpty()) {
            add(
                    "networks",
                    host,
                    Effect.UNCHECKED,
                    listening + "; port 6600 is not reached from here, which is fine if that network is isolated",
                    "open TCP 6600 between the hosts");
        } else {
            ok("networks", host, listening);
        }
    }

    private void settings(HostView host) {
        if (host.differences().isEmpty()) {
            ok("settings", host, "as configured");
        }
        host.differences().forEach(each -> add("settings", host, Effect.WARNS, each.text(), "drover host setup"));
    }

    private void clock(HostView host) {
        Duration off = host.clockAhead().abs();
        String text = "its clock differs by " + seconds(off) + " s from that of this machine";
        String remedy = "w32tm /resync; all hosts take the time from their domain";
        if (off.compareTo(CLOCK_MAX) > 0) {
            add("clock", host, Effect.DEFEATS, text + ", and Kerberos allows 300 s", remedy);
        } else if (off.compareTo(CLOCK_NOTICED) > 0) {
            add("clock", host, Effect.WARNS, text, remedy);
        } else {
            ok("clock", host, text);
        }
    }

    /** Formats seconds with one decimal, regardless of locale. */
    private static String seconds(Duration length) {
        long tenths = length.toMillis() / 100;
        return tenths / 10 + "." + tenths % 10;
    }

    private void folders(HostView host) {
        for (String each : host.folders()) {
            add(
                    "storage",
                    host,
                    Effect.DEFEATS,
                    each,
                    "give the agents' account and the host's computer account full control of the share and of the"
                            + " folder");
        }
    }

    private void startActions(HostView host) {
        for (String each : host.startingVms()) {
            add(
                    "start action",
                    host,
                    Effect.WARNS,
                    "it would start the clustered VM '" + each + "' by itself",
                    "drover host setup, or Set-VM -AutomaticStartAction Nothing");
        }
    }
}
