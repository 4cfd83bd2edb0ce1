package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.guests.QemuCommandLine;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.QmpConnection;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Carries disks to another host with their guest: the target's QEMU serves the copies by NBD, and the source's fills them. */
final class DiskTransfer {
    private static final int PORT_TRIES = 5;

    private DiskTransfer() {}

    /**
     * Target: returns the positions of the disks that have to be copied. A disk that keeps its path is copied too,
     * unless both hosts reach the same file there.
     */
    static List<Integer> moving(VmSpec vm, StoragePlan plan) {
        return IntStream.range(0, vm.disks().size())
                .filter(position -> {
                    DiskSpec disk = vm.disks().get(position);
                    return plan.changesPath(disk.path()) || (plan.covers(disk.path()) && !DiskCopies.isShared(disk));
                })
                .boxed()
                .toList();
    }

    /** Returns the copies that one side makes of these disks. */
    static List<DiskCopy> copies(VmSpec vm, StoragePlan plan, List<Integer> positions, DiskCopy.Side side) {
        return positions.stream()
                .map(vm.disks()::get)
                .map(disk -> DiskCopy.of(vm.id(), disk, disk.movedTo(plan), side))
                .toList();
    }

    /** Target: serves the copies, and returns the port. */
    static int serve(QemuGuest guest, String host, boolean withTls, List<Integer> positions) {
        int port = startServer(guest, host, withTls);
        for (int position : positions) {
            String node = QemuCommandLine.diskNode(position);
            guest.ask(
                    "block-export-add",
                    Json.object()
                            .put("type", "nbd")
                            .put("id", node)
                            .put("node-name", node)
                            .put("writable", true));
        }
        return port;
    }

    /** QEMU would not say which port it has chosen. Another program may take a free one before QEMU does. */
    private static int startServer(QemuGuest guest, String host, boolean withTls) {
        for (int tries = 1; ; tries++) {
            int port = freePort();
            ObjectNode server = Json.object().set("addr", QmpConnection.wrappedAddress(host, port));
            try {
                guest.ask("nbd-server-start", withTls ? MigrationTls.asServer(server) : server);
                return port;
            } catch (HypervisorException e) {
                if (tries == PORT_TRIES) {
                    throw e;
                }
            }
        }
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED,
                    "cannot find a free port: " + e,
                    "check the limit of open files",
                    e);
        }
    }

    /** Target: lets nobody else write to the disks any more. */
    static void stopServing(QemuGuest guest) {
        guest.ask("nbd-server-stop");
    }

    /** Source: describes the copy that a target serves. */
    static ObjectNode node(DiskCopy move, MigrationEndpoint target, int position) {
        ObjectNode node =
                Json.object().put("driver", "nbd").put("node-name", move.id()).put("discard", "unmap");
        node.put("export", QemuCommandLine.diskNode(position));
        node.set(
                "server",
                QmpConnection.address(target.host(), target.diskPort()).put("type", "inet"));
        target.tlsName().ifPresent(name -> MigrationTls.asClient(node).put("tls-hostname", name));
        return node;
    }
}
