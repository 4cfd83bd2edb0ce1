<#
.SYNOPSIS
Makes this machine a node of a new cluster (-Cluster) or of an existing one (-Join), or upgrades its node.

.DESCRIPTION
Safe to run again, also after a failure. An option that you omit keeps its value from the existing installation. Run
from the folder of a newer package, the script upgrades this node while its VMs run. In order, it:

 1  checks the system, this folder, the Hyper-V role, the account, the certificate, Java and the ports
 2  lists the planned changes, and asks for confirmation
 3  sets WinRM to start automatically, and creates an HTTPS listener
 4  lets the account log on as a service and adds it to the local group given by -Group
 5  enables live migrations with Kerberos in -MigrationNetwork, and gives the account and the hosts rights on -Share
 6  adds a shutdown script that drains the host before Hyper-V saves its VMs, and lets WMI read Hyper-V's event log
 7  opens the firewall for Drover, its web UI, WinRM over HTTPS and live migration
 8  restricts ProgramData\Drover to SYSTEM, Administrators and the account, and writes the configuration and keys there
 9  installs or updates the drover-agent service and the scheduled tasks that retry its start, and puts drover on the
    PATH and its module on the PSModulePath
10  disables sleep, and verifies every change
11  starts the service, runs a host's smoke test, waits until the node is up, and prints join commands for -OtherHosts
    and -WitnessHost
12  has the agents verify this host and live migration to and from the other hosts, and offers a test failover. It
    waits up to 15 minutes for a new delegation to take effect

A witness needs no Hyper-V and no domain. Only steps 2 and 7 to 11, and the shutdown script, apply to a witness.

On a node of a Windows failover cluster, Windows migrates the roles. Unless you want VMs of Drover's own (-OwnVms), the
script skips step 5 and the firewall rule for live migration, and needs no delegation and no witness. Step 12 then only
verifies that the Windows cluster answers the agent.

Without -Cluster or -Join, the script installs the service for an existing configuration file. It then does not ask for
confirmation or disable sleep, and stops after step 10. It starts the service only with -Start, or in an upgrade.

An upgrade restarts the agent, and waits until the node has rejoined. If the new agent does not start, the script starts
the previous one again. -WhatIf changes nothing.

.PARAMETER Cluster
The name of a new cluster, of which this host is the first node.

.PARAMETER Join
The join token for this host, printed by the installation on the first host or by "drover node token".

.PARAMETER Witness
With -Join: installs a witness, which votes and runs no VMs. Its service runs as LocalService.

.PARAMETER WitnessHost
The fully qualified name of the witness. Two hosts need one for VMs of Drover's own. Any third machine is suitable, such
as the file server.

.PARAMETER Workgroup
For a host without a domain. Creates the local administrator "drover" and a client certificate for ten years, with which
the agent logs in to WinRM. Sets LocalAccountTokenFilterPolicy to 1, so all local administrators keep their rights over
the network. Specify it again to replace the certificate.

.PARAMETER OwnVms
On a node of a Windows failover cluster: also prepares the host for VMs that Drover itself migrates and fails over, as on
a standalone host. -Share, -MigrationNetwork and -AllowClosingHandles imply this switch, and later runs keep the choice.

.PARAMETER MigrationNetwork
The subnets for incoming live migrations, such as 10.20.0.0/24. Default: the migration networks configured in Hyper-V,
or else the subnet with the default gateway. Hyper-V does not encrypt migration traffic.

.PARAMETER Share
The SMB shares that store the VMs, such as \\fs\vms. The service account and the hosts' computer accounts get full
control of each share and its folder. You must be an administrator of the file server. Default: the shares that this
host's VMs use. If there are none and the host is in a domain, -Cluster and -Join prompt for a share.

.PARAMETER LocalFolder
A folder on this host's own disks, such as D:\VMs. A drain then copies the files of VMs on local disks into the folder of
the host that they move to. Set it on each host. A new node that has such VMs asks, unless you specify -Force. If the
agent is running, it is restarted. VMs keep running.

.PARAMETER WindowsUpdate
Lets the cluster install Windows updates on this host and reboot it during rolling updates ("drover rolling-update start"
and the maintenance window). If the agent is running, it is restarted. VMs keep running.

.PARAMETER AllowClosingHandles
Makes the account an administrator of the shares' file servers, so that a failover can close a failed host's files.
That right allows everything on those servers. Without this switch, -Cluster and -Join ask about it separately.

.PARAMETER Force
Does not ask for confirmation, and upgrades although another node is away. This switch does not imply -AllowClosingHandles.

