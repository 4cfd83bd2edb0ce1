package io.drover.hyperv.wsman;

import com.sun.jna.Structure;
import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.ptr.IntByReference;

/** The base of stand-ins for SSPI whose logins go over TLS, and so never encrypt a message. */
abstract class SspiWithoutSealing implements SecurityLibrary {
    private static final int UNSUPPORTED_FUNCTION = 0x80090302;

    @Override
    public int QueryContextAttributes(Sspi.CtxtHandle context, int attribute, Structure value) {
        return UNSUPPORTED_FUNCTION;
    }

    @Override
    public int EncryptMessage(Sspi.CtxtHandle context, int protection, Sspi.SecBufferDesc message, int number) {
        return UNSUPPORTED_FUNCTION;
    }

    @Override
    public int DecryptMessage(
            Sspi.CtxtHandle context, Sspi.SecBufferDesc message, int number, IntByReference protection) {
        return UNSUPPORTED_FUNCTION;
    }
}
