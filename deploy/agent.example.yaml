# Configuration of one Drover agent. Read once, at the start of the agent.
#
# A mistake is reported with its line, its column and what would be right; the agent then does not start.
# Change the names and it works. Lines that begin with ## need something that not every host has: remove the ## to use them.
# Relative paths start from the folder of this file.
# Lengths of time: 500ms, 6s, 30m, 1h30m, 7d. Sizes: 512MiB, 64GiB (powers of 1024) or 64GB (powers of 1000).

# Name of the cluster, the same on all its nodes. Required.
cluster: prod-a

# Name of this node, unique in the cluster: 1 to 63 letters, digits, '.', '_' or '-'. Required.
node: node1

# node, or witness: a machine that votes and runs no VMs; see witness.example.yaml. Default: node
role: node

# Where the agent keeps what must survive it. Nobody else may use it. Required.
dataDirectory: /var/lib/drover

# Where operators and the other agents connect: host:port or [v6 address]:port; port 0 takes any free one.
# Default: 0.0.0.0:7443
grpc: 0.0.0.0:7443

# The same, as the others reach it. Default: the value of grpc, with the machine's own name in place of a wildcard.
advertisedGrpc: hv1.example:7443

# Where the page, /metrics, /healthz, /readyz and the JSON pages are served, without a password. Default: 127.0.0.1:7480
http: 127.0.0.1:7480

# The same, as the others reach it. Default: as for advertisedGrpc.
advertisedHttp: 127.0.0.1:7480

