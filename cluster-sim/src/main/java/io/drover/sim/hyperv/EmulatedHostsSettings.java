package io.drover.sim.hyperv;

import io.drover.sim.hyperv.wire.CallQueue;
import io.drover.sim.samba.SambaSettings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings for emulated hosts.
 *
 * @param hosts at least 1; named HV1, HV2 and so on
 * @param vms the total, spread over the hosts; named vm01, vm02 and so on, and all running
 * @param directory for storage and certificates
 * @param basePort the first host's port, followed by the others; 0 for any
 * @param isHttp whether TLS is off
 * @param basicPassword the password of {@link EmulatedHosts#USER}; empty disables Basic
 * @param keytab the hosts' keytab; empty disables Kerberos
 * @param language the language of host messages, such as {@code ja-JP}
 * @param hasNewerProperties whether classes have the properties added after Windows Server 2019
 * @param isManual whether time stands still until a test advances it
 * @param speed emulated seconds per real second, unless time is manual
 * @param tickEvery how often guests write to their disks
 * @param samba serves {@link EmulatedHosts#SHARE} with a real Samba; empty for a plain folder
 * @param queue how fast each host serves calls at first, in emulated time; no call waits while time is manual
 * @param hasOwnAddresses whether each host listens on a loopback address of its own, and all on the same port
 */
@RecordBuilder
public record EmulatedHostsSettings(
        int hosts,
        int vms,
        Path directory,
        int basePort,
        boolean isHttp,
        Optional<String> basicPassword,
        Optional<Path> keytab,
        String language,
        boolean hasNewerProperties,
        boolean isManual,
        double speed,
        Duration tickEvery,
        Optional<SambaSettings> samba,
        CallQueue queue,
        boolean hasOwnAddresses) {
    private static final List<String> LANGUAGES = List.of("en-US", "ja-JP");

    public EmulatedHostsSettings {
        if (hosts < 1 || hosts > 64) {
            throw new IllegalArgumentException("hosts: " + hosts + " (expected: 1 to 64)");
        }
        if (vms < 0 || vms > 10_000) {
            throw new IllegalArgumentException("vms: " + vms + " (expected: 0 to 10000)");
        }
        if (basePort < 0 || basePort + hosts > 65_536) {
            throw new IllegalArgumentException(
                    "port: " + basePort + " (expected: 0, or one from which all hosts have one)");
        }
        if (!LANGUAGES.contains(language)) {
            throw new IllegalArgumentException("locale: '" + language + "' (expected: one of " + LANGUAGES + ")");
        }
        if (!(speed > 0)) {
            throw new IllegalArgumentException("speed: " + speed + " (expected: > 0)");
        }
    }

    /** Two hosts and four VMs over plain HTTP with Basic, on any ports, in real time. */
    public static EmulatedHostsSettings usual(Path directory) {
        return new EmulatedHostsSettings(
                2,
                4,
                directory,
                0,
                true,
                Optional.of(EmulatedHosts.USER),
                Optional.empty(),
                "en-US",
                false,
                false,
                1,
                Duration.ofMillis(100),
                Optional.empty(),
                CallQueue.USUAL,
                false);
    }

    /** Returns a copy with this many hosts and VMs. */
    public EmulatedHostsSettings of(int newHosts, int newVms) {
        return copy().hosts(newHosts).vms(newVms).build();
    }

    /** Returns a copy that uses HTTPS and client certificates instead of HTTP and Basic. */
    public EmulatedHostsSettings secure() {
        return copy().isHttp(false).basicPassword(Optional.empty()).build();
    }

    /** Returns a copy whose clock the test advances. */
    public EmulatedHostsSettings manual() {
        return copy().isManual(true).build();
    }

    /** Returns a copy whose share is on a real Samba server. */
    public EmulatedHostsSettings onSamba(SambaSettings server) {
        return copy().samba(Optional.of(server)).build();
    }

    /** Returns a copy with a faster clock. */
    public EmulatedHostsSettings faster(double newSpeed) {
        return copy().speed(newSpeed).build();
    }

    /** Returns a copy whose hosts serve so many calls at once, and need so long for each. */
    public EmulatedHostsSettings serving(int callsAtOnce, Duration callTime) {
        return copy().queue(new CallQueue(callsAtOnce, callTime)).build();
    }

    /** Returns a copy with another language and, optionally, the newer properties. */
    public EmulatedHostsSettings speaking(String newLanguage, boolean withNewerProperties) {
        return copy().language(newLanguage)
                .hasNewerProperties(withNewerProperties)
                .build();
    }

    /** Returns hosts that can be found by their names, as real ones can. See {@link EmulatedHosts#writeNames}. */
    public EmulatedHostsSettings named() {
        return copy().hasOwnAddresses(true).build();
    }

    private EmulatedHostsSettingsBuilder copy() {
        return EmulatedHostsSettingsBuilder.builder(this);
    }
}
