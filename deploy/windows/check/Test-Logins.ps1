<#
.SYNOPSIS
Runs drover inspect against this machine's own WinRM on port 5985, which it leaves as it is. Part of Test-Zip.ps1.

.DESCRIPTION
Logs in as the current user, and as a temporary local administrator with a right and a wrong password. Throws an error
if a login does not end as it should. Each right login leaves a report and a recording in the output folder.
#>
[CmdletBinding()]
param(
    [Parameter(Mandatory)] [string] $Drover,
    [Parameter(Mandatory)] [string] $OutputFolder
)
$ErrorActionPreference = 'Stop'

function Assert-Inspection {
    param([string] $What, [int[]] $Expected, [string[]] $Arguments)

    # Without the port, a password would be tried over HTTPS first.
    & $Drover inspect "${env:COMPUTERNAME}:5985" @Arguments
    if ($LASTEXITCODE -notin $Expected) {
        throw "drover inspect $What exited with $LASTEXITCODE (expected: $($Expected -join ' or '))"
    }
    Write-Host "ok      drover inspect $What"
}

function Get-OutputOption {
    param([string] $Name)

    '--html', (Join-Path $OutputFolder "$Name.html"), '--record', (Join-Path $OutputFolder "$Name.jsonl")
}

# Whoever prepared the machine may have changed these, and the logins would then prove nothing about a new server.
if ("$((Get-Item -Path 'WSMan:\localhost\Service\AllowUnencrypted').Value)" -ne 'false') {
    throw 'WinRM accepts unencrypted messages, unlike that of a new server'
}
if (-not (Get-NetTCPConnection -LocalPort 5985 -State Listen -ErrorAction SilentlyContinue)) {
    throw 'WinRM does not listen on port 5985, unlike that of a new server'
}

# Both codes mean that the host was read. A lone host may well have findings.
$read = 0, 1
Assert-Inspection -What 'as the current user' -Expected $read -Arguments (Get-OutputOption 'inspect-current-user')

$name = 'drover-inspect'
$password = "$([guid]::NewGuid())-Aa1"
$passwordFile = [IO.Path]::GetTempFileName()
$login = '--user', "$env:COMPUTERNAME\$name", '--password-file', $passwordFile
# Without this value, only the built-in Administrator keeps its rights in a login over the network.
$policy = @{ Path = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Policies\System'; Name = 'LocalAccountTokenFilterPolicy' }
$original = Get-ItemProperty @policy -ErrorAction SilentlyContinue
$null = New-LocalUser -Name $name -Password (ConvertTo-SecureString -String $password -AsPlainText -Force)
try {
    Add-LocalGroupMember -SID 'S-1-5-32-544' -Member $name
    Set-ItemProperty @policy -Value 1
    [IO.File]::WriteAllText($passwordFile, $password)
    Assert-Inspection -What 'with a password' -Expected $read -Arguments ($login + (Get-OutputOption 'inspect-password'))
    [IO.File]::WriteAllText($passwordFile, "not $password")
    Assert-Inspection -What 'with a wrong password' -Expected 6 -Arguments $login
} finally {
    Remove-LocalUser -Name $name
    Remove-Item -LiteralPath $passwordFile
    if ($original) {
        Set-ItemProperty @policy -Value $original.LocalAccountTokenFilterPolicy
    } else {
        Remove-ItemProperty @policy
    }
}
