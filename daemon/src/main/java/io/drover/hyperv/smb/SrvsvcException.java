package io.drover.hyperv.smb;

import com.sun.jna.platform.win32.LMErr;
import com.sun.jna.platform.win32.WinError;
import io.drover.model.report.HandleAccess;
import java.io.IOException;

/** A call of the Server Service has returned a Win32 error code. */
public final class SrvsvcException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int code;

    SrvsvcException(String call, int code) {
        super(call + " returned error " + Integer.toUnsignedString(code));
        this.code = code;
    }

    static void check(String call, int code) throws SrvsvcException {
        if (code != WinError.ERROR_SUCCESS) {
            throw new SrvsvcException(call, code);
        }
    }

    boolean isAlreadyClosed() {
        return code == WinError.ERROR_FILE_NOT_FOUND || code == LMErr.NERR_FileIdNotFound;
    }

    HandleAccess.Status status() {
        return switch (code) {
            case WinError.ERROR_ACCESS_DENIED, WinError.ERROR_LOGON_FAILURE -> HandleAccess.Status.DENIED;
            case WinError.ERROR_NOT_SUPPORTED,
                    WinError.ERROR_CALL_NOT_IMPLEMENTED,
                    WinError.ERROR_INVALID_LEVEL,
                    WinError.ERROR_INVALID_NAME,
                    WinError.RPC_S_PROCNUM_OUT_OF_RANGE,
                    LMErr.NERR_NetNameNotFound -> HandleAccess.Status.UNSUPPORTED;
            default -> HandleAccess.Status.UNREACHABLE;
        };
    }
}
