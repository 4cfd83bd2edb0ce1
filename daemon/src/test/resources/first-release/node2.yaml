cluster: "local"
node: "node2"
dataDirectory: "/srv/drover/node2"
grpc: "127.0.0.1:24102"
http: "127.0.0.1:24202"
zookeeper:
  sessionTimeout: "5s"
  embedded:
    id: 2
    servers:
      "1":
        host: "127.0.0.1"
        quorumPort: 24311
        electionPort: 24321
        clientPort: 24301
      "2":
        host: "127.0.0.1"
        quorumPort: 24312
        electionPort: 24322
        clientPort: 24302
      "3":
        host: "127.0.0.1"
        quorumPort: 24313
        electionPort: 24323
        clientPort: 24303
hypervisor:
  type: "qemu"
  directory: "/srv/drover/node2/guests"
  migrationHost: "127.0.0.1"
  memory: "2GiB"
memoryReserve: "64MiB"
probes: []
