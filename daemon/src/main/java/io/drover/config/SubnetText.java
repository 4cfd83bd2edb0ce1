package io.drover.config;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;

/** A subnet as text: its first address and prefix length, such as {@code 10.20.0.0/24}. */
public final class SubnetText {
    /** What a subnet looks like, for messages. */
    public static final String EXPECTED = "a subnet such as 10.20.0.0/24 or fd00:20::/64";

    private SubnetText() {}

    /**
     * Parses a subnet and returns its canonical form.
     *
     * @throws IllegalArgumentException if it is malformed or the address has bits set beyond the prefix
     */
    public static String parse(String text) {
        int slash = text.lastIndexOf('/');
        String number = text.substring(slash + 1);
        if (slash < 0 || !number.matches("\\d{1,3}")) {
            throw new IllegalArgumentException("'" + text + "' has no prefix length");
        }
        InetAddress first = address(text, text.substring(0, slash));
        byte[] address = first.getAddress();
        int prefix = Integer.parseInt(number);
        if (prefix > address.length * Byte.SIZE) {
            throw new IllegalArgumentException("'" + text + "' has too long a prefix");
        }
        for (int bit = prefix; bit < address.length * Byte.SIZE; bit++) {
            if ((address[bit / Byte.SIZE] >> (Byte.SIZE - 1 - bit % Byte.SIZE) & 1) != 0) {
                throw new IllegalArgumentException("'" + text + "' is an address in a subnet, not its first one");
            }
        }
        return first.getHostAddress() + "/" + prefix;
    }

    private static InetAddress address(String text, String address) {
        if (!InetAddresses.isInetAddress(address)) {
            throw new IllegalArgumentException("'" + text + "' has no address");
        }
        return InetAddresses.forString(address);
    }
}
