# The agent's service definition for Apache Commons Daemon (procrun). Install-Drover.ps1 reads it and fills in {...}.
# A guard needs no service: the agent starts it, and it outlives the agent.
@{
    Name        = 'drover-agent'
    DisplayName = 'Drover agent'
    Description = 'Keeps the virtual machines of this host running as part of its cluster.'
    # Delayed so that the network and Hyper-V start first.
    Startup     = 'delayed'
    # Procrun adds Tcpip and Afd on install but not on update.
    # The agent waits for vmms and winrm itself. As dependencies, one slow start would keep Windows from starting it.
    DependsOn   = @('Tcpip', 'Afd')
    # Restart delays in milliseconds after the first, second and later failures.
    RestartAfter = @(2000, 2000, 10000)

    StartClass  = 'io.drover.cli.Drover'
    StartParams = @('agent', '--config', '{config}')
    # Procrun special-cases this class and calls exit(0), which triggers the agent's normal shutdown.
    StopClass   = 'java.lang.System'
    StopMethod  = 'exit'
    # In seconds. Matches the systemd unit.
    StopTimeout = 90

    # The same flags as in bin\drover.cmd; deploy/check-windows-package compares them. -Xrs is procrun's own default:
    # without it, the JVM would exit when the administrator signs out.
    JvmOptions  = @(
        '-Xrs'
        '-XX:+IgnoreUnrecognizedVMOptions'
        '-XX:+UseSerialGC'
        '-XX:TieredStopAtLevel=1'
        '-Xss512k'
        '-XX:-UsePerfData'
        '-XX:+UseCompressedOops'
        '-XX:+UnlockDiagnosticVMOptions'
        '-XX:ArchiveRelocationMode=0'
        '-Xshare:auto'
        '-Xlog:cds=off'
        '-Xlog:cds+dynamic=off'
        '-Dio.grpc.netty.shaded.io.netty.allocator.numDirectArenas=1'
        '-Dio.grpc.netty.shaded.io.netty.allocator.numHeapArenas=1'
        '-Dio.grpc.netty.shaded.io.netty.allocator.maxOrder=5'
        '-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false'
        '-XX:+ExitOnOutOfMemoryError'
        '-Xms5m'
        '-Xmx512m'
        '-XX:NewSize=1m'
        '-XX:NewRatio=8'
        '-XX:MaxNewSize=64m'
        '-XX:MinHeapFreeRatio=10'
        '-XX:MaxHeapFreeRatio=30'
        '-XX:CompileThresholdScaling=8'
    )
    # Added on Java 24 and newer.
    JvmOptions24 = @(
        '--enable-native-access=ALL-UNNAMED'
        '--sun-misc-unsafe-memory-access=allow'
    )
}
