# Configuration of a witness: the third voter of a two-host cluster, on a separate machine that runs no VMs. It also
# runs the third ZooKeeper server, so the cluster survives the loss of either host or of the witness. Start it with
#
#   drover witness --config FILE
#
# The keys are described in agent.example.yaml. Those that only a VM host or a coordinator needs
# (hypervisor, memoryReserve, fencing, watchdog, a health check of type hypervisor) are rejected.
#
# The machine may be small and may do other work. It must not share a point of failure, such as a power supply or
# a switch, with either host. In particular, do not run the witness in a VM on one of the two hosts.

# Name of the cluster, the same as on the hosts.
cluster: prod-a

# The witness's name, which must differ from the hosts' names.
node: witness1

# A witness votes and runs no VMs. Default: node
role: witness

# Folder where the witness stores its voting state. Use a disk that survives a reboot: a voter that loses this data
# does not vote until it has been admitted again.
dataDirectory: /var/lib/drover

advertisedGrpc: witness1.example:7443
http: 127.0.0.1:7480

# Put the same authority.pem as on the hosts into the folder tls in dataDirectory.
tls:
  mode: require

zookeeper:
  embedded:
    id: 3
    # The same on all three machines.
    servers:
      1: {host: hv1.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      2: {host: hv2.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      3: {host: witness1.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