# The coordination service. Required: either connect, or embedded.
zookeeper:
  # The cluster's own ensemble: host:port for each server.
  # connect: zk1:2181,zk2:2181,zk3:2181

  # How long the other nodes take this one for alive after it fell silent: 2s to 60s. Default: 5s
  sessionTimeout: 5s

  # A server of the ensemble that this agent runs and watches over. connect is then derived from servers.
  embedded:
    # Number of this node's own server, 1 to 255.
    id: 1
    # All servers of the ensemble, the same on all nodes. Each listens only on the address of its host; or on all, if its
    # own machine has that name on loopback, as Debian has it in /etc/hosts.
    servers:
      1: {host: hv1.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      2: {host: hv2.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      3: {host: hv3.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}

# Which hypervisor. Required.
hypervisor:
  # qemu, hyperv, or simulated (guests that only pretend to run, for trying Drover out).
  type: qemu
  # The program: a name on the path or an absolute path. Default: qemu-system-x86_64
  binary: qemu-system-x86_64
  # Where the guests' sockets, logs and definitions of this node are kept. Required.
  directory: /var/lib/drover/qemu
  # tcg (works everywhere) or kvm (fast). Default: tcg
##  accelerator: kvm
  # The address on which migrations arrive. Default: the host of advertisedGrpc
  migrationHost: hv1.example
  # What guests may have together. Default: the memory of the machine
##  memory: 64GiB
  #
  # With type: simulated the keys are directory (required; shared by the simulated hosts), memory (required) and
  # cpus (default 4).
  #
  # With type: hyperv (docs/hyperv.md) the keys are
  # address              WinRM of this host, https://NAME:5986 or NAME:5986; default: the machine's own name, port 5986.
  #                      Plain http only to the own machine with basic
  # authentication       kerberos (default; the agent's account, or user and keytab), certificate (keyStore, PKCS12,
  #                      and passwordFile) or basic (user and passwordFile; for tests)
  # trustedCertificates  PEM file of the authorities for the host's certificate; default: those of the system
  # migrationHost        name by which other hosts reach this one; default: its own full name
  # folders              list of folders in which VMs are looked for that a dead host has left, such as '\\fs\vms'
  # switches             names of this host's virtual switches by the names that VMs know: {Old: New}
  # liveMigration        what 'drover host setup' brings the host to: authentication (kerberos, default, or credssp),
  #                      performance (compression, default, tcpip or smb), migrations and storageMigrations (1 to 64 at a
  #                      time; default 2), networks (list of SUBNET or SUBNET=PRIORITY; default: as the host has them)

# Memory of the host that VMs never get. Default: 512MiB
memoryReserve: 2GiB

# Whether the built-in probes run: hypervisor (it answers), memory (free memory of the host, warning below 5%,
# critical below 2%) and disk (dataDirectory can be written, warning below 10% free, critical below 5%), each with the
# default figures below. On Hyper-V hosts also settings (the host is as hypervisor.liveMigration says, where that is given,
# and starts no VM of the cluster by itself), switches (those that VMs of the cluster use work), guests (VMs of the cluster
# reach their storage), and folder-1, folder-2 and so on for the first eight of hypervisor.folders that are folders for the
# agent's own system (they can be written by the agent; warnings only). A probe of the list with one of these names takes
# its place. Default: true
builtInProbes: true

# Health probes of this node. A node that a probe finds critical is emptied by live migration. Default: none
#
# name      unique; required
# type      command, disk, memory or hypervisor; on Hyper-V hosts also settings, switches or guests; required
# interval  from the begin of one check to the begin of the next, 100ms to 1h; default 10s; 5m of settings, 30s of switches
# timeout   a check that takes longer counts as critical; at most the interval; default 5s; 1m of settings, 20s of
#           switches. Of settings, switches and guests a check that takes longer is a warning only
# failures  so many of the last window checks must be worse than the verdict before the verdict gets worse; default 3; 1 of
#           settings
# window    1 to 100; default 4; 1 of settings
# holdOff   for so long every check must be better before the verdict gets better, 0s to 1d; default 30s; 0s of settings
# worst     of disk and switches, what they say at most: critical (default), which empties the node, or warning
##probes:
  # A program: exit code 0 healthy, 1 warning, 2 critical, 3 fatal. Its first line of output is shown as the evidence.
  # No shell is involved.
##  - name: raid
##    type: command
##    command: [/usr/lib/drover/raid-check, --quick]
##    interval: 10s
##    timeout: 5s
##    failures: 2
##    window: 3
##    holdOff: 30s

  # Whether a file can be written in a folder, and the free share of its volume. Defaults: 10% and 5%
  # Under systemd the folder has to be in the unit's ReadWritePaths=.
##  - {name: data, type: disk, path: /data, warningBelow: 10%, criticalBelow: 5%}

  # Free memory of the host; here in place of the built-in probe. Defaults: 5% and 2%
##  - {name: memory, type: memory, warningBelow: 4%, criticalBelow: 1%}

# A timer outside of the operating system that resets this host when its guard hangs. How long it may be, and how it is
# set up, is in docs/safety.md. Default: none
# watchdog:
#   # Where it is fed. Default: /dev/watchdog
#   device: /dev/watchdog
#   # After which time it resets the host, as it is set up: 1s to 1m. Required.
#   timeout: 3s

# How the other nodes are switched off when they have failed. A node whose devices say that it is off is proved dead at
# once; without that, its lease is waited for. The section may be the same on all nodes: a node never switches itself.
# Default: no devices
##fencing:
  # How long the devices of one level may take to say that the node is off, before the next level is tried: 1s to 5m.
  # Default: 30s
##  offTimeout: 30s

  # The devices of each node.
  #
  # level    1 to 9: the lowest is used first. Devices of one level are used together and must all say that the node is
  #          off, as the outlets of two power supplies. The next level follows when one of them fails. Default: 1
  # type     redfish or fenceagent; required
  # timeout  how long one request to the device may take, 1s to 5m. Default: 10s with redfish, 30s with fenceagent
##  nodes:
##    node2:
      # A baseboard controller with Redfish.
##      - level: 1
##        type: redfish
##        timeout: 10s
        # https, a host and perhaps a port. Required.
##        url: https://node2-bmc.example
        # The path of the system. Default: the one system that says that it is the enrolled one
##        system: /redfish/v1/Systems/1
        # What the system must say of itself before its state is believed or changed: its UUID, its SerialNumber, or
        # both. Required: at least one of them.
##        uuid: 4c4c4544-0042-3510-8056-b7c04f4d4a32
##        serial: 7B5VMJ2
        # A user that may log in and switch the power, and needs to do nothing else. Required.
##        user: drover
        # A file whose only line is the password; only its owner may have permissions (0600). Read for each request, so
        # that a new password needs no restart. Required.
##        passwordFile: node2-bmc.password
        # How the controller proves who it is. Required: one of
        #   caFile       certificates in PEM; the controller's own must lead to one of them and be for the host of url
        #   fingerprint  SHA-256 of the controller's certificate, with or without colons, whatever its names and dates
##        caFile: bmc-ca.pem
        # fingerprint: 3A:5B:...

      # Any program that follows the contract of fence-agents (https://github.com/ClusterLabs/fence-agents). No shell is
      # involved. Some agents, fence_ipmilan among them, hand the password on in the arguments of another program, where
      # all users of this machine can read it for a moment.
##      - level: 2
##        type: fenceagent
##        timeout: 30s
        # Its absolute path. Required.
##        program: /usr/sbin/fence_apc_snmp
        # What it is told, by the names that its manual page has for its standard input; not action and password.
        # Drover asks until the device says off, so that an agent's own pause after the order only costs time:
        # power_wait: 0 takes away the two seconds of fence_ipmilan. Default: nothing
##        options: {ip: pdu1.example, port: 7, snmp_version: 3, username: drover}
        # As with redfish. Default: the program is given no password
##        passwordFile: pdu.password
