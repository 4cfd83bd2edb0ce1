<#
.SYNOPSIS
Installs the Windows updates of the host that a maintenance run has drained.

.DESCRIPTION
For "drover maintenance run", run it on a machine that is not one of the hosts, as an administrator of the hosts. It installs what Windows Update or
WSUS has assigned to the host. It exits with 3010 if the host then needs a reboot.

.PARAMETER Reboot
Restarts the host instead.

.PARAMETER Here
Works on this machine. The agent runs it so, after "Install-Drover.ps1 -WindowsUpdate".

.EXAMPLE
drover maintenance run --limit 3h --command "powershell -File Update-DroverHost.ps1" --reboot-command "powershell -File Update-DroverHost.ps1 -Reboot"
#>
[CmdletBinding()]
param(
    [switch] $Reboot,
    [switch] $Here
)
Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

if (-not $Here -and -not $env:DROVER_NODE) {
    throw 'DROVER_NODE is not set: this is a command for drover maintenance run.'
}
if ($Reboot -and $Here) {
    # The delay lets the cluster learn that the reboot was ordered. The reason is a planned hotfix.
    & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\shutdown.exe') '/r' '/t' '10' '/d' 'p:2:17'
    exit $LASTEXITCODE
} elseif ($Reboot) {
    Restart-Computer -ComputerName $env:DROVER_NODE -Force
    exit 0
}

# The update agent's own interface refuses to install for a remote caller. Its CIM provider does not.
$update = {
    $ErrorActionPreference = 'Stop'
    $namespace = 'root/Microsoft/Windows/WindowsUpdate'
    if ([System.Environment]::OSVersion.Version.Build -lt 16299) {
        # Windows Server 2016 has an older form of the provider.
        $session = New-CimInstance -Namespace $namespace -ClassName MSFT_WUOperationsSession
        $result = Invoke-CimMethod -InputObject $session -MethodName ApplyApplicableUpdates
    } else {
        $wanted = @{ SearchCriteria = 'IsInstalled=0 AND IsHidden=0 AND IsAssigned=1' }
        $result = Invoke-CimMethod -Namespace $namespace -ClassName MSFT_WUOperations -MethodName ScanForUpdates -Arguments $wanted
        if ($result.ReturnValue -eq 0 -and $result.Updates) {
            $result.Updates | ForEach-Object { Write-Verbose "installing $($_.Title)" -Verbose }
            $found = @{ Updates = [ciminstance[]] $result.Updates }
            $result = Invoke-CimMethod -Namespace $namespace -ClassName MSFT_WUOperations -MethodName InstallUpdates -Arguments $found
        }
    }
    if ($result.ReturnValue -ne 0) {
        throw ('Windows Update failed with 0x{0:X8}.' -f $result.ReturnValue)
    }
    $windows = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion'
    (Test-Path "$windows\WindowsUpdate\Auto Update\RebootRequired") -or (Test-Path "$windows\Component Based Servicing\RebootPending")
}
$needsReboot = if ($Here) { & $update } else { Invoke-Command -ComputerName $env:DROVER_NODE -ScriptBlock $update }
if ($needsReboot) {
    exit 3010
}
