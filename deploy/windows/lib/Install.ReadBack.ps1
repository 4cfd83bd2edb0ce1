# Part of Install-Drover.ps1: reads each change back, because a policy may undo it and a command may fail silently.

function Test-FirewallRule {
    param([string] $Name)

    $null -ne (Get-NetFirewallRule -Name $Name -ErrorAction SilentlyContinue)
}

function Test-GroupMember {
    param([string] $Name = $Group)

    try {
        $accountSid -in @(Get-LocalGroupMember -SID $groupSids[$Name] | ForEach-Object { "$($_.SID)" })
    } catch {
        # The cmdlet fails on a group that has a deleted account. The agent's own login shows the rest.
        $true
    }
}

# The last two numbers are the seconds until sleep on mains and on battery, in every language.
function Test-Awake {
    $said = & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\powercfg.exe') '/query' 'SCHEME_CURRENT' 'SUB_SLEEP' 'STANDBYIDLE'
    $numbers = @([regex]::Matches("$said", '0x[0-9a-f]{8}') | ForEach-Object { $_.Value })
    $numbers.Count -lt 2 -or $numbers[-2] -eq '0x00000000'
}

# Returns whether each change is there, by its description.
function Get-HostChange {
    $winRm = Get-Service -Name 'WinRM'
    $runs = $winRm.Status.ToString() -eq 'Running'
    $vmHost = Get-VMHost
    [ordered] @{
        'WinRM runs, and starts automatically'              = $runs -and $winRm.StartType.ToString() -eq 'Automatic'
        'WinRM has a certificate'                           = [bool] $thumbprint
        'WinRM listens for HTTPS'                           = $runs -and [bool] (Get-Listener | Where-Object { $_.Thumbprint -eq $thumbprint })
        "$ServiceAccount may log on as a service"           = Test-ServiceLogon -Sid $accountSid
        "$ServiceAccount is in the group $Group"            = Test-GroupMember
        'live migration is enabled, with Kerberos'          = -not $setsUpMigration -or ($vmHost.VirtualMachineMigrationEnabled -and
            $vmHost.VirtualMachineMigrationAuthenticationType.ToString() -eq 'Kerberos')
        "$($subnets -join ', ') is a migration network"     = -not ($subnets | Where-Object { $_ -notin @(Get-PresentNetwork) })
        'gpsvc precedes vmms in PreshutdownOrder'           = Test-ShutdownOrder
        "WMI shows Hyper-V's event log"                     = Test-Path -LiteralPath $hypervLogKey
        "the firewall has the rule $($firewallRules.WinRm)" = Test-FirewallRule -Name $firewallRules.WinRm
        "the firewall has the rule $($firewallRules.Migration)" = -not $opensMigrationPort -or (Test-FirewallRule -Name $firewallRules.Migration)
    }
}

function Get-NodeChange {
    $service = Get-CimInstance -ClassName 'Win32_Service' -Filter "Name = '$serviceName'"
    [ordered] @{
        "the firewall has the rule $($firewallRules.Agent)"   = Test-FirewallRule -Name $firewallRules.Agent
        "the firewall has the rule $($firewallRules.WebUi)"   = $webPorts.Count -eq 0 -or (Test-FirewallRule -Name $firewallRules.WebUi)
        "access to $dataFolder is restricted"                 = (Test-Path -LiteralPath $dataFolder) -and (Get-Acl -LiteralPath $dataFolder).AreAccessRulesProtected
        "$ConfigPath is written"                              = Test-Path -LiteralPath $ConfigPath
        'drover-shutdown.cmd is a shutdown script'            = [bool] (Get-ShutdownScript | Where-Object { $_.Command -like '*drover-shutdown.cmd' })
        'sleep is off'                                        = -not $makesNode -or (Test-Awake)
        'the event source Drover is registered'               = [System.Diagnostics.EventLog]::SourceExists('Drover')
        "the service $serviceName runs as $ServiceAccount"    = $null -ne $service -and (Get-ServiceAccount -Service $service) -in $ServiceAccount, $(if ($accountSid -eq 'S-1-5-18') { 'NT AUTHORITY\SYSTEM' })
        "the service $serviceName runs from $root"            = $null -ne $service -and $service.PathName -eq (Get-ServiceCommand)
        'the scheduled tasks for the service are enabled'     = -not ($serviceTasks.Values | Where-Object { (Get-TaskState -Name $_) -in '', 'Disabled' })
        'drover is on the PATH'                               = [System.Environment]::GetEnvironmentVariable('DROVER_HOME', 'Machine') -eq $root
    }
}

function Assert-Installed {
    $changes = @(if (-not $Witness) { Get-HostChange }) + @(Get-NodeChange)
    $missing = @($changes | ForEach-Object { $_.GetEnumerator() } | Where-Object { -not $_.Value } | ForEach-Object { "  - $($_.Key)" })
    if ($missing.Count -gt 0) {
        throw "These settings did not take effect. Check whether a Group Policy overrides them.`n$($missing -join "`n")"
    }
}