.PARAMETER ServiceAccount
The account the agent runs as: a group managed service account (CORP\drover$), or a domain user with -ServicePassword.
In a workgroup, it is a local user (HV1\drover). Default: the account from Initialize-DroverDomain.ps1. A host refuses
LocalService and NetworkService, which other services share.

.PARAMETER ConfigPath
The agent's configuration file; see conf\agent.example.yaml. Default: ProgramData\Drover\agent.yaml.

.PARAMETER CertificateThumbprint
Thumbprint of a server authentication certificate in LocalMachine\My. It needs a private key and must be issued for this
host's fully qualified name. Default: an existing trusted certificate, or else a new self-signed certificate.

.PARAMETER ServicePassword
Password of a user account. A group managed service account has none.

.PARAMETER ClientCertificateIssuer
Instead of -Workgroup, for a configuration file with a certificate of your own: thumbprint of the certificate that
signed the agent's client certificate. It must be in LocalMachine\Root or LocalMachine\CA.

.PARAMETER ClientCertificateSubject
With -ClientCertificateIssuer: the user principal name in the client certificate, such as drover@localhost.

.PARAMETER IgnoreDomain
Sets up a domain member like a workgroup host, and does not configure live migration. The self-test uses this switch.

.PARAMETER Group
The local group to add the account to. By default WinRM admits only Administrators. HyperVAdministrators needs extra
WinRM and WMI rights, which this script does not grant.

.PARAMETER Ports
Drover's five TCP ports on this host: for the agent, the web UI, and ZooKeeper's clients, quorum and election.

.PARAMETER RemoteAddress
Allowed sources of Drover, WinRM and migration traffic: addresses, subnets or LocalSubnet. The rules apply to all of the
firewall's profiles. Default: LocalSubnet, and the addresses of -OtherHosts and -WitnessHost.

.PARAMETER WebAddress
Allowed sources for the web UI, PowerShell and Prometheus: addresses, subnets, LocalSubnet or Any. Default: Any for a new
node, which requires a login, and otherwise the same as -RemoteAddress.

.PARAMETER OtherHosts
Fully qualified names of the other hosts. The script allows them in the firewall, and checks delegation to them. With
-Cluster, it also prints a join command for each. Default: the other nodes of this host's Windows failover cluster.

.PARAMETER JavaHome
Folder of a 64-bit Java 25 or newer. Default: the package's runtime, or else the JAVA_HOME environment variable.

.PARAMETER Start
Starts the service at the end.

.EXAMPLE
.\Install-Drover.ps1 -Cluster prod -OtherHosts hv2.corp.example, hv3.corp.example -WhatIf

.EXAMPLE
.\Install-Drover.ps1 -Cluster prod

On a node of a Windows failover cluster, this prints a join command for each of the other nodes.

.EXAMPLE
.\Install-Drover.ps1

In the folder of a newer package, this upgrades the node.
#>
#Requires -Version 5.1
#Requires -RunAsAdministrator
[CmdletBinding(SupportsShouldProcess)]
param(
    [ValidatePattern('^[^\\/"\[\]:;|=,+*?<>]+\\[^\\/"\[\]:;|=,+*?<>]+$')] [string] $ServiceAccount,
    [string] $ConfigPath,
    [ValidatePattern('^[0-9A-Fa-f]{40}$')] [string] $CertificateThumbprint,
    [securestring] $ServicePassword,
    [ValidatePattern('^[0-9A-Fa-f]{40}$')] [string] $ClientCertificateIssuer,
    [ValidatePattern('^[^*\s]+$')] [string] $ClientCertificateSubject,
    [ValidateSet('Administrators', 'HyperVAdministrators')] [string] $Group = 'Administrators',
    [ValidateRange(1, 65535)] [int[]] $Ports = @(7443, 7480, 2181, 2888, 3888),
    [string[]] $RemoteAddress = @(),
    [string[]] $OtherHosts = @(),
    [string] $JavaHome,
    [switch] $Start,
    [ValidatePattern('^[\w.-]+$')] [string] $Cluster,
    [ValidatePattern('^[\w.@:\[\]-]+$')] [string] $Join,
    [switch] $Force,
    [switch] $Witness,
    [switch] $AllowClosingHandles,
    [switch] $WindowsUpdate,
    [switch] $IgnoreDomain,
    [ValidatePattern('^[\w.-]+$')] [string] $WitnessHost,
    [ValidatePattern('^[\d.]+/\d+$|^[\da-f:]+/\d+$')] [string[]] $MigrationNetwork = @(),
    [ValidatePattern('^\\\\[\w.-]+\\[^\\]+$')] [string[]] $Share = @(),
    [switch] $OwnVms,
    [switch] $Workgroup,
    [string[]] $WebAddress = @(),
    [ValidatePattern('^[A-Za-z]:(\\(?!\.+(\\|$))[^\\/:*?"<>|\x00-\x1f]+)+\\?$')] [string] $LocalFolder
)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'

