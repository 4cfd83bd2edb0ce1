package io.drover.hyperv.wsman;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A namespace of a host's management objects.
 *
 * @param path names joined by slashes, such as {@code root/cimv2}; backslashes are turned into slashes
 */
public record CimNamespace(String path) {
    // Must precede the constants it validates.
    private static final Pattern PATH = Pattern.compile("[A-Za-z][A-Za-z0-9_]*(/[A-Za-z0-9_]+)*");

    /** The namespace of Hyper-V's classes. */
    public static final CimNamespace VIRTUALIZATION = new CimNamespace("root/virtualization/v2");

    /** The namespace of the operating system and hardware. */
    public static final CimNamespace CIMV2 = new CimNamespace("root/cimv2");

    /** The namespace of the network adapters. */
    public static final CimNamespace STANDARD_CIMV2 = new CimNamespace("root/StandardCimv2");

    /** The namespace of a Windows failover cluster. A host without that feature lacks it. */
    public static final CimNamespace CLUSTER = new CimNamespace("root/MSCluster");

    /** The namespace of the guardians that hold the keys of virtual TPMs. */
    public static final CimNamespace GUARDIANS = new CimNamespace("root/Microsoft/Windows/Hgs");

    /** The namespace of the host's own disks. */
    public static final CimNamespace STORAGE = new CimNamespace("root/Microsoft/Windows/Storage");

    /** The namespace of a file server. */
    public static final CimNamespace SMB = new CimNamespace("root/Microsoft/Windows/SMB");

    /** Rejects invalid paths. */
    public CimNamespace {
        path = path.replace('\\', '/');
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("namespace '" + path + "' (expected: like root/virtualization/v2)");
        }
    }

    /** Returns the named class in this namespace. */
    public CimClass cimClass(String name) {
        return new CimClass(this, name);
    }

    /** Compares case-insensitively. */
    @Override
    public boolean equals(Object other) {
        return other instanceof CimNamespace that && path.equalsIgnoreCase(that.path);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(path.toLowerCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return path;
    }

    /** Returns whether its queries can take minutes on a sound host, as those of storage do after a reboot. */
    public boolean isSlow() {
        return equals(STORAGE);
    }
}
