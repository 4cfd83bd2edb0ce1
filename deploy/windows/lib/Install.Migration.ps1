# Part of Install-Drover.ps1: gives VMs a way to other hosts, by live migration and by the share.

function Get-Subnet {
    param($Address)

    $bytes = [System.Net.IPAddress]::Parse($Address.IPAddress).GetAddressBytes()
    $network = for ($i = 0; $i -lt 4; $i++) {
        $kept = [System.Math]::Min(8, [System.Math]::Max(0, $Address.PrefixLength - 8 * $i))
        $bytes[$i] -band (0xFF00 -shr $kept)
    }
    "$($network -join '.')/$($Address.PrefixLength)"
}

function Get-PresentNetwork {
    Get-VMMigrationNetwork | ForEach-Object { $_.Subnet }
}

# Returns the subnets that are to be migration networks. None are needed if somebody has chosen before.
function Get-WantedNetwork {
    if ($MigrationNetwork.Count -gt 0) {
        return $MigrationNetwork
    } elseif ((Get-VMHost).UseAnyNetworkForMigration -or @(Get-PresentNetwork).Count -gt 0) {
        return
    }
    $addresses = @(Get-NetIPAddress -AddressFamily 'IPv4' | Where-Object { $_.IPAddress -notmatch '^(127|169\.254)\.' })
    $routed = @(Get-NetRoute -DestinationPrefix '0.0.0.0/0' -ErrorAction SilentlyContinue | ForEach-Object { $_.InterfaceIndex })
    $own = @($addresses | Where-Object { $routed.Count -eq 0 -or $_.InterfaceIndex -in $routed } |
            ForEach-Object { Get-Subnet -Address $_ } | Sort-Object -Unique)
    if ($own.Count -ne 1) {
        $all = @($addresses | ForEach-Object { Get-Subnet -Address $_ }) -join ', '
        throw "The live migration network cannot be selected automatically. Specify -MigrationNetwork with one of: $all"
    }
    $own
}

function Set-Migration {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $vmHost = Get-VMHost
    if (-not $vmHost.VirtualMachineMigrationEnabled -and $PSCmdlet.ShouldProcess('Hyper-V', 'enable live migrations')) {
        Enable-VMMigration
    }
    if ($vmHost.VirtualMachineMigrationAuthenticationType.ToString() -ne 'Kerberos' -and
        $PSCmdlet.ShouldProcess('Hyper-V', 'authenticate live migrations with Kerberos')) {
        Set-VMHost -VirtualMachineMigrationAuthenticationType 'Kerberos'
    }
}

function Add-MigrationNetwork {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    foreach ($subnet in @($subnets | Where-Object { $_ -notin @(Get-PresentNetwork) })) {
        if ($PSCmdlet.ShouldProcess('Hyper-V', "accept live migrations in $subnet")) {
            Add-VMMigrationNetwork -Subnet $subnet
        }
    }
}

function Get-UsedShare {
    Get-VM | ForEach-Object { if ($_.Path -match '^\\\\[\w.-]+\\[^\\]+') { $Matches[0] } } | Sort-Object -Unique
}

# Returns the share that the user names, or nothing.
function Request-Share {
    while (-not $Force -and -not $WhatIfPreference) {
        $answer = "$(Read-Host -Prompt 'Which share will hold the VMs, such as \\fs\vms? [none]')".Trim().TrimEnd('\')
        if ($answer -match '^\\\\[\w.-]+\\[^\\]+$') {
            return $answer
        } elseif ($answer -in '', 'none') {
            break
        }
        Write-Warning "$answer is not of the form \\SERVER\SHARE."
    }
    Write-Warning 'No VM of this host is on a share, so no rights on a share are granted and no test failover is offered. Before you put VMs on a share, run this command again with -Share \\SERVER\SHARE.'
}

# Hyper-V opens a VM's files as its host, but imports them as its caller.
function Get-ShareUser {
    $ServiceAccount
    $domain = (Get-DefaultAccount).Split('\')[0]
    @($fullName) + $OtherHosts | ForEach-Object { "$domain\$($_.Split('.')[0])`$" }
}

function Grant-Share {
    [CmdletBinding(SupportsShouldProcess)]
    param()

    $accounts = @(Get-ShareUser)
    foreach ($path in $shares) {
        if (-not $PSCmdlet.ShouldProcess($path, "give $($accounts -join ', ') full control")) {
            continue
        }
        $server, $name = $path.Substring(2).Split('\')
        try {
            Invoke-Command -ComputerName $server -ArgumentList $name, $accounts -ScriptBlock {
                param([string] $Name, [string[]] $Accounts)

                foreach ($each in @(Get-SmbShare -Name $Name -ErrorAction Stop)) {
                    Grant-SmbShareAccess -Name $Name -ScopeName $each.ScopeName -AccountName $Accounts -AccessRight 'Full' -Force -ErrorAction Stop
                    $grants = @($Accounts | ForEach-Object { "${_}:(OI)(CI)F" })
                    & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\icacls.exe') $each.Path '/grant' @grants
                    if ($LASTEXITCODE -ne 0) {
                        throw "icacls exited with $LASTEXITCODE."
                    }
                }
            } | Out-Null
        } catch {
            # The server may be somebody else's, or no Windows. The agent finds out whether the rights are there.
            Write-Warning "No rights were granted on $path. Ask the file server's administrator to give $($accounts -join ', ') full control of the share and of its folder. $_"
        }
    }
}