# These files share this script's scope, including its parameters.
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\CertificateLogin.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Delegation.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\FileServerRights.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\LocalGroups.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Checks.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Existing.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Network.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Migration.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.LocalFolder.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Account.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Service.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Node.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.ReadBack.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Upgrade.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.WindowsCluster.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Install.Workgroup.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Launcher.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\SearchPaths.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ServiceTasks.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ShutdownOrder.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\ShutdownScript.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\WindowsCluster.ps1')

if ($Cluster -and $Join) {
    throw 'Specify -Cluster on the first host and -Join on the other hosts, but not both.'
} elseif ($Cluster -and $Witness) {
    throw 'A witness must join an existing cluster. Install the first host with -WitnessHost, and run the join command that it prints on the witness.'
}
$makesNode = $Cluster -or $Join
$installed = Get-Installation
if ($installed) {
    Restore-Option -Given @($PSBoundParameters.Keys)
}
$isUpgrade = $installed -and $installed.Root -ne $root
if (-not $ConfigPath) {
    $ConfigPath = Join-Path -Path $dataFolder -ChildPath 'agent.yaml'
}
$ConfigPath = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($ConfigPath)
Assert-System
Assert-PackageFolder
$computer = Get-CimInstance -ClassName 'Win32_ComputerSystem'
$makesLogin = $Workgroup -and -not $Witness
$keepsLogin = $installed -and -not $makesLogin -and -not $ClientCertificateIssuer -and (Test-ConfigurationLine -Pattern "authentication: *['""]?certificate")
$isInDomain = $computer.PartOfDomain -and -not $IgnoreDomain -and -not $keepsLogin
$namesPeers = $OtherHosts.Count -gt 0 -or $WitnessHost
$fullName = Get-FullName -Name $computer.DNSHostName
$windowsCluster = if (-not $Witness) { Get-WindowsCluster }
$isForRolesOnly = $null -ne $windowsCluster -and -not (Test-OwnVmsWanted)
$setsUpMigration = $isInDomain -and -not $Witness -and -not $isForRolesOnly
# In a workgroup, VMs of Drover's own need a Windows cluster too, so being its node says nothing about them.
$opensMigrationPort = -not $Witness -and ($setsUpMigration -or -not $isInDomain)
if ($windowsCluster -and $OtherHosts.Count -eq 0) {
    $OtherHosts = @(Get-OtherWindowsNode)
}
if ($windowsCluster -and $windowsCluster.Trouble) {
    Write-Warning "$($windowsCluster.Trouble) Drover cannot drain this host until it does. Only the hosts in -OtherHosts are known."
}
if (-not $ServiceAccount) {
    $ServiceAccount = Get-DefaultAccount
}
if (-not $Witness) {
    Assert-Login
}
$accountSid = $null
if (-not $makesLogin) {
    $accountSid = Get-AccountSid
    Assert-OwnAccount -Sid $accountSid
    Assert-Password -Sid $accountSid
} elseif ($null -eq $ServicePassword) {
    $ServicePassword = ConvertTo-SecureString -String (New-RandomPassword) -AsPlainText -Force
}
if ($installed -and -not $Witness -and -not $PSBoundParameters.ContainsKey('Group')) {
    $Group = Get-KeptGroup
}
$peerAddresses = @(if ($RemoteAddress.Count -eq 0) { Get-PeerAddress })
$allowed = @(Get-AllowedAddress -Name $firewallRules.Agent)
$webPorts = @($Ports | Select-Object -Skip 1 -First 1)
$webAllowed = @(Get-WebAddress)
Assert-RemoteAddress -Address ($RemoteAddress + $WebAddress)
$thumbprint, $subnets, $shares = $null, @(), @()
if (-not $Witness) {
    $thumbprint = if ($CertificateThumbprint) { $CertificateThumbprint } else { Get-KeptCertificate }
    if (-not $thumbprint) {
        $thumbprint = Find-Certificate -FullName $fullName
    }
    if ($thumbprint) {
        Assert-Certificate -Thumbprint $thumbprint -FullName $fullName
    }
    if ($setsUpMigration) {
        $subnets = @(Get-WantedNetwork)
        $shares = @(if ($Share.Count -gt 0) { $Share } elseif ($makesNode) { Get-UsedShare })
    }
}
if ($JavaHome) {
    Assert-JavaHome
}
$localFolderWanted = if ($LocalFolder) { $LocalFolder.TrimEnd('\') } elseif (Test-LocalFolderOffered) { Request-LocalFolder }
if ($localFolderWanted) {
    Assert-LocalFolder
}
if ($makesNode) {
    Assert-Node
    if ($setsUpMigration -and $shares.Count -eq 0) {
        $shares = @(Request-Share)
    }
    if (-not (Confirm-Plan -HasCertificate ([bool] $thumbprint))) {
        return
    }
} elseif (Test-Path -LiteralPath $ConfigPath -PathType 'Leaf') {
    Invoke-ServiceInstall -Option '--dry-run'
} else {
    throw "Configuration file $ConfigPath was not found. Specify -Cluster or -Join to create it."
}
if ($isUpgrade) {
    Assert-Upgrade
}

$hasRestartedAgent = $false
try {
    if ($makesLogin) {
        $accountSid = Initialize-LocalAccount
        Protect-DataFolder -Sid $accountSid
        $ClientCertificateSubject = 'drover@localhost'
        Initialize-ClientCertificate | ForEach-Object { $ClientCertificateIssuer = $_ }
    }
    if (-not $Witness) {
        Enable-WinRm
        if (-not $thumbprint) {
            $thumbprint = New-HostCertificate -FullName $fullName
        }
        Set-Listener -Thumbprint $thumbprint -FullName $fullName
        Grant-ServiceLogon -Sid $accountSid
        Add-ToGroup -Sid $accountSid
        if ($setsUpMigration) {
            Set-Migration
            Add-MigrationNetwork
            Grant-Share
        } elseif (-not $isInDomain -and -not $keepsLogin) {
            Set-CertificateLogin
        }
    }
    Set-ShutdownScript -Config $ConfigPath
    if (-not $Witness) {
        Register-HypervLog
        # The other nodes, including the witness, probe this port to learn whether a silent host is running.
        Set-FirewallRule -Name $firewallRules.WinRm -DisplayName 'Drover: WinRM by HTTPS' -LocalPort 5986 -Address (Get-AllowedAddress -Name $firewallRules.WinRm)
    }
    if ($opensMigrationPort) {
        Set-FirewallRule -Name $firewallRules.Migration -DisplayName 'Drover: live migrations' -LocalPort 6600 -Address (Get-AllowedAddress -Name $firewallRules.Migration)
    }
    if ($webPorts.Count -gt 0) {
        Set-FirewallRule -Name $firewallRules.WebUi -DisplayName 'Drover: web UI' -LocalPort $webPorts -Address $webAllowed
    }
    Set-FirewallRule -Name $firewallRules.Agent -DisplayName 'Drover' -LocalPort @($Ports | Where-Object { $_ -notin $webPorts }) -Address $allowed
    # The keys inherit this, so it comes first.
    Protect-DataFolder -Sid $accountSid
    if (($makesNode -or $AllowClosingHandles) -and $setsUpMigration) {
        $paths = @(if ($shares.Count -gt 0) { $shares } else { Get-UsedShare })
        if ($AllowClosingHandles -and $paths.Count -eq 0) {
            Write-Warning '-AllowClosingHandles granted nothing, because no VM of this host is on a share. Specify a share with -Share.'
        }
        foreach ($server in @($paths | ForEach-Object { $_.Split('\')[2] } | Sort-Object -Unique)) {
            Grant-HandleClosing -Server $server -Account $ServiceAccount -Sid $accountSid -IsAllowed $AllowClosingHandles.IsPresent -MayAsk (-not $Force)
        }
    }
    if ($makesNode) {
        Write-Node
        Disable-Sleep
    }
    if (-not $Witness) {
        Set-ShutdownOrder
        if ($localFolderWanted) {
            Set-LocalFolder
        }
        Copy-UpdateScript
        if ($WindowsUpdate) {
            Add-UpdateCommand
        }
    }
    Register-EventSource
    Install-AgentService -Sid $accountSid
    if ($installed -and $installed.SharedSid) {
        Remove-FromGroup -Member $installed.SharedSid
    }
    if ($makesLogin) {
        Set-LoginConfiguration
    }
    Register-ServiceTask
    if ($isUpgrade) {
        Restart-UpgradedAgent
    }
    Set-SearchPath -IsWanted $true
    if (-not $WhatIfPreference) {
        Assert-Installed
    }
    $mayHaveDelegation = $setsUpMigration -and ($OtherHosts.Count -eq 0 -or (Test-Delegation -FullName $fullName))
    if ($makesNode) {
        Start-Node
    } elseif ($hasRestartedAgent) {
        Assert-Rejoined
    } elseif ($Start -and $PSCmdlet.ShouldProcess("service $serviceName", 'start')) {
        Start-Service -Name $serviceName
    }
} catch {
    throw "$_`nTo continue, fix the cause and run the same command again. To uninstall, run Uninstall-Drover.ps1."
}
