# Part of Install-Drover.ps1: read-only checks of the host, account, addresses, certificate, Java and delegation.

$localService = 'NT AUTHORITY\LocalService'
# Services know these names in every language, but the lookup of accounts may not.
$sharedAccounts = @{ $localService = 'S-1-5-19'; 'NT AUTHORITY\NetworkService' = 'S-1-5-20' }

function Get-FullName {
    param([string] $Name)

    if ($isInDomain) {
        $Name = "$Name.$($computer.Domain)"
    }
    $Name.ToLowerInvariant()
}

# Workgroups have no managed accounts, so their hosts identify the agent by certificate.
function Assert-Login {
    if ($isInDomain) {
        if ($Workgroup) {
            throw 'This host is in a domain, so the agent uses Kerberos. Omit -Workgroup.'
        } elseif ($ClientCertificateIssuer -or $ClientCertificateSubject) {
            throw 'This host is in a domain, so the agent uses Kerberos. WinRM accepts client certificates only for local users. Omit -ClientCertificateIssuer and -ClientCertificateSubject.'
        }
        return
    } elseif ($makesLogin -or $keepsLogin) {
        return
    }
    if (-not $ClientCertificateIssuer -or -not $ClientCertificateSubject) {
        throw "This host is not in a domain. Join it to the other hosts' domain first, or add -Workgroup."
    }
    if ($null -eq $ServicePassword) {
        throw "WinRM needs a local user's password to map a client certificate to that user. Pass the password of $ServiceAccount with -ServicePassword."
    }
    $stores = @('Root', 'CA' | Where-Object { Test-Path -LiteralPath "Cert:\LocalMachine\$_\$ClientCertificateIssuer" })
    if ($stores.Count -eq 0) {
        throw "Certificate $ClientCertificateIssuer is not in LocalMachine\Root or LocalMachine\CA. Import the certificate that signed the agent's client certificate, or pass another thumbprint."
    }
}

function Assert-System {
    if (-not [System.Environment]::Is64BitProcess) {
        throw 'This PowerShell is 32-bit, so it has no commands for local groups. Run this script in the 64-bit one.'
    }
    $windows = Get-CimInstance -ClassName 'Win32_OperatingSystem'
    if ([version] $windows.Version -lt [version] '10.0.14393') {
        throw "Windows $($windows.Version) is too old. Drover needs Windows Server 2016 (10.0.14393) or newer."
    }
    if ($Witness) {
        return
    }
    if ($null -eq (Get-Service -Name 'vmms' -ErrorAction SilentlyContinue)) {
        throw 'The Hyper-V role is missing (no vmms service). Install it (Install-WindowsFeature Hyper-V -IncludeManagementTools -Restart; on Windows 11, Enable-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V -All), then run this script again. A witness does not need Hyper-V: to install one, add -Witness.'
    }
    if ($null -eq (Get-Command -Name 'Get-VMHost' -ErrorAction SilentlyContinue)) {
        throw 'The Hyper-V PowerShell module is missing. Install it (Install-WindowsFeature Hyper-V-PowerShell), then run this script again.'
    }
}

# A local administrator's own domain is the computer.
function Get-DefaultAccount {
    if ($Witness) {
        return $localService
    } elseif ($makesLogin) {
        return "$env:COMPUTERNAME\drover"
    }
    $domain = if ($env:USERDOMAIN -ne $env:COMPUTERNAME) { $env:USERDOMAIN } else { $computer.Domain }
    "$domain\drover`$"
}

function Get-AccountSid {
    if ($sharedAccounts.ContainsKey($ServiceAccount)) {
        return $sharedAccounts[$ServiceAccount]
    }
    try {
        $account = [System.Security.Principal.NTAccount]::new($ServiceAccount)
        $account.Translate([System.Security.Principal.SecurityIdentifier]).Value
    } catch {
        $option = if ($isForRolesOnly) { ' with -NoDelegation' }
        throw "The account $ServiceAccount was not found. Have a domain administrator run Initialize-DroverDomain.ps1$option, or check the name (DOMAIN\name; a group managed service account ends in `$), and that a domain controller can be reached. $_"
    }
}

# Whoever can change the programs gets the rights of the service and of the shutdown script. A new folder in C:\ lets
# every user do that.
function Assert-PackageFolder {
    # Everyone, Interactive, Authenticated Users, Users and Domain Users.
    $everybody = '^S-1-(1-0|5-4|5-11|5-32-545|5-21-.*-513)$'
    # Write, append, delete a child, delete, change permissions, take ownership, and the generic rights that include them.
    $changes = 0x2 -bor 0x4 -bor 0x40 -bor 0x10000 -bor 0x40000 -bor 0x80000 -bor 0x10000000 -bor 0x40000000
    foreach ($rule in (Get-Acl -LiteralPath $root).GetAccessRules($true, $true, [System.Security.Principal.SecurityIdentifier])) {
        if ("$($rule.AccessControlType)" -eq 'Allow' -and "$($rule.IdentityReference)" -match $everybody -and ([int] $rule.FileSystemRights -band $changes)) {
            throw "Every user can change the files in $root, and could take control of this machine through them. Unpack the zip in C:\Program Files, and run the installer from there."
        }
    }
}

# Only SYSTEM, which is an administrator anyway, a user and a single service may get a host's rights.
function Assert-OwnAccount {
    param([string] $Sid)

    if (-not $Witness -and $Sid -notmatch '^S-1-5-(18$|21-|80-\d+-)') {
        throw "$ServiceAccount is shared, so other programs would get control of this host too. Specify another account with -ServiceAccount: the one from Initialize-DroverDomain.ps1, or 'NT AUTHORITY\SYSTEM', which is the computer's account on the network."
    }
}

