package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;

/**
 * A class of management objects.
 *
 * @param name the name, cased as in its definition, such as {@code Msvm_ComputerSystem}
 */
public record CimClass(CimNamespace namespace, String name) {
    /** The prefix of every WMI class URI. */
    static final String URI_PREFIX = "http://schemas.microsoft.com/wbem/wsman/1/wmi/";

    /** Rejects invalid names. */
    public CimClass {
        CimNames.checked("class", name);
    }

    /**
     * Parses a class URI.
     *
     * @param uri as in {@code w:ResourceURI}
     * @throws IllegalArgumentException if it is not the URI of a WMI class
     */
    public static CimClass parse(String uri) {
        int slash = uri.lastIndexOf('/');
        if (!uri.startsWith(URI_PREFIX) || slash < URI_PREFIX.length()) {
            throw new IllegalArgumentException(
                    "resource '" + RemoteText.of(uri) + "' (expected: " + URI_PREFIX + "<namespace>/<class>)");
        }
        return new CimClass(new CimNamespace(uri.substring(URI_PREFIX.length(), slash)), uri.substring(slash + 1));
    }

    /** Returns the URI, which is also the XML namespace of the class's properties. */
    public String uri() {
        return URI_PREFIX + namespace.path() + "/" + name;
    }

    /**
     * Returns a reference to the class's only instance, such as a service. The key is {@code CreationClassName}; a real
     * host rejects calls with fewer or more keys.
     */
    public CimReference singleton() {
        return CimReference.of(this, "CreationClassName", name);
    }

    @Override
    public String toString() {
        return namespace + ":" + name;
    }
}
