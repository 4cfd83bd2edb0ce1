package io.drover.config;

import java.util.Comparator;
import java.util.List;

/**
 * A host's live migration settings (Msvm_VirtualSystemMigrationServiceSettingData and its networks).
 *
 * @param isEnabled whether VMs may migrate in or out; storage-only moves are always allowed
 * @param isInWorkgroup whether the host is in no domain, where {@code authentication} does not apply
 * @param performance how memory is transferred
 * @param migrations the limit of simultaneous migrations, in and out combined; Hyper-V's default is 2
 * @param storageMigrations the limit of simultaneous storage moves; Hyper-V's default is 2
 * @param networks the networks for incoming migrations, sorted by subnet
 */
public record MigrationSettings(
        boolean isEnabled,
        Authentication authentication,
        boolean isInWorkgroup,
        Performance performance,
        int migrations,
        int storageMigrations,
        List<MigrationNetwork> networks) {
    /** How hosts authenticate to each other on a caller's behalf. */
    public enum Authentication {
        /** Requires a user signed in at the source, so a service cannot use it. Hyper-V's default. */
        CREDSSP,
        /** Requires constrained delegation, but no signed-in user. */
        KERBEROS
    }

    /** How memory is transferred. */
    public enum Performance {
        /** Uncompressed, over TCP. */
        TCPIP,
        /** Compressed, over TCP: Hyper-V's default. */
        COMPRESSION,
        /** Over SMB 3, which uses RDMA adapters and multiple connections where available. */
        SMB
    }

    /** Sorts and copies the networks. */
    public MigrationSettings {
        networks = networks.stream()
                .sorted(Comparator.comparing(MigrationNetwork::subnet))
                .toList();
    }
}
