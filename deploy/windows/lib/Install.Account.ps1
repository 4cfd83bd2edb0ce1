# Part of Install-Drover.ps1: grants the service account's rights and protects the data folder.

# Calls secedit with a folder for its files. Returns what the script block returns.
function Use-Secedit {
    param([scriptblock] $Action)

    $folder = Join-Path -Path ([System.IO.Path]::GetTempPath()) -ChildPath ([System.Guid]::NewGuid().ToString())
    New-Item -Path $folder -ItemType 'Directory' | Out-Null
    try {
        & $Action (Join-Path -Path $env:SystemRoot -ChildPath 'System32\secedit.exe') $folder
    } finally {
        Remove-Item -LiteralPath $folder -Recurse -Force
    }
}

function Get-ServiceLogonHolder {
    Use-Secedit -Action {
        param([string] $Secedit, [string] $Folder)

        $exported = Join-Path -Path $Folder -ChildPath 'now.inf'
        # Without /db, secedit reads the system's own database. A new one would not list the present holders.
        & $Secedit '/export' '/cfg' $exported '/areas' 'USER_RIGHTS' | Out-Null
        if ($LASTEXITCODE -ne 0) {
            throw "Could not read user rights (secedit exited with $LASTEXITCODE). Grant $ServiceAccount 'Log on as a service' by policy."
        }
        Get-Content -LiteralPath $exported | Where-Object { $_ -match '^SeServiceLogonRight\s*=' } |
            ForEach-Object { ($_ -split '=', 2)[1].Trim() -split '\s*,\s*' } | Where-Object { $_ }
    }
}

# Secedit lists a local account by its name.
function Test-ServiceLogon {
    param([string] $Sid)

    [bool] (Get-ServiceLogonHolder | Where-Object { $_ -in "*$Sid", $ServiceAccount, $ServiceAccount.Split('\')[1] })
}

function Grant-ServiceLogon {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Sid)

    if (-not $PSCmdlet.ShouldProcess($ServiceAccount, 'grant the right to log on as a service') -or (Test-ServiceLogon -Sid $Sid)) {
        return
    }
    Set-ServiceLogonHolder -Holder (@(Get-ServiceLogonHolder) + "*$Sid")
}

function Set-ServiceLogonHolder {
    param([string[]] $Holder)

    $text = @(
        '[Unicode]'
        'Unicode=yes'
        '[Version]'
        'signature="$CHICAGO$"'
        'Revision=1'
        '[Privilege Rights]'
        "SeServiceLogonRight = $($Holder -join ',')"
    )
    Use-Secedit -Action {
        param([string] $Secedit, [string] $Folder)

        $wanted = Join-Path -Path $Folder -ChildPath 'wanted.inf'
        Set-Content -LiteralPath $wanted -Value $text -Encoding 'Unicode'
        & $Secedit '/configure' '/db' (Join-Path -Path $Folder -ChildPath 'rights.sdb') '/cfg' $wanted '/areas' 'USER_RIGHTS' | Out-Null
        if ($LASTEXITCODE -ne 0) {
            throw "Could not grant the logon right (secedit exited with $LASTEXITCODE). Grant $ServiceAccount 'Log on as a service' by policy."
        }
    }
}

function Add-ToGroup {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Sid)

    if (-not $PSCmdlet.ShouldProcess("local group $Group", "add $ServiceAccount")) {
        return
    }
    try {
        Add-LocalGroupMember -SID $groupSids[$Group] -Member $Sid
    } catch {
        if ($_.FullyQualifiedErrorId -notlike 'MemberExists*') {
            throw
        }
    }
}

# The folder holds the node's promises and a configuration that points to key files. No one else needs to read it.
function Protect-DataFolder {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Sid)

    if (-not $PSCmdlet.ShouldProcess($dataFolder, "restrict to SYSTEM, Administrators and $ServiceAccount")) {
        return
    }
    New-Item -Path $dataFolder -ItemType 'Directory' -Force | Out-Null
    # Administrators take ownership, because any user may create this folder first and an owner can grant itself access.
    # P stops the inheritance from ProgramData. Each entry passes full access on to files and subfolders.
    $security = Get-Acl -LiteralPath $dataFolder
    $security.SetSecurityDescriptorSddlForm("O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;FA;;;$Sid)", 'Owner, Access')
    Set-Acl -LiteralPath $dataFolder -AclObject $security
}
