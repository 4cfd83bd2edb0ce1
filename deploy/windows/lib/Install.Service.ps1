# Part of Install-Drover.ps1: installs or updates the agent's service.

# With --dry-run, the program only checks the Java and the configuration.
function Invoke-ServiceInstall {
    param([string[]] $Option = @())

    # In a remote session, whatever a program writes to its error stream would otherwise end the script.
    $ErrorActionPreference = 'Continue'
    $launcher = Join-Path -Path $root -ChildPath 'bin\drover.cmd'
    & $launcher 'service' 'install' '--config' $ConfigPath '--java-home' $JavaHome @Option | Out-Null
    if ($LASTEXITCODE -ne 0) {
        throw "The service cannot be installed (drover exited with $LASTEXITCODE)."
    }
}

function Install-AgentService {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if ($PSCmdlet.ShouldProcess("service $serviceName", 'install or update')) {
        Invoke-ServiceInstall
        Set-ServiceAccount -Name $serviceName
    }
}

# Without a registered source, Event Viewer wraps each of the agent's events in a complaint.
function Register-EventSource {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not [System.Diagnostics.EventLog]::SourceExists('Drover') -and $PSCmdlet.ShouldProcess('event source Drover', 'register')) {
        [System.Diagnostics.EventLog]::CreateEventSource('Drover', 'Application')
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
