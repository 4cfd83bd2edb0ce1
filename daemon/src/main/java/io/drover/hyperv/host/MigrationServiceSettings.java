package io.drover.hyperv.host;

import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings;
import io.drover.config.MigrationSettings.Authentication;
import io.drover.config.MigrationSettings.Performance;
import io.drover.config.SubnetText;
import io.drover.config.WantedSettings;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.wsman.CimClass;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes a host's migration settings. Hosts are known to acknowledge writes without applying them, so callers
 * read the settings back.
 */
public final class MigrationServiceSettings {
    private static final CimClass SETTINGS = HostCalls.type("Msvm_VirtualSystemMigrationServiceSettingData");
    private static final CimClass NETWORK = HostCalls.type("Msvm_VirtualSystemMigrationNetworkSettingData");
    private static final CimClass COMPONENT = HostCalls.type("Msvm_VirtualSystemMigrationServiceSettingDataComponent");

    /** The tag for networks configured by administrators rather than clusters. */
    private static final String BY_USERS = "Microsoft:UserManaged";

    private static final String WHAT = "the settings of live migration";
    private static final Duration CHANGE = Duration.ofMinutes(1);

    private static final CimQuery COMPUTER = CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_ComputerSystem"));

    private final HostCalls calls;

    public MigrationServiceSettings(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns the current settings.
     *
     * @throws HypervisorException if they cannot be read
     */
    public MigrationSettings read() {
        CimInstance settings = instance();
        return settings(settings, networks(settings));
    }

    private MigrationSettings settings(CimInstance settings, List<CimInstance> networks) {
        boolean isInWorkgroup = calls.list("the domain of the host", COMPUTER).stream()
                .anyMatch(each -> !each.bool("PartOfDomain").orElse(true));
        return new MigrationSettings(
                settings.bool("EnableVirtualSystemMigration").orElse(false),
                settings.uint32("AuthenticationType").orElse(0) == 1 ? Authentication.KERBEROS : Authentication.CREDSSP,
                isInWorkgroup,
                performance(settings),
                (int) settings.uint32("MaximumActiveVirtualSystemMigration").orElse(0),
                (int) settings.uint32("MaximumActiveStorageMigration").orElse(0),
                networks.stream().map(MigrationServiceSettings::network).toList());
    }

    private CimInstance instance() {
        return calls.list(WHAT, CimQuery.all(SETTINGS)).stream()
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception(
                        "cannot read " + WHAT, HypervProblem.NOT_HYPERV, "there is no " + SETTINGS.name()));
    }

    /** Returns how the host is set to transfer memory. */
    public Performance performance() {
        return performance(instance());
    }

    /** SMB overrides the compression setting. */
    private static Performance performance(CimInstance settings) {
        if (settings.bool("EnableSmbTransport").orElse(false)) {
            return Performance.SMB;
        }
        return settings.bool("EnableCompression").orElse(true) ? Performance.COMPRESSION : Performance.TCPIP;
    }

    private List<CimInstance> networks(CimInstance settings) {
        CimReference from = settings.reference(List.of("InstanceID"));
        return calls.list("the migration networks", CimQuery.associators(from, COMPONENT, NETWORK));
    }

    private static MigrationNetwork network(CimInstance network) {
        String subnet = network.text("SubnetNumber").orElse("") + "/"
                + network.uint16("PrefixLength").orElse(0);
        return new MigrationNetwork(canonical(subnet), network.uint32("Metric").orElse(0));
    }

    /** A value that is not a subnet, such as "any network", is shown unchanged. */
    private static String canonical(String subnet) {
        try {
            return SubnetText.parse(subnet);
        } catch (IllegalArgumentException e) {
            return subnet;
        }
    }

    /**
     * Applies the desired settings, skipping those that already match.
     *
     * @throws HypervisorException if the host refuses; some settings may have been applied
     */
    public void write(WantedSettings wanted) {
        CimInstance now = instance();
        List<CimInstance> networks = networks(now);
        MigrationSettings is = settings(now, networks);
        boolean isOther =
                wanted.differences(is).stream().anyMatch(each -> !each.setting().startsWith("network "));
        if (isOther) {
            calls.run(
                    "cannot change " + WHAT,
                    CimInvocation.of(HostCalls.migrations(), "ModifyServiceSettings")
                            .instance("ServiceSettingData", text(now.requiredText("InstanceID"), wanted, is))
                            .build(),
                    CHANGE);
        }
        wanted.networks().ifPresent(each -> writeNetworks(networks, each));
    }

