package io.drover.hyperv.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A migration destination as written by the target's agent: {@code hyperv:NAME/ADDRESS,ADDRESS}.
 *
 * @param host the target's full name, which Kerberos needs
 * @param addresses its migration network addresses; if empty, the source chooses
 */
record Endpoint(String host, List<String> addresses) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}");
    private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]{2,45}");
    private static final String PREFIX = "hyperv:";
    private static final int ADDRESSES_MAX = 16;

    Endpoint {
        addresses = List.copyOf(addresses);
    }

    /** Creates an endpoint with at most 16 addresses that other hosts can use, omitting link-scoped ones. */
    static Endpoint of(String host, List<String> addresses) {
        return new Endpoint(
                host,
                addresses.stream()
                        .filter(each -> ADDRESS.matcher(each).matches())
                        .limit(ADDRESSES_MAX)
                        .toList());
    }

    /**
     * Parses an endpoint.
     *
     * @throws HypervisorException with {@link Kind#REFUSED} if it is malformed
     */
    static Endpoint parse(VmId vm, String text) {
        int slash = text.indexOf('/');
        if (text.startsWith(PREFIX) && slash > 0) {
            String host = text.substring(PREFIX.length(), slash);
            String rest = text.substring(slash + 1);
            List<String> addresses = rest.isEmpty() ? List.of() : List.of(rest.split(",", -1));
            boolean isGood = addresses.size() <= ADDRESSES_MAX
                    && addresses.stream().allMatch(each -> ADDRESS.matcher(each).matches());
            if (isGood && NAME.matcher(host).matches()) {
                return new Endpoint(host, addresses);
            }
        }
        throw new HypervisorException(
                Kind.REFUSED,
                "cannot send VM '" + vm + "': endpoint '" + text + "' (expected: hyperv:NAME/ADDRESS,ADDRESS)",
                "use the endpoint that the target gave");
    }

    String text() {
        return PREFIX + host + "/" + String.join(",", addresses);
    }
}
