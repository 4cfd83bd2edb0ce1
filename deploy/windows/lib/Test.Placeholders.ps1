# Part of Test-DroverHost.ps1: anonymises recorded text.

# Properties that identify a site, with their placeholder kind. $ownValue matches them in WinRM's XML.
$ownProperties = @{
    UserName              = 'user'
    Owner                 = 'user'
    PrimaryOwnerName      = 'user'
    RegisteredUser        = 'user'
    Organization          = 'organization'
    CSName                = 'host'
    DNSHostName           = 'host'
    DestinationHost       = 'host'
    SerialNumber          = 'serial'
    BIOSSerialNumber      = 'serial'
    ChassisSerialNumber   = 'serial'
    BaseBoardSerialNumber = 'serial'
}
$ownValue = "(<(?:\w+:)?($($ownProperties.Keys -join '|'))(?:\s[^<>]*)?>)([^<>]+)(?=</)"

function Get-Placeholder {
    param([string] $Kind, [string] $Text)

    $key = $Text.ToLowerInvariant()
    if (-not $state.Placeholders.ContainsKey($key)) {
        $number = 1 + @($state.Placeholders.Values | Where-Object { $_ -like "$Kind-*" }).Count
        $state.Placeholders[$key] = "$Kind-$number"
    }
    $state.Placeholders[$key]
}

function Initialize-Placeholder {
    $system = Get-CimInstance -ClassName 'Win32_ComputerSystem'
    $names = @(
        , @('host', $OtherHost)
        , @('host', "$($system.DNSHostName).$($system.Domain)")
        , @('host', ($OtherHost -split '\.')[0])
        , @('host', $env:COMPUTERNAME)
        , @('domain', $system.Domain)
        , @('domain', $env:USERDOMAIN)
        , @('user', $env:USERNAME)
    )
    foreach ($pair in $names) {
        if ($pair[1]) {
            Get-Placeholder -Kind $pair[0] -Text $pair[1] | Out-Null
        }
    }
    # Longest first, because a host's full name contains its short name.
    $state.Known = @($state.Placeholders.Keys | Sort-Object -Property 'Length' -Descending)
}

# Replaces a whole property value that names a user, host or machine; an account's domain and user are replaced
# separately. Other occurrences stay, because an organisation's name may match unrelated text in a record.
function Get-ValuePlaceholder {
    param([string] $Kind, [string] $Text)

    if ($Text -match '^(?:NT AUTHORITY|NT VIRTUAL MACHINE|BUILTIN)\\') {
        return $Text
    }
    if ($Kind -eq 'user' -and $Text -match '^([^\\]+)\\([^\\]+)$') {
        return "$(Get-Placeholder -Kind 'domain' -Text $Matches[1])\$(Get-Placeholder -Kind 'user' -Text $Matches[2])"
    }
    Get-Placeholder -Kind $Kind -Text $Text
}

function Protect-Text {
    param([AllowEmptyString()] [string] $Text)

    $result = [regex]::Replace($Text, $ownValue, {
            param($match)
            $match.Groups[1].Value + (Get-ValuePlaceholder -Kind $ownProperties[$match.Groups[2].Value] -Text $match.Groups[3].Value)
        })
    foreach ($name in $state.Known) {
        $pattern = '(?i)(?<![A-Za-z0-9])' + [regex]::Escape($name) + '(?![A-Za-z0-9])'
        $result = [regex]::Replace($result, $pattern, $state.Placeholders[$name])
    }
    $kinds = [ordered] @{
        # setspn prints the domain in parts, as DC=corp,DC=example.
        domain     = '(?<=\bDC=)(?!domain-\d)[\w-]+'
        sid        = 'S-1-5-21-\d+-\d+-\d+-\d+'
        address    = '(?<![\d.])\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?![\d.])'
        thumbprint = '(?<![0-9A-Fa-f])(?:[0-9A-Fa-f]{40})(?![0-9A-Fa-f])'
    }
    foreach ($kind in $kinds.Keys) {
        $result = [regex]::Replace($result, $kinds[$kind], { param($match) Get-Placeholder -Kind $kind -Text $match.Value })
    }
    $result
}