    /**
     * Changes the migration limit and keeps all other settings, even undesirable ones.
     *
     * @throws HypervisorException if the host refuses
     */
    public void writeLimit(long migrations) {
        CimInstance now = instance();
        calls.run(
                "cannot change " + WHAT,
                CimInvocation.of(HostCalls.migrations(), "ModifyServiceSettings")
                        .instance(
                                "ServiceSettingData",
                                InstanceText.of(SETTINGS.name())
                                        .uint32(
                                                "AuthenticationType",
                                                now.uint32("AuthenticationType").orElse(0))
                                        .bool(
                                                "EnableCompression",
                                                now.bool("EnableCompression").orElse(true))
                                        .bool(
                                                "EnableSmbTransport",
                                                now.bool("EnableSmbTransport").orElse(false))
                                        .bool(
                                                "EnableVirtualSystemMigration",
                                                now.bool("EnableVirtualSystemMigration")
                                                        .orElse(false))
                                        .string("InstanceID", now.requiredText("InstanceID"))
                                        .uint32(
                                                "MaximumActiveStorageMigration",
                                                now.uint32("MaximumActiveStorageMigration")
                                                        .orElse(0))
                                        .uint32("MaximumActiveVirtualSystemMigration", migrations)
                                        .build())
                        .build(),
                CHANGE);
    }

    private static InstanceText text(String instanceId, WantedSettings wanted, MigrationSettings is) {
        Authentication authentication = is.isInWorkgroup() ? is.authentication() : wanted.authentication();
        return InstanceText.of(SETTINGS.name())
                .uint32("AuthenticationType", authentication == Authentication.KERBEROS ? 1 : 0)
                .bool("EnableCompression", wanted.performance() == Performance.COMPRESSION)
                .bool("EnableSmbTransport", wanted.performance() == Performance.SMB)
                .bool("EnableVirtualSystemMigration", true)
                .string("InstanceID", instanceId)
                .uint32("MaximumActiveStorageMigration", wanted.storageMigrations())
                .uint32("MaximumActiveVirtualSystemMigration", wanted.migrations())
                .build();
    }

    /** Adds new networks before removing old ones, so that the host stays reachable. */
    private void writeNetworks(List<CimInstance> now, List<MigrationNetwork> wanted) {
        List<InstanceText> added = new ArrayList<>();
        List<InstanceText> changed = new ArrayList<>();
        for (MigrationNetwork each : wanted) {
            Optional<CimInstance> known = now.stream()
                    .filter(other -> network(other).subnet().equals(each.subnet()))
                    .findFirst();
            if (known.isEmpty()) {
                added.add(text(each).strings("Tags", List.of(BY_USERS)).build());
            } else if (!network(known.get()).equals(each)) {
                changed.add(text(each)
                        .string("InstanceID", known.get().requiredText("InstanceID"))
                        .build());
            }
        }
        List<CimReference> removed = now.stream()
                .filter(each -> wanted.stream()
                        .noneMatch(other -> other.subnet().equals(network(each).subnet())))
                .map(each -> each.reference(List.of("InstanceID")))
                .toList();
        change("AddNetworkSettings", added);
        change("ModifyNetworkSettings", changed);
        if (!removed.isEmpty()) {
            calls.run(
                    "cannot remove migration networks",
                    CimInvocation.of(HostCalls.migrations(), "RemoveNetworkSettings")
                            .references("NetworkSettings", removed)
                            .build(),
                    CHANGE);
        }
    }

    private void change(String method, List<InstanceText> networks) {
        if (!networks.isEmpty()) {
            calls.run(
                    "cannot change the migration networks",
                    CimInvocation.of(HostCalls.migrations(), method)
                            .instances("NetworkSettings", networks)
                            .build(),
                    CHANGE);
        }
    }

    private static InstanceText.Builder text(MigrationNetwork network) {
        int slash = network.subnet().lastIndexOf('/');
        return InstanceText.of(NETWORK.name())
                .uint32("Metric", network.priority())
                .uint8("PrefixLength", Integer.parseInt(network.subnet().substring(slash + 1)))
                .string("SubnetNumber", network.subnet().substring(0, slash));
    }
}
