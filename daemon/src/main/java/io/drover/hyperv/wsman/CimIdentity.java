package io.drover.hyperv.wsman;

/**
 * Identifies the responding service.
 *
 * @param vendor such as Microsoft Corporation
 * @param version the vendor's own text, such as {@code OS: 10.0.20348 SP: 0.0 Stack: 3.0}
 * @param protocol the WS-Management version URI
 */
public record CimIdentity(String vendor, String version, String protocol) {}
