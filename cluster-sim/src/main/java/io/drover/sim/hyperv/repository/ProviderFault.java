package io.drover.sim.hyperv.repository;

/** A failure of a WMI provider, which reaches the caller as a fault instead of a return value. */
public final class ProviderFault extends RuntimeException {
    /** WBEM_E_FAILED. */
    public static final long FAILED = 0x80041001L;

    /** WBEM_E_INVALID_NAMESPACE. */
    public static final long INVALID_NAMESPACE = 0x8004100EL;

    /** WBEM_E_INVALID_PARAMETER. */
    public static final long INVALID_PARAMETER = 0x80041008L;

    private static final long serialVersionUID = 1;

    private final long code;

    /** Takes WMI's code, or a Windows error as an HRESULT. */
    public ProviderFault(long code, String message) {
        super(message);
        this.code = code;
    }

    public long code() {
        return code;
    }
}
