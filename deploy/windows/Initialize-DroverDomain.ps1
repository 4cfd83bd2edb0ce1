<#
.SYNOPSIS
Prepares Active Directory for a cluster: creates the agents' service account, and configures constrained delegation.

.DESCRIPTION
Run this script as a domain administrator, on a machine with the ActiveDirectory module. It adds only what is missing,
so you can run it again, for example to add a host. -WhatIf changes nothing. The script:

 1  creates the domain's KDS root key for managed accounts, if there is none
 2  creates a group managed service account, whose password only these hosts may retrieve
 3  lets each host delegate to the others for live migration, and to them and the file servers for SMB, unless you specify
    -NoDelegation

.PARAMETER Hosts
Fully qualified names of all hosts of the cluster.

.PARAMETER FileServer
Fully qualified names of the SMB servers that hold the VMs.

.PARAMETER NoDelegation
Creates only the account. That is enough for the nodes of a Windows failover cluster, unless you want VMs of Drover's own.

.PARAMETER Account
The name of the service account, without the trailing $. If you change the name, pass the account to Install-Drover.ps1
with -ServiceAccount.

.EXAMPLE
.\Initialize-DroverDomain.ps1 -Hosts hv1.corp.example, hv2.corp.example, hv3.corp.example -FileServer fs.corp.example -WhatIf
#>
#Requires -Version 5.1
#Requires -Modules ActiveDirectory
[CmdletBinding(SupportsShouldProcess)]
param(
    [Parameter(Mandatory)] [ValidatePattern('^[\w-]+(\.[\w-]+)+$')] [string[]] $Hosts,
    [ValidatePattern('^[\w-]+(\.[\w-]+)+$')] [string[]] $FileServer = @(),
    [ValidatePattern('^[\w-]{1,15}$')] [string] $Account = 'drover',
    [switch] $NoDelegation
)
Set-StrictMode -Version 3.0
$ErrorActionPreference = 'Stop'

. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Layout.ps1')
. (Join-Path -Path $PSScriptRoot -ChildPath 'lib\Launcher.ps1')

# Windows uses a new root key only after this long, so that every domain controller has it by then.
$keyDelay = [timespan]::FromHours(10)

function Initialize-RootKey {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    # The cmdlet gives its keys as one list, which may be empty.
    $keys = @(Get-KdsRootKey | ForEach-Object { $_ } | Where-Object { $_ })
    $isAlone = @(Get-ADDomainController -Filter '*').Count -eq 1
    if (@($keys | Where-Object { $_.EffectiveTime -le (Get-Date) - $keyDelay }).Count -gt 0) {
        return
    } elseif ($keys.Count -eq 0 -and -not $PSCmdlet.ShouldProcess('the domain', 'create a root key for managed accounts')) {
        return
    } elseif ($keys.Count -eq 0 -and $isAlone) {
        Add-KdsRootKey -EffectiveTime ((Get-Date) - $keyDelay) | Out-Null
        return
    } elseif ($keys.Count -eq 0) {
        Add-KdsRootKey -EffectiveImmediately | Out-Null
    }
    throw "The domain's root key for managed accounts is new, and Windows uses it only after 10 hours. Run this script again after that time, or pass a domain user to Install-Drover.ps1 with -ServiceAccount and -ServicePassword."
}

function Initialize-Account {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Computer)

    $existing = Get-ADServiceAccount -Filter "Name -eq '$Account'" -Properties 'PrincipalsAllowedToRetrieveManagedPassword'
    if ($null -eq $existing) {
        Initialize-RootKey
        if ($PSCmdlet.ShouldProcess("$Account`$", "create, for $($Hosts -join ', ')")) {
            $name = "$Account.$(($Hosts[0] -split '\.', 2)[1])"
            New-ADServiceAccount -Name $Account -DNSHostName $name -PrincipalsAllowedToRetrieveManagedPassword $Computer
        }
        return
    }
    $present = @($existing.PrincipalsAllowedToRetrieveManagedPassword)
    $missing = @($Computer | Where-Object { $_ -notin $present })
    if ($missing.Count -gt 0 -and $PSCmdlet.ShouldProcess("$Account`$", "allow $($missing -join '; ') to retrieve the password")) {
        Set-ADServiceAccount -Identity $Account -PrincipalsAllowedToRetrieveManagedPassword ($present + $missing)
    }
}

if ($NoDelegation -and $FileServer.Count -gt 0) {
    throw '-FileServer is used only for delegation. Specify it or -NoDelegation, but not both.'
}
$computers = foreach ($name in $Hosts) {
    $short, $domain = $name -split '\.', 2
    (Get-ADComputer -Identity $short -Server $domain).DistinguishedName
}
# Delegation comes first, because the account may have to wait for its key.
if (-not $NoDelegation) {
    $arguments = @('host', 'setup', '--delegation-script') + $Hosts + @($FileServer | ForEach-Object { '--file-server', $_ })
    $delegation = Invoke-Drover -Argument $arguments -Failure 'Nothing was changed'
    & ([scriptblock]::Create($delegation -join "`n"))
}
$isFirstRun = $null -eq (Get-ADServiceAccount -Filter "Name -eq '$Account'")
Initialize-Account -Computer $computers
if (-not $isFirstRun -and -not $WhatIfPreference) {
    Write-Output "The account $Account`$ is ready for $($Hosts -join ', '). To add a host to a cluster, create its token on any node: drover node token NAME"
} elseif (-not $WhatIfPreference) {
    $witness = if ($Hosts.Count -eq 2) { " -WitnessHost $(@($FileServer + 'A-THIRD-MACHINE')[0])" }
    $others = if (-not $NoDelegation) { " -OtherHosts $($Hosts -ne $Hosts[0] -join ', ')$witness" }
    Write-Output "The account $Account`$ is ready. On $($Hosts[0]): .\windows\Install-Drover.ps1 -Cluster NAME$others"
}
