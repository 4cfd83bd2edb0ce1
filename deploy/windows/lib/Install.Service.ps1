# Part of Install-Drover.ps1: installs or updates the agent's service.

function Invoke-Procrun {
    param([string[]] $ArgumentList, [string] $Purpose)

    & $procrun @ArgumentList
    if ($LASTEXITCODE -ne 0) {
        throw "The service could not be $Purpose (prunsrv.exe exited with $LASTEXITCODE). Its log is in $logFolder."
    }
}

function Install-AgentService {
    [CmdletBinding(SupportsShouldProcess)]
    param([int] $JavaMajor)

    $definition = Import-PowerShellDataFile -LiteralPath (Join-Path -Path $scriptFolder -ChildPath 'drover-agent.psd1')
    $options = @($definition.JvmOptions)
    if ($JavaMajor -ge 24) {
        $options += $definition.JvmOptions24
    }
    $passedOn = @($options | Where-Object { $_ -ne '-Xrs' }) -join ' '
    $options += "-Ddrover.jvm.flags=$passedOn"
    $startParams = @($definition.StartParams | ForEach-Object { $_.Replace('{config}', $ConfigPath) })
    # Procrun splits lists at these two characters.
    foreach ($text in $options + $startParams) {
        if ($text -match '[;#]') {
            throw "'$text' contains ; or #, which the service treats as separators. Choose a path without them."
        }
    }
    $exists = $null -ne (Get-Service -Name $definition.Name -ErrorAction SilentlyContinue)
    $verb = if ($exists) { '//US//' } else { '//IS//' }
    $arguments = @(
        "$verb$($definition.Name)"
        "--Install=$procrun"
        "--DisplayName=$($definition.DisplayName)"
        "--Description=$($definition.Description)"
        "--Startup=$($definition.Startup)"
        "--DependsOn=$($definition.DependsOn -join ';')"
        "--JavaHome=$JavaHome"
        "--Jvm=$(Join-Path -Path $JavaHome -ChildPath 'bin\server\jvm.dll')"
        "--JvmOptions=$($options -join ';')"
        "--Classpath=$(Join-Path -Path $root -ChildPath 'lib\drover-daemon.jar')"
        '--StartMode=jvm'
        "--StartClass=$($definition.StartClass)"
        "--StartParams=$($startParams -join ';')"
        "--StartPath=$dataFolder"
        '--StopMode=jvm'
        "--StopClass=$($definition.StopClass)"
        "--StopMethod=$($definition.StopMethod)"
        "--StopTimeout=$($definition.StopTimeout)"
        "--Environment=DROVER_LOG_FILE=$(Join-Path -Path $logFolder -ChildPath 'agent.log')"
        "--LogPath=$logFolder"
        '--LogPrefix=drover-service'
        '--StdOutput=auto'
        '--StdError=auto'
    )
    if (-not $PSCmdlet.ShouldProcess("service $($definition.Name)", $(if ($exists) { 'update' } else { 'install' }))) {
        return
    }
    New-Item -Path $logFolder -ItemType 'Directory' -Force | Out-Null
    Invoke-Procrun -ArgumentList $arguments -Purpose 'installed'
    Set-Recovery -Name $definition.Name -RestartAfter $definition.RestartAfter
    Set-ServiceAccount -Name $definition.Name
}

# Without a registered source, Event Viewer wraps each of the agent's events in a complaint.
function Register-EventSource {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not [System.Diagnostics.EventLog]::SourceExists('Drover') -and $PSCmdlet.ShouldProcess('event source Drover', 'register')) {
        [System.Diagnostics.EventLog]::CreateEventSource('Drover', 'Application')
    }
}

# Restarts the service after any failure, like the systemd unit.
function Set-Recovery {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [int[]] $RestartAfter)

    $sc = Join-Path -Path $env:SystemRoot -ChildPath 'System32\sc.exe'
    if (-not $PSCmdlet.ShouldProcess("service $Name", 'enable automatic restart')) {
        return
    }
    $actions = @($RestartAfter | ForEach-Object { "restart/$_" }) -join '/'
    & $sc 'failure' $Name 'reset=' '3600' 'actions=' $actions | Out-Null
    if ($LASTEXITCODE -eq 0) {
        # The agent reports its exit code when it stops. Windows counts that as a failure only with this flag.
        & $sc 'failureflag' $Name '1' | Out-Null
    }
    if ($LASTEXITCODE -ne 0) {
        throw "Could not enable automatic restart for service $Name (sc.exe exited with $LASTEXITCODE). Set it on the Recovery tab of the service's properties."
    }
}

function Set-ServiceAccount {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name)

    # Pass the password through CIM because other users can read command lines. Managed accounts have no password.
    $password = $null
    if ($null -ne $ServicePassword) {
        $password = [System.Net.NetworkCredential]::new('', $ServicePassword).Password
    }
    if (-not $PSCmdlet.ShouldProcess("service $Name", "run as $ServiceAccount")) {
        return
    }
    $service = Get-CimInstance -ClassName 'Win32_Service' -Filter "Name = '$Name'"
    $result = Invoke-CimMethod -InputObject $service -MethodName 'Change' -Arguments @{
        StartName     = $ServiceAccount
        StartPassword = $password
    }
    if ($result.ReturnValue -ne 0) {
        throw "Could not set service $Name to run as $ServiceAccount (Win32_Service.Change returned $($result.ReturnValue)). Check the password, or, for a managed account, that this host may retrieve it (Test-ADServiceAccount)."
    }
}
