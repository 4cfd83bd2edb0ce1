# Part of Install-Drover.ps1: installs or updates the agent's service.

# With --dry-run, the program only checks the Java and the configuration.
function Invoke-ServiceInstall {
    param([string[]] $Option = @(), [string] $Package = $root)

    $arguments = @('service', 'install', '--config', """$ConfigPath""")
    if ($JavaHome) {
        # A trailing backslash would escape the closing quote.
        $arguments += '--java-home', """$($JavaHome.TrimEnd('\'))"""
    }
    Invoke-Drover -Argument ($arguments + $Option) -JavaHome $JavaHome -Package $Package -Failure 'The service cannot be installed' | Out-Null
}

function Get-ServiceCommand {
    param([string] $Package = $root)

    """$(Join-Path -Path $Package -ChildPath 'bin\prunsrv.exe')"" //RS//$serviceName"
}

# Has the service run from a package, and returns the result of Win32_Service.Change. The program of a release up to
# 0.7.0 leaves the wrapper in its former folder, and resets the start type.
function Set-ServicePackage {
    param([string] $Package, [hashtable] $Change = @{})

    Invoke-ServiceInstall -Package $Package
    if ($installed -and $installed.StartType -in 'Manual', 'Disabled') {
        Set-Service -Name $serviceName -StartupType $installed.StartType
    }
    $service = Get-CimInstance -ClassName 'Win32_Service' -Filter "Name = '$serviceName'"
    (Invoke-CimMethod -InputObject $service -MethodName 'Change' -Arguments ($Change + @{ PathName = [string] (Get-ServiceCommand -Package $Package) })).ReturnValue
}

function Install-AgentService {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Sid)

    if (-not $PSCmdlet.ShouldProcess("service $serviceName", "install or update, to run as $ServiceAccount")) {
        return
    }
    # Commands work without their class archive, only more slowly.
    Invoke-Drover -Argument '--make-archive' -JavaHome $JavaHome | Out-Null
    # Pass the password through CIM because other users can read command lines.
    # A managed account needs null, and SYSTEM, LocalService and NetworkService need an empty string.
    $password = if ($Sid -in @('S-1-5-18', 'S-1-5-19', 'S-1-5-20')) { '' } else { $null }
    if ($null -ne $ServicePassword) {
        $password = [System.Net.NetworkCredential]::new('', $ServicePassword).Password
    }
    $result = Set-ServicePackage -Package $root -Change @{ StartName = $ServiceAccount; StartPassword = $password }
    if ($result -ne 0) {
        throw "Could not set service $serviceName to run as $ServiceAccount (Win32_Service.Change returned $result). Check the password, or, for a managed account, that this host may retrieve it (Test-ADServiceAccount)."
    }
}

# WMI shows only the logs that have a key here. The agent tells a VM's crash from its shutdown by this one.
$hypervLogKey = 'HKLM:\SYSTEM\CurrentControlSet\Services\EventLog\Microsoft-Windows-Hyper-V-VMMS-Admin'

function Register-HypervLog {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    if (-not (Test-Path -LiteralPath $hypervLogKey) -and $PSCmdlet.ShouldProcess("Hyper-V's event log", 'show in WMI')) {
        New-Item -Path $hypervLogKey | Out-Null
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
