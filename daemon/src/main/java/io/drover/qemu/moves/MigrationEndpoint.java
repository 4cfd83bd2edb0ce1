package io.drover.qemu.moves;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a target waits for a guest, as {@code [NAME@]HOST:PORT[;ACCELERATOR;FRAME_PORTS;DISK_PORT;DISKS]}. Earlier
 * releases understand only the first part, which is all that a basic machine on shared storage gets.
 *
 * @param tlsName a name from the target's certificate; empty without TLS
 * @param host with an IPv6 address in brackets
 * @param accelerator the target's; empty if it does not say
 * @param framePorts where each network card takes the frames that reach the source too late
 * @param diskPort of the target's NBD server; 0 if no disk moves
 * @param disks the positions of the disks that move
 */
record MigrationEndpoint(
        Optional<String> tlsName,
        String host,
        int port,
        String accelerator,
        List<Integer> framePorts,
        int diskPort,
        List<Integer> disks) {
    /** Allows only addresses and numbers; other text could make QEMU run programs or write files. */
    private static final Pattern FORM = Pattern.compile("(?:(?<name>[^@]+)@)?"
            + "(?<host>[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):(?<port>[0-9]{1,5})"
            + "(?:;(?<accelerator>[a-z]+);(?<frames>[0-9,]{0,99});(?<diskPort>[0-9]{1,5});(?<disks>[0-9,]{0,99}))?");

    /** Returns the endpoint, or empty if the text is none. */
    static Optional<MigrationEndpoint> parse(String text) {
        Matcher parts = FORM.matcher(text);
        try {
            return !parts.matches()
                    ? Optional.empty()
                    : Optional.of(new MigrationEndpoint(
                            Optional.ofNullable(parts.group("name")),
                            parts.group("host"),
                            Integer.parseInt(parts.group("port")),
                            Objects.requireNonNullElse(parts.group("accelerator"), ""),
                            numbers(parts.group("frames")),
                            Integer.parseInt(Objects.requireNonNullElse(parts.group("diskPort"), "0")),
                            numbers(parts.group("disks"))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static List<Integer> numbers(@Nullable String list) {
        return list == null || list.isEmpty()
                ? List.of()
                : Stream.of(list.split(",", -1)).map(Integer::valueOf).toList();
    }

    String text() {
        String stream = tlsName.map(name -> name + "@").orElse("") + host + ":" + port;
        return accelerator.isEmpty()
                ? stream
                : String.join(";", stream, accelerator, joined(framePorts), Integer.toString(diskPort), joined(disks));
    }

    private static String joined(List<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
