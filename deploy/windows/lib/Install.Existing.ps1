# Part of Install-Drover.ps1: reads the options of an existing installation, so that a later run needs none.
# They are read from Windows itself. That works for every release, and keeps what an administrator has changed since.

$procrunKey = "HKLM:\SOFTWARE\Wow6432Node\Apache Software Foundation\Procrun 2.0\$serviceName\Parameters"

function Get-ServiceParameter {
    param([string] $Key, [string] $Name)

    Get-ItemProperty -Path "$procrunKey\$Key" -Name $Name -ErrorAction SilentlyContinue | ForEach-Object { $_.$Name }
}

# Returns the ports and the remote addresses of a rule, or nothing.
function Get-FirewallScope {
    param([string] $Name)

    $rule = Get-NetFirewallRule -Name $Name -ErrorAction SilentlyContinue
    if ($null -ne $rule) {
        @{
            Ports     = @((Get-NetFirewallPortFilter -AssociatedNetFirewallRule $rule).LocalPort)
            Addresses = @((Get-NetFirewallAddressFilter -AssociatedNetFirewallRule $rule).RemoteAddress)
        }
    }
}

# Returns the account of a service as -ServiceAccount takes it.
function Get-ServiceAccount {
    param($Service)

    $Service.StartName -replace '^\.\\', "$env:COMPUTERNAME\" -replace '^LocalSystem$', 'NT AUTHORITY\SYSTEM'
}

# The package may be any earlier one, and may have been deleted.
function Test-PackagedJava {
    param([string] $Folder)

    $wrapper = "$(Split-Path -Path $Folder -Parent)\bin\prunsrv.exe"
    (Split-Path -Path $Folder -Leaf) -eq 'runtime' -and ((Test-Path -LiteralPath $wrapper) -or -not (Test-Path -LiteralPath "$Folder\release"))
}

# Returns nothing if the service is not installed.
function Get-Installation {
    $service = Get-CimInstance -ClassName 'Win32_Service' -Filter "Name = '$serviceName'"
    if ($null -eq $service) {
        return
    }
    $command, $null, $config = Get-ServiceParameter -Key 'Start' -Name 'Params'
    $serviceRoot = $service.PathName -replace '^"?(.*?)[\\/]bin[\\/]prunsrv\.exe.*', '$1'
    $java = Get-ServiceParameter -Key 'Java' -Name 'JavaHome'
    # An upgrade sets this variable last, so an unfinished one is recognized.
    $lastRoot = [System.Environment]::GetEnvironmentVariable('DROVER_HOME', 'Machine')
    $account = Get-ServiceAccount -Service $service
    # A first run that failed has left the account of a new service: LocalService, or LocalSystem with an old wrapper.
    $isLeftOver = $account -eq $localService -or ($service.StartName -eq 'LocalSystem' -and -not $lastRoot)
    @{
        Root       = if ($lastRoot) { $lastRoot } else { $serviceRoot }
        Account    = if (-not $isLeftOver) { $account }
        # Releases up to 0.7.0 added such an account to a local group.
        SharedSid  = if ($lastRoot -and $command -ne 'witness') { $sharedAccounts[$account] }
        StartType  = "$((Get-Service -Name $serviceName).StartType)"
        IsWitness  = $command -eq 'witness'
        ConfigPath = $config
        # The runtime of a package is replaced with the package.
        JavaHome   = if ($java -and -not (Test-PackagedJava -Folder $java)) { $java }
    }
}

# Sets each parameter of the script that was not given to its value in the existing installation.
function Restore-Option {
    param([string[]] $Given)

    $kept = @{ ServiceAccount = $installed.Account; ConfigPath = $installed.ConfigPath; JavaHome = $installed.JavaHome; Witness = $installed.IsWitness }
    $agentRule, $webRule = (Get-FirewallScope -Name $firewallRules.Agent), (Get-FirewallScope -Name $firewallRules.WebUi)
    if ($agentRule) {
        # Up to release 0.6.0, the agent's rule has the port of the web UI too.
        $first, $others = $agentRule.Ports
        $kept.Ports = @(@($first) + @(if ($webRule) { $webRule.Ports }) + @($others) | Where-Object { $_ -match '^\d+$' })
    }
    foreach ($name in @($kept.Keys | Where-Object { $kept[$_] -and $_ -notin $Given })) {
        Set-Variable -Name $name -Value $kept[$name] -Scope 1 -WhatIf:$false
    }
}

# Returns the local group of an account that is not an administrator, or else the default.
function Get-KeptGroup {
    $members = @{}
    foreach ($name in $groupSids.Keys) {
        $members[$name] = Test-GroupMember -Name $name
    }
    if ($members.HyperVAdministrators -and -not $members.Administrators) { 'HyperVAdministrators' } else { 'Administrators' }
}

function Test-ConfigurationLine {
    param([string] $Pattern)

    (Test-Path -LiteralPath $ConfigPath -PathType 'Leaf') -and [System.IO.File]::ReadAllText($ConfigPath) -match "(?m)^[^#\r\n]*$Pattern"
}

# Returns the certificate of the HTTPS listener, unless that has to be replaced.
function Get-KeptCertificate {
    if (-not $installed -or "$((Get-Service -Name 'WinRM').Status)" -ne 'Running') {
        return
    }
    $used = @(Get-Listener | ForEach-Object { $_.Thumbprint })
    Find-Certificate -FullName $fullName -Among $used -IsTrusted:(Test-ConfigurationLine -Pattern 'trustedCertificates:')
}

# Returns the remote addresses for a rule. Without -RemoteAddress, an existing rule only gains the other nodes.
function Get-AllowedAddress {
    param([string] $Name)

    if ($RemoteAddress.Count -gt 0) {
        return $RemoteAddress
    }
    $scope = @($Name, $firewallRules.Agent | ForEach-Object { Get-FirewallScope -Name $_ }) | Select-Object -First 1
    if (-not $scope) {
        return @('LocalSubnet') + $peerAddresses
    } elseif ('Any' -in $scope.Addresses -or ('LocalSubnet' -notin $scope.Addresses -and -not $namesPeers)) {
        # The administrator has chosen these, so the nodes of a Windows cluster are not added unasked.
        return $scope.Addresses
    }
    $scope.Addresses + $peerAddresses | Select-Object -Unique
}

# A node that this script makes requires a login, so its web UI is open to every workstation.
function Get-WebAddress {
    $scope = Get-FirewallScope -Name $firewallRules.WebUi
    if ($WebAddress.Count -gt 0) {
        $WebAddress
    } elseif ($scope) {
        $scope.Addresses
    } elseif ($makesNode -and -not $installed -and $RemoteAddress.Count -eq 0) {
        'Any'
    } else {
        $allowed
    }
}