# Managed and built-in accounts have no password, and an installed service keeps the one it has.
function Assert-Password {
    param([string] $Sid)

    $isUser = $Sid -like 'S-1-5-21-*' -and $ServiceAccount -notlike '*$'
    if ($isUser -and $null -eq $ServicePassword -and -not ($installed -and $installed.Account -eq $ServiceAccount)) {
        throw "$ServiceAccount is not a managed account, so the service needs its password. Pass it with -ServicePassword."
    }
}

# A witness, or a host in another room, may be in another subnet.
function Get-PeerAddress {
    foreach ($name in @($OtherHosts + $WitnessHost | Where-Object { $_ })) {
        try {
            [System.Net.Dns]::GetHostAddresses($name) | ForEach-Object { "$_" -replace '%.*' }
        } catch {
            Write-Warning "The address of $name is not known, so the firewall allows that host only if it is in a local subnet."
        }
    }
}

function Assert-RemoteAddress {
    param([string[]] $Address)

    $keywords = 'Any|LocalSubnet|DNS|DHCP|WINS|DefaultGateway|Internet|Intranet|IntranetRemoteAccess|PlayToDevice'
    $wrong = @($Address -notmatch "^([\d./-]+|[\da-f]*:[\da-f:./-]+|($keywords)[46]?)`$")
    if ($wrong.Count -gt 0) {
        throw "The firewall does not accept $($wrong -join ', '). It takes addresses, subnets, ranges or LocalSubnet, not host names."
    }
}

# Returns the thumbprint of the certificate for WinRM that lasts longest, if the host has any that it trusts.
# The agent warns of one that ends within 30 days.
function Find-Certificate {
    param([string] $FullName, [string[]] $Among, [switch] $IsTrusted)

    $isLimited = $PSBoundParameters.ContainsKey('Among')
    $all = Get-ChildItem -Path 'Cert:\LocalMachine\My' | Where-Object { -not $isLimited -or $_.Thumbprint -in $Among }
    foreach ($certificate in @($all | Sort-Object -Property 'NotAfter' -Descending)) {
        try {
            Assert-Certificate -Thumbprint $certificate.Thumbprint -FullName $FullName
        } catch {
            continue
        }
        if ($certificate.NotAfter -gt (Get-Date).AddDays(60) -and ($IsTrusted -or $certificate.Verify())) {
            return $certificate.Thumbprint
        }
    }
}

function Assert-Certificate {
    param([string] $Thumbprint, [string] $FullName)

    $path = "Cert:\LocalMachine\My\$Thumbprint"
    if (-not (Test-Path -LiteralPath $path)) {
        throw "Certificate $Thumbprint is not in LocalMachine\My. Import it with its private key, or pass another thumbprint."
    }
    $certificate = Get-Item -LiteralPath $path
    $names = @($certificate.DnsNameList | ForEach-Object { $_.Unicode.ToLowerInvariant() })
    if ($FullName -notin $names) {
        throw "Certificate $Thumbprint is for $($names -join ', '), but the other hosts connect to $FullName. Get a certificate with that subject alternative name."
    }
    if (-not $certificate.HasPrivateKey) {
        throw "Certificate $Thumbprint has no private key here. Import it with its key (a .pfx file)."
    }
    # A certificate that lists no purpose serves all of them.
    $purposes = @($certificate.EnhancedKeyUsageList | ForEach-Object { $_.ObjectId })
    if ($purposes.Count -gt 0 -and '1.3.6.1.5.5.7.3.1' -notin $purposes) {
        throw "Certificate $Thumbprint is not for server authentication, which WinRM requires. Get one that is."
    }
    if ($certificate.NotAfter -lt (Get-Date)) {
        throw "Certificate $Thumbprint has expired. Get a new one and pass its thumbprint."
    }
}

# The launcher checks only the Java that runs it, and prefers the package's runtime to -JavaHome.
function Assert-JavaHome {
    $release = "$JavaHome\release"
    $text = if (Test-Path -LiteralPath $release) { Get-Content -LiteralPath $release -Raw }
    if ("$text" -notmatch '(?m)^JAVA_VERSION="((\d+)[^"]*)"') {
        Write-Warning "The version of -JavaHome was not checked, because $release does not name it. Drover needs Java 25 or newer."
    } elseif ([int] $Matches[2] -lt 25) {
        throw "Java $($Matches[1]) in $JavaHome is too old. Specify Java 25 or newer with -JavaHome."
    }
}

# Returns false if the domain shows that delegation is missing.
function Test-Delegation {
    param([string] $FullName)

    try {
        $found = Find-ComputerAccount -Filter "dNSHostName=$FullName"
    } catch {
        # A local administrator or a remote session may have no access to the domain. The service must still start.
        Write-Warning "Delegation was not checked; use drover host verify. $_"
        return $true
    }
    if ($null -eq $found) {
        Write-Warning "Delegation was not checked: no computer named $FullName was found in the domain."
        return $true
    }
    $granted = @($found.Properties['msds-allowedtodelegateto'])
    $wanted = @(foreach ($other in $OtherHosts) {
            foreach ($service in @('Microsoft Virtual System Migration Service', 'cifs')) {
                "$service/$other"
                "$service/$(($other -split '\.')[0])"
            }
        })
    $missing = @($wanted | Where-Object { $_ -notin $granted })
    $anyProtocol = Test-ProtocolTransition -Account $found
    if ($missing.Count -gt 0 -or -not $anyProtocol) {
        Write-Warning "VMs cannot be live migrated from this host yet: a domain administrator must run Initialize-DroverDomain.ps1. Missing: $($missing -join ', ')$(if (-not $anyProtocol) { ' (and: use any authentication protocol)' })"
        return $false
    }
    $true
}
