package io.drover.sim.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What the guest found when it checked its own memory, disk, database and kernel log. Immutable.
 *
 * @param passed the names of the checks that found nothing
 * @param damage one line for each of the others: its name, a colon, and what it found
 */
public record GuestChecks(List<String> passed, List<String> damage) {
    /** Where the guest offers its checks. */
    public static final int PORT = 7000;

    private static final int MOST_CHECKS = 100;
    private static final String PASSED = ": ok";

    /** Copies the lists. */
    public GuestChecks {
        passed = List.copyOf(passed);
        damage = List.copyOf(damage);
    }

    /**
     * Has the guest check itself now, and waits for the result. That takes an emulated guest seconds, for a part of
     * which its database acknowledges no write: do not measure a silence meanwhile. What was found in memory and in
     * the kernel's log is forgotten when the guest restarts.
     *
     * @param timeout how long to wait for the connection, and then for each line
     * @throws IOException if the guest cannot be reached, or its report is not whole
     */
    public static GuestChecks ask(InetSocketAddress guest, Duration timeout) throws IOException {
        List<String> passed = new ArrayList<>();
        List<String> damage = new ArrayList<>();
        try (LineConnection connection = LineConnection.open(guest, timeout)) {
            for (String line = connection.receive(timeout); !line.equals("end"); line = connection.receive(timeout)) {
                if (passed.size() + damage.size() == MOST_CHECKS) {
                    throw new IOException("the report has more than " + MOST_CHECKS + " lines");
                }
                if (line.endsWith(PASSED) && line.indexOf(':') == line.length() - PASSED.length()) {
                    passed.add(line.substring(0, line.indexOf(':')));
                } else {
                    damage.add(line);
                }
            }
        } catch (IOException e) {
            throw new IOException(
                    "no checks from the guest at " + guest.getHostString() + ":" + guest.getPort() + ": "
                            + e.getMessage(),
                    e);
        }
        return new GuestChecks(passed, damage);
    }

    /** Returns whether checks ran, and none found damage. */
    public boolean isClean() {
        return damage.isEmpty() && !passed.isEmpty();
    }
}
