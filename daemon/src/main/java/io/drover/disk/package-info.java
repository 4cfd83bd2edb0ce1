/**
 * The files in a node's data folder, including those shared by its agent and watchdog process.
 *
 * <h2>What a restarted agent remembers</h2>
 *
 * <p>{@link io.drover.node.port.Disk Disk} defines {@code lease}, {@code voter} and the list of guests. What is not in
 * these files comes from the records and the hypervisor. The agent joins as a new incarnation and adopts running
 * guests.
 *
 * <ul>
 *   <li>{@code identity}: its cluster and node.
 *   <li>{@code lease}: its last incarnations, the lease terms, the voters, all nodes' addresses, and the voters'
 *       secondary heartbeat networks.
 *   <li>{@code voter}: revocations, the voter set, the longest lease duration it has granted, its longer promises to
 *       single nodes, and the highest epoch.
 *   <li>{@code guard/deadlines}: the lease's end, the hold mark and the notes of turn-offs, until the host reboots. On
 *       Linux, it names a folder in memory that has this file and the next two.
 *   <li>{@code guard/clustered}, {@code guard/identities}: which guests the lease covers. If they are lost, the agent
 *       makes them from the records before it joins.
 *   <li>{@code registrations}: on Hyper-V, the definitions of the host's VMs, removals that may still take effect, and
 *       whether it has stopped {@code vmms}.
 *   <li>{@code windows-calls}: the pauses and resumes that its Windows cluster has not answered.
 *   <li>{@code replica-test}: the test copy of a replica that it has asked Hyper-V for, until that is removed.
 *   <li>{@code rehearsal}: what a test failover has made or changed on this host.
 *   <li>{@code rehearsed}, {@code rehearsed-planned-failover}, {@code rehearsed-removal}: the results of its last test failovers.
 *   <li>{@code tls}, {@code backups}: its keys (see SECURITY.md) and its backups (see docs/troubleshooting.md).
 *   <li>{@code zookeeper.servers}: the servers that its configuration lacks. They are used if its own server loses its
 *       data.
 *   <li>{@code zookeeper.members}: the ensemble that it last saw.
 *   <li>{@code zookeeper.offered}: the servers of all nodes, which its own asks whether the quorum was forced without
 *       it.
 *   <li>{@code zookeeper.names}: which node runs each server, for a status without ZooKeeper.
 *   <li>{@code zookeeper/acknowledged}, {@code zookeeper/data-loss}: what its server has acknowledged, and whether it
 *       waits for a copy of that (see docs/troubleshooting.md).
 *   <li>{@code zookeeper/server.listening}, {@code zookeeper/server.stop}: the server's process. The agent renames the
 *       file to stop it, because Windows has no signal for that.
 *   <li>{@code leaving}, {@code left}: the progress of {@code node leave --for-good}.
 *   <li>{@code records}: the last known nodes, VMs and settings, for a status without ZooKeeper.
 *   <li>{@code integrations}: the last known integrations, with their secrets encrypted.
 *   <li>{@code notified.<target>}: the problems it reported while ZooKeeper was away.
 *   <li>{@code events}: the journal of its own events.
 *   <li>{@code event-archive}: its own and other nodes' events, in the segments that
 *       {@code api.history.HistoryReplicator} copies.
 *   <li>{@code availability}, {@code load}: the uptime history, which the same replicator copies; when its own guests
 *       ran; and the last day of its host's load ({@code history.proto}).
 *   <li>{@code maintenance}: the last output of its check, update and reboot commands, and the process and result of
 *       the last one.
 *   <li>{@code test-vm}: the test VM that a rolling update has made on this host.
 * </ul>
 */
@NullMarked
package io.drover.disk;

import org.jspecify.annotations.NullMarked;
