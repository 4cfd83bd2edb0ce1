package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.CimXml;
import io.drover.sim.hyperv.schema.Schema;

/**
 * A failure as Msvm_Error reports it.
 *
 * @param messageId the message or event number
 * @param hresult the Windows error code, or 0 for none
 * @param text in the host's language
 */
record MsvmError(String messageId, long hresult, String text) {
    static final long UNSPECIFIED = 0x80004005L;
    static final long ACCESS_DENIED = 0x80070005L;
    static final long FILE_NOT_FOUND = 0x80070002L;
    static final long PATH_NOT_FOUND = 0x80070003L;
    static final long SHARING_VIOLATION = 0x80070020L;
    static final long NOT_ENOUGH_MEMORY = 0x8007000EL;
    static final long NO_CREDENTIALS = 0x8009030EL;
    static final long CONNECTION_TIMED_OUT = 0x8007274CL;
    static final long CONNECTION_RESET = 0x80072746L;
    static final long RPC_UNAVAILABLE = 0x800706BAL;

    static MsvmError of(String messageId, long hresult, String text) {
        return new MsvmError(messageId, hresult, text);
    }

    /** Returns the full message, with the code formatted as hosts do. */
    String message() {
        return hresult == 0
                ? text
                : text + " (0x" + Long.toHexString(hresult).toUpperCase(java.util.Locale.ROOT) + ").";
    }

    /** Formats the error as an Msvm_Error instance. */
    String instance(Schema schema, String host) {
        return CimXml.format(new CimObject(schema.get(Schema.VIRTUALIZATION, "Msvm_Error"))
                .with("CIMStatusCode", 1L)
                .with("ErrorSource", host)
                .with("ErrorSourceFormat", 0L)
                .with("ErrorType", 4L)
                .with("Message", message())
                .with("MessageID", messageId)
                .with("OwningEntity", "Virtual Machine Management Service")
                .with("PerceivedSeverity", 6L)
                .with("ProbableCause", 0L));
    }
}
