# Configuration of one Drover agent. Read once, at startup.
#
# An error is reported with its line, its column and the valid values, and the agent does not start.
# Change the names before you use this file. Lines starting with ## are optional features; remove ## to enable them.
# Relative paths are resolved against this file's folder.
# Durations: 500ms, 6s, 30m, 1h30m, 7d. Sizes: 512MiB, 64GiB (powers of 1024) or 64GB (powers of 1000).

# Name of the cluster, the same on all its nodes. Required.
cluster: prod-a

# Name of this node, unique in the cluster: 1 to 63 letters, digits, '.', '_' or '-'. Required.
node: node1

# node or witness. A witness votes and runs no VMs; see witness.example.yaml. Default: node
role: node

# Folder for the agent's persistent state. Nothing else may use it. Required.
dataDirectory: /var/lib/drover

# Listen address for operators and other agents: host:port or [v6 address]:port. Port 0 picks any free port.
# Without tls, anybody who can reach it controls the cluster. Default: 0.0.0.0:7443 with tls, otherwise 127.0.0.1:7443
# grpc: 0.0.0.0:7443

# The gRPC address others connect to. Default: the value of grpc, with the machine's name in place of a wildcard.
advertisedGrpc: hv1.example:7443

# This host's addresses in secondary heartbeat networks. The agent also answers lease renewals there, on the gRPC port.
# Default: all of the host's IPv4 addresses if grpc is a wildcard or TLS is required; otherwise none.
# leaseAddresses: [10.0.1.5]

# Initial cluster settings, used only if this agent creates the cluster. To change them later, use: drover config set
# On Hyper-V, lease.pauseBefore is 6s unless it or lease.duration is given here.
# initialSettings: {lease.toleratedInterruption: 20s}

# Listen address for the web UI, the HTTP API, /metrics, /healthz and /readyz. Default: 127.0.0.1:7480
http: 127.0.0.1:7480

# The HTTP address others connect to. Default: derived from http, as advertisedGrpc is from grpc.
advertisedHttp: 127.0.0.1:7480

# Mutual TLS on all ports; see SECURITY.md. Default: none, and the node listens only on loopback
tls:
  # require, allow or prefer. Use the last two only while securing an unauthenticated cluster. Default: require
  mode: require
  # The folder of the keys. Put the file from "drover certs init CLUSTER" there; the agent writes the others.
  # Default: tls in dataDirectory
  # directory: /var/lib/drover/tls

# Web UI logins in a secured cluster; see SECURITY.md. Default: only links from "drover web-ui" and client certificates
# page:
#   # Your organisation's certificate for the name in advertisedHttp: a .pfx file, or PEM. Default: the node's own
#   certificate: page.pfx
#   # A file whose only line is the password of the .pfx file. Default: no password
#   passwordFile: page.password
#   # With PEM: the file of the key. Default: the key is in the certificate's file
#   keyFile: page.key
#   # How long a login lasts: 1s to 7d. Default: 8h
#   loginLifetime: 8h
#   # Lets the accounts of an Active Directory domain log in, over LDAPS.
#   directory:
#     # Required.
#     domain: corp.example
#     # Domain controllers, tried in this order. Default: those that DNS lists
#     servers: [dc1.corp.example, dc2.corp.example]
#     # PEM file of the CAs that issued the domain controllers' certificates. Default: the system's trusted CAs
#     caFile: corp-ca.pem
#     # The groups that have each role; at least one is required. Nested groups are included.
#     administrators: [Hyper-V Admins]
#     operators: [Service Desk]
#     viewers: [Domain Users]

