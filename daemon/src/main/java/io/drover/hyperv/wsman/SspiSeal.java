package io.drover.hyperv.wsman;

import com.sun.jna.platform.win32.Sspi;
import com.sun.jna.platform.win32.SspiUtil.ManagedSecBufferDesc;
import com.sun.jna.ptr.IntByReference;
import java.lang.ref.Reference;
import java.util.List;

/** Seals with Windows' Kerberos or NTLM. A token buffer and a data buffer are just the two parts that WinRM expects. */
final class SspiSeal implements Seal {
    private final SecurityLibrary library;
    private final Sspi.CtxtHandle context;
    private final int headerBytesMax;

    /** Takes an established context, and leaves its deletion to the caller. */
    SspiSeal(SecurityLibrary library, Sspi.CtxtHandle context) {
        this.library = library;
        this.context = context;
        Sspi.SecPkgContext_Sizes sizes = new Sspi.SecPkgContext_Sizes();
        check(library.QueryContextAttributes(context, Sspi.SECPKG_ATTR_SIZES, sizes), "the login has no key");
        this.headerBytesMax = Math.max(1, sizes.cbSecurityTrailer);
    }

    @Override
    public Sealed seal(byte[] plain) {
        List<Sspi.SecBuffer> memory = buffers(new byte[headerBytesMax], plain);
        try {
            ManagedSecBufferDesc message = SspiProof.describe(memory);
            check(library.EncryptMessage(context, 0, message, 0), "the request cannot be encrypted");
            return new Sealed(bytes(message, 0), bytes(message, 1));
        } finally {
            Reference.reachabilityFence(memory);
        }
    }

    @Override
    public byte[] unseal(Sealed sealed) {
        List<Sspi.SecBuffer> memory = buffers(sealed.header(), sealed.data());
        try {
            ManagedSecBufferDesc message = SspiProof.describe(memory);
            IntByReference protection = new IntByReference();
            check(library.DecryptMessage(context, message, 0, protection), "it was changed on its way, or repeated");
            if (protection.getValue() == Sspi.SECQOP_WRAP_NO_ENCRYPT) {
                throw CimException.protocol("it is signed, but not encrypted");
            }
            return bytes(message, 1);
        } finally {
            Reference.reachabilityFence(memory);
        }
    }

    private static List<Sspi.SecBuffer> buffers(byte[] header, byte[] data) {
        return List.of(new Sspi.SecBuffer(Sspi.SECBUFFER_TOKEN, header), new Sspi.SecBuffer(Sspi.SECBUFFER_DATA, data));
    }

    /** Windows works in place, and may shorten a buffer. */
    private static byte[] bytes(ManagedSecBufferDesc message, int index) {
        Sspi.SecBuffer buffer = message.getBuffer(index);
        return buffer.cbBuffer == 0 ? new byte[0] : buffer.getBytes();
    }

    private static void check(int status, String what) {
        if (status != 0) {
            throw CimException.protocol(what + ": Windows says " + SspiProof.text(status));
        }
    }
}
