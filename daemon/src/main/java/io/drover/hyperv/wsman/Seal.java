package io.drover.hyperv.wsman;

/**
 * Encrypts messages with the key of one login, and decrypts the host's. Both sides count their messages, so a seal is
 * useless after any failure. Used by one thread at a time, and throws {@link CimException}.
 */
interface Seal {
    /**
     * An encrypted message, in the two parts that WinRM expects.
     *
     * @param header all that the mechanism adds, such as its checksum
     * @param data the encrypted text
     */
    @SuppressWarnings("ArrayRecordComponent") // It is only passed on, and never compared.
    record Sealed(byte[] header, byte[] data) {}

    Sealed seal(byte[] plain);

    /** Returns the text, if the host has encrypted it and nobody has changed it. */
    byte[] unseal(Sealed message);
}