# ZooKeeper stores the cluster database. Either connect or embedded is required.
zookeeper:
  # An existing ZooKeeper ensemble that you manage: host:port for each server.
  # connect: zk1:2181,zk2:2181,zk3:2181

  # How long an unresponsive node keeps its ZooKeeper session and, if elected, stays coordinator: 2s to 60s. Default: 5s
  # The cluster setting failover.suspectAfter determines when an unresponsive node is suspected to have failed.
  sessionTimeout: 5s

  # An ensemble server that this agent runs and supervises. connect is then derived from servers.
  embedded:
    # ID of this node's server, 1 to 255.
    id: 1
    # Another node replaces this server after this node has been down this long: 5s to 365d. Allow time for a reboot.
    # Up to five of the nodes with this key run a server. Default: this server always runs, and is never replaced.
    # replaceAfter: 15m
    # All servers of the ensemble, the same on all nodes. Each listens only on its host's address, or on all addresses
    # if its machine resolves that name to loopback, as Debian does in /etc/hosts, or to several addresses, as Windows does.
    servers:
      1: {host: hv1.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      2: {host: hv2.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}
      3: {host: hv3.example, quorumPort: 2888, electionPort: 3888, clientPort: 2181}

# The hypervisor. Required.
hypervisor:
  # qemu, hyperv, or simulated (no real VMs; for trying Drover out).
  type: qemu
  # The executable: a name on the PATH or an absolute path. Default: qemu-system-x86_64
  binary: qemu-system-x86_64
  # Folder for the sockets, logs and configuration files of this node's guests. Required.
  directory: /var/lib/drover/qemu
  # kvm (fast), tcg (emulation, works everywhere) or auto (kvm where it works). Default: tcg
  accelerator: auto
  # Address for incoming migrations. Default: the host of advertisedGrpc
  migrationHost: hv1.example
  # Total memory available to guests. Default: the machine's memory
##  memory: 64GiB
  # For all types: a local folder for VMs without shared storage. A migration moves the files of such a VM to the
  # destination host's localFolder. Default: none, so these VMs stay on their host
  # localFolder: /srv/vms
  # For all types: the folders on this host, besides localFolder, that a storage migration may write to. Default: any
  # folder except Drover's own folders and those that may not survive a reboot
  # moveTargets: [/srv/vms, /srv/fast]
  #
  # With type: simulated the keys are directory (required; shared by the simulated hosts), memory (required) and
  # cpus (default 4).
  #
  # With type: hyperv (docs/install.md) the keys are
  # address              this host's WinRM, https://NAME:5986 or NAME:5986; default: the machine's name, with the
  #                      domain that it has in advertisedGrpc, and port 5986.
  #                      Plain http is allowed only to the local machine, with basic authentication
  # authentication       kerberos (default; the agent's account, or user and keytab), certificate (keyStore, PKCS12,
  #                      and passwordFile) or basic (user and passwordFile; for tests). With kerberos, a keyStore
  #                      logs in while there is no ticket; default: Windows' local login
  # trustedCertificates  PEM file of the CAs trusted for the host's certificate; default: the system's CAs
  # migrationHost        name by which other hosts reach this one; default: its own full name
  # folders              list of folders to search for the VMs of a failed host, such as '\\fs\vms'
  # switches             maps the switch names that VMs use to this host's virtual switches: {Old: New}
  # fileServers          maps the server names in paths to their WinRM addresses: {fs: fs.corp.example}. Drover has these
  #                      servers close a fenced host's files over WinRM. Default: none, so failover.closeHandles applies
  # smbServers           only for an agent that does not run on Windows: its accounts for closing those files over SMB,
  #                      {fs: {address: 'fs.corp.example:445', user: 'CORP\drover', passwordFile: fs.password}}
  # mounts               only for an agent that does not run on Windows: where it finds the shares, {'\\fs\vms': /mnt/vms}
  # liveMigration        settings that 'drover host setup' applies: authentication (kerberos, the default, or credssp),
  #                      performance (compression, the default, tcpip or smb), migrations and storageMigrations (1 to 64
  #                      at a time; default 2), networks (list of SUBNET or SUBNET=PRIORITY; default: left unchanged)

# Host memory that is never given to VMs. Default: 512MiB
memoryReserve: 2GiB

# Whether the built-in health checks run. docs/monitoring.md lists them. Default: true
builtInProbes: true

# Custom health checks for this node, and changes to built-in checks. Default: none
#
# name      unique; required. An entry with a built-in check's name and no type overrides only the keys that it sets.
# type      command, disk, memory or hypervisor; or the name of another built-in check, except folder-1 and so on
# mode      act: a failed check can evacuate the host; report: a failed check is only a warning; off: disabled
# worst     an alternative to mode: critical means act, and warning means report
# interval  time between the starts of two checks, 100ms to 1h
# timeout   a check that takes longer counts as critical for the first four types, and otherwise as a warning;
#           at most the interval
# failures  how many checks in the window must be worse than the current health level before the level worsens
# window    number of recent checks considered, 1 to 100
# holdOff   how long every check must be better before the level improves, 0s to 1d
#
# For the first four types, the defaults are mode act, interval 10s, timeout 5s, failures 3, window 4 and holdOff 30s.
# The other types use the defaults of their built-in check.
##probes:
  # Evacuates the host when one of its local disks fails.
##  - {name: disks, mode: act}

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

  # Checks that a folder is writable and how much of its volume is free. Defaults: 10% and 5%
  # Under systemd the folder has to be in the unit's ReadWritePaths=.
##  - {name: data, type: disk, path: /data, warningBelow: 10%, criticalBelow: 5%}

  # Checks free host memory. This entry replaces the built-in check. Defaults: 5% and 2%
##  - {name: memory, type: memory, warningBelow: 4%, criticalBelow: 1%}

# The commands that update and reboot this host in a rolling update. The cluster cannot request any other command.
# The agent runs them under its own account, without a shell.
# "Install-Drover.ps1 -WindowsUpdate" and "drover-update --enable" write this section.
# Default: the cluster cannot update this host
##maintenance:
  # Must exit with 0, or with 3010 or 194 if the host needs a reboot, and must be safe to run again. Required.
##  update: [/usr/bin/drover-update, update]
  # Must schedule the reboot, and exit with 0 before the reboot begins. Required.
##  reboot: [/usr/bin/drover-update, reboot]
  # Lists the pending updates. The host is skipped if it prints "Pending updates: 0" and exits with 0.
  # Default: the check of a packaged update command; with any other, the host is never skipped
##  check: [/usr/bin/drover-update, check]

# Sends a notification when a problem appears in "drover status", and when it is resolved. Add this section to at least
# three nodes, including the witness. If several nodes have a target with the same name, only one of them sends to it.
# Test the section with "drover notify test FILE". Default: no notifications
##notifications:
  # How long a problem must persist, or stay resolved, before a notification is sent: 1s to 1h. Default: 15s
##  after: 15s

  # At most eight targets. A failed message is retried after 2 seconds, then at growing intervals of up to 5 minutes.
  # Files with secrets have one line, and only their owner may have permissions (0600).
  #
  # name      unique; required
  # type      webhook or email; required
  # severity  warning (default) for all problems, or critical for failed hosts, hardware, VMs, storage and quorum
  # caFile    PEM file of the CAs trusted for the server's certificate; default: the system's trusted CAs
  # proxy     host:port of an HTTP proxy that needs no login, for webhooks and tokens; default: none
##  targets:
    # Posts JSON: title, text, cluster, sender, at, and the lists begun and over of {kind, subject, severity, text}.
##    - name: chat
##      type: webhook
      # Required, unless urlFile names a file that holds a secret URL.
##      url: https://chat.example/hooks/drover
      # Sent as "Authorization: Bearer". Default: none
##      tokenFile: chat.token
      # Whether to add what Teams needs: the type "message", and an Adaptive Card under attachments. Default: true
##      card: true

##    - name: on-call
##      type: email
##      severity: critical
      # server, from and to are required.
##      server: mail.example:587
##      from: drover@example.org
##      to: [ops@example.org]
      # starttls, tls (as on port 465) or none. Default: starttls
##      encryption: starttls
      # Default: no login
##      user: drover
##      passwordFile: mail.password
      # For Microsoft 365, which requires OAuth: user is the mailbox, and passwordFile contains the secret of an
      # application with the permission SMTP.SendAsApp. Exchange also needs its service principal, a mailbox permission
      # and SMTP AUTH (see docs/monitoring.md). A relay connector needs neither OAuth nor a login. Default: none
##      oauth:
##        tokenUrl: https://login.microsoftonline.com/TENANT/oauth2/v2.0/token
##        clientId: 00000000-0000-0000-0000-000000000000
##        scope: https://outlook.office365.com/.default

  # Sends this node's events to a syslog server: UDP, RFC 5424, facility daemon. User actions have the message ID
  # "audit". Under systemd, the events are always written to the journal too. Default: none
##  syslog: logs.example:514

  # Writes this node's events to the Application log, with the source Drover. The event ID is 100 for information, 200
  # for a warning and 300 for an error, plus 1 for a user action. Default: false
##  windowsEventLog: false

# Linux only: a hardware watchdog, which resets this host if the watchdog process hangs. For setup and the allowed
# timeout, see docs/linux.md. Default: none
# watchdog:
#   # The watchdog device. Default: /dev/watchdog
#   device: /dev/watchdog
#   # The timeout after which the device is set up to reset the host: 1s to 1m. Required.
#   timeout: 3s

# Fencing devices, which power off failed hosts; see docs/hosts.md. A host is fenced as soon as its devices report
# that it is off. Without a device, the cluster waits for the host's lease to expire. This section may be the same on
# all nodes, because a node never powers itself off.
# Default: no devices
##fencing:
  # How long one level's devices have to report the node off before the next level is tried: 1s to 5m.
  # Default: 30s
##  offTimeout: 30s

  # The devices of each node.
  #
  # level    1 to 9, lowest first. Devices on one level, such as the outlets of two power supplies, are used together
  #          and must all report the node off. If one of them fails, the next level is tried. Default: 1
  # type     redfish or fenceagent; required
  # timeout  how long one request to the device may take, 1s to 5m. Default: 10s with redfish, 30s with fenceagent
##  nodes:
##    node2:
      # A baseboard management controller (BMC) with Redfish.
##      - level: 1
##        type: redfish
##        timeout: 10s
        # An https URL with a host and an optional port. Required.
##        url: https://node2-bmc.example
        # The system's path. Default: the one system that reports the identity below
##        system: /redfish/v1/Systems/1
        # The identity the system must report before its state is trusted or changed: its UUID, its SerialNumber, or
        # both. At least one is required. Dell's service tag counts as a serial number.
##        uuid: 4c4c4544-0042-3510-8056-b7c04f4d4a32
##        serial: 7B5VMJ2
        # A user allowed to log in and control power; no other rights are needed. Required.
##        user: drover
        # A file whose only line is the password; only its owner may have permissions (0600). A new password needs no
        # restart. Required.
##        passwordFile: node2-bmc.password
        # How the controller's identity is verified. One of these is required:
        #   caFile       PEM certificates; the controller's certificate must chain to one and match the host in url
        #   fingerprint  SHA-256 of the controller's certificate, with or without colons; names and dates are ignored
##        caFile: bmc-ca.pem
        # fingerprint: 3A:5B:...

      # Any program that follows the contract of fence-agents (https://github.com/ClusterLabs/fence-agents). No shell is
      # involved. Some agents, including fence_ipmilan, pass the password on another program's command line, where
      # any user of this machine can briefly read it.
##      - level: 2
##        type: fenceagent
##        timeout: 30s
        # The program's absolute path. Required.
##        program: /usr/sbin/fence_apc_snmp
        # The program's options, by the standard input names in its manual page, except action and password.
        # Drover polls until the device reports off, so a fence agent's own wait after the command only wastes time:
        # power_wait: 0 removes fence_ipmilan's two-second wait. Default: none
##        options: {ip: pdu1.example, port: 7, snmp_version: 3, username: drover}
        # As with redfish. Default: the program is given no password
##        passwordFile: pdu.password
