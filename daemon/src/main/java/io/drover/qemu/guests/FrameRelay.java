package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.QmpConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Passes the network frames that reach the source after its guest has stopped on to the target. They would otherwise be
 * lost, and a TCP client waits at least 200 ms before it repeats a request.
 *
 * <p>At the source, frames go through a buffer that empties by the guest's clock, so it keeps whatever comes once the
 * guest stands still. When the guest has left, the buffer is opened towards the target, whose QEMU queues the frames
 * until the guest runs. A move does not depend on any of this.
 */
public final class FrameRelay {
    private static final Logger LOG = LoggerFactory.getLogger(FrameRelay.class);

    /** The most that the buffer delays a frame while the guest is copied. */
    private static final int BUFFER_MICROS = 500;

    /** The switches have learned the guest's new place long before this. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private static final Pattern PORT = Pattern.compile(":([0-9]+),server");
    private static final String IN = "frames-in";
    private static final String OUT = "frames-out";
    private static final String BUFFER = "frames-held";

    private final QemuGuest guest;
    private final int cards;

    public FrameRelay(QemuGuest guest) {
        this.guest = guest;
        this.cards = guest.folder().spec().map(spec -> spec.networks().size()).orElse(0);
    }

    /** Target: listens for each card's frames, and returns the ports. {@code secured} may add TLS to a socket. */
    public List<Integer> listen(String host, UnaryOperator<ObjectNode> secured) {
        List<Integer> ports = new ArrayList<>();
        for (int card = 0; card < cards; card++) {
            ObjectNode socket = Json.object().put("server", true).put("wait", false);
            socket.set("addr", QmpConnection.wrappedAddress(host, 0));
            addSocket(IN + card, secured.apply(socket));
            guest.ask("object-add", filter("filter-redirector", IN, card).put("indev", IN + card));
            ports.add(portOf(IN + card));
        }
        return ports;
    }

    private int portOf(String socket) {
        for (JsonNode device : guest.ask("query-chardev")) {
            Matcher port = PORT.matcher(device.path("filename").asString(""));
            if (device.path("label").asString("").equals(socket) && port.find()) {
                return Integer.parseInt(port.group(1));
            }
        }
        return 0;
    }

    /** Target: stops listening soon after the guest has arrived. */
    public void stopListeningSoon() {
        CompletableFuture.delayedExecutor(LINGER.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> remove(IN));
    }

    /** Source: connects to the target's ports, one for each card, and puts the buffer in place. */
    public void connect(String host, List<Integer> ports, UnaryOperator<ObjectNode> secured) {
        disconnect();
        try {
            for (int card = 0; card < Math.min(cards, ports.size()); card++) {
                // QEMU connects in the background only if it may reconnect. A silent target would stall the guest.
                ObjectNode socket = guest.isAtLeast(9, 2)
                        ? Json.object().put("server", false).put("reconnect-ms", LINGER.toMillis())
                        : Json.object().put("server", false).put("reconnect", LINGER.toSeconds());
                // This kind of socket checks the certificate against the name that it connects to.
                socket.set("addr", QmpConnection.wrappedAddress(host, ports.get(card)));
                addSocket(OUT + card, secured.apply(socket));
                guest.ask("object-add", filter("filter-buffer", BUFFER, card).put("interval", BUFFER_MICROS));
                guest.ask(
                        "object-add",
                        filter("filter-redirector", OUT, card)
                                .put("outdev", OUT + card)
                                .put("status", "off"));
            }
        } catch (HypervisorException e) {
            LOG.warn("vm {}: frames that come during its blackout will be lost: {}", guest.vm(), e.getMessage());
            disconnect();
        }
    }

    /** Source: sends the target what the buffer holds, and all that follows. Does not wait. */
    public void forward() {
        for (int card = 0; card < cards; card++) {
            switchFilter(OUT + card, "on");
            switchFilter(BUFFER + card, "off");
        }
    }

    /** Source: gives the frames to the local guest again. Does not wait, but takes effect before any later command. */
    public void disconnect() {
        remove(OUT);
        for (int card = 0; card < cards; card++) {
            guest.tell("object-del", Json.object().put("id", BUFFER + card));
        }
    }

    private void remove(String kind) {
        for (int card = 0; card < cards && !guest.isClosed(); card++) {
            guest.tell("object-del", Json.object().put("id", kind + card));
            guest.tell("chardev-remove", Json.object().put("id", kind + card));
        }
    }

    private void switchFilter(String id, String status) {
        guest.tell(
                "qom-set",
                Json.object()
                        .put("path", "/objects/" + id)
                        .put("property", "status")
                        .put("value", status));
    }

    private void addSocket(String id, ObjectNode socket) {
        ObjectNode arguments = Json.object().put("id", id);
        arguments.putObject("backend").put("type", "socket").set("data", socket.put("nodelay", true));
        guest.ask("chardev-add", arguments);
    }

    /** The queue "tx" has what the tap sends to the guest. */
    private static ObjectNode filter(String type, String kind, int card) {
        return Json.object()
                .put("qom-type", type)
                .put("id", kind + card)
                .put("netdev", QemuCommandLine.netdev(card))
                .put("queue", "tx");
    }
}
