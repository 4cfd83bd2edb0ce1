package io.drover.hyperv.wsman;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.Structure;
import com.sun.jna.platform.win32.Sspi.CredHandle;
import com.sun.jna.platform.win32.Sspi.CtxtHandle;
import com.sun.jna.platform.win32.Sspi.SecBufferDesc;
import com.sun.jna.platform.win32.Sspi.TimeStamp;
import com.sun.jna.ptr.IntByReference;
import com.sun.jna.win32.W32APIOptions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The functions of Windows' SSPI that a client needs. JNA's own interface loads the library as soon as it is named, so
 * nothing could stand in for it.
 */
@SuppressWarnings("MemberName") // Windows names them
public interface SecurityLibrary extends Library {
    /** Returns the library of this system; empty if it has none, or JNA cannot load it. */
    static Optional<SecurityLibrary> ofSystem() {
        if (!System.getProperty("os.name").startsWith("Windows")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Native.load("Secur32", SecurityLibrary.class, W32APIOptions.UNICODE_OPTIONS));
        } catch (LinkageError e) {
            LoggerFactory.getLogger(SecurityLibrary.class)
                    .warn("logins to WinRM have no channel binding, because SSPI cannot be called: {}", e.toString());
            return Optional.empty();
        }
    }

    int AcquireCredentialsHandle(
            @Nullable String principal,
            String securityPackage,
            int use,
            @Nullable Pointer logonId,
            @Nullable Pointer authData,
            @Nullable Pointer getKey,
            @Nullable Pointer getKeyArgument,
            CredHandle credentials,
            TimeStamp expiry);

    int InitializeSecurityContext(
            CredHandle credentials,
            @Nullable CtxtHandle context,
            String target,
            int requirements,
            int reserved,
            int representation,
            @Nullable SecBufferDesc input,
            int alsoReserved,
            CtxtHandle newContext,
            SecBufferDesc output,
            IntByReference attributes,
            TimeStamp expiry);

    int QueryContextAttributes(CtxtHandle context, int attribute, Structure value);

    int EncryptMessage(CtxtHandle context, int protection, SecBufferDesc message, int number);

    int DecryptMessage(CtxtHandle context, SecBufferDesc message, int number, IntByReference protection);

    int DeleteSecurityContext(CtxtHandle context);

    int FreeCredentialsHandle(CredHandle credentials);
}
