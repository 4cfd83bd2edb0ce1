# Grants and revokes the right to close a failed host's files on a file server. Windows reserves NetFileEnum and
# NetFileClose for administrators, so this is asked for separately, and -Force does not grant it.

# Has a line "SERVER SID" for each membership that this host's installation has added.
$grantsFile = Join-Path -Path $dataFolder -ChildPath 'file-server-rights.txt'

# Returns whether the account was an administrator of the server before the action.
function Invoke-FileServerGroup {
    param([string] $Server, [string] $Sid, [ValidateSet('Test', 'Add', 'Remove')] [string] $Action)

    Invoke-Command -ComputerName $Server -ArgumentList $Sid, $Action -ScriptBlock {
        param([string] $Sid, [string] $Action)

        if ((Get-CimInstance -ClassName 'Win32_ComputerSystem' -ErrorAction Stop).DomainRole -ge 4) {
            throw 'The file server is a domain controller, whose administrators control the whole domain.'
        }
        $administrators = 'S-1-5-32-544'
        $isMember = [bool] (Get-LocalGroupMember -SID $administrators -ErrorAction Stop | Where-Object { "$($_.SID)" -eq $Sid })
        if ($Action -eq 'Add' -and -not $isMember) {
            Add-LocalGroupMember -SID $administrators -Member $Sid -ErrorAction Stop
        } elseif ($Action -eq 'Remove' -and $isMember) {
            Remove-LocalGroupMember -SID $administrators -Member $Sid -ErrorAction Stop
        }
        $isMember
    }
}

function Grant-HandleClosing {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Server, [string] $Account, [string] $Sid, [bool] $IsAllowed, [bool] $MayAsk)

    # On the server, the SID of a built-in account would mean that server's own account.
    if ($Sid -notlike 'S-1-5-21-*' -or -not $PSCmdlet.ShouldProcess($Server, "make $Account an administrator, if you allow it")) {
        return
    }
    $explanation = @(
        "$Server keeps a failed host's files open for minutes or hours, and its VMs wait. Drover can close those files if"
        "$Account is an administrator of $Server. That right allows everything on $Server, including reading, changing"
        'and closing the files of all its shares. Every administrator of a Hyper-V host can act as this account.'
    ) -join "`n"
    $commands = @(
        "To grant it later, run on ${Server}:"
        "  Windows: Add-LocalGroupMember -SID S-1-5-32-544 -Member '$Account'"
        "  Samba:   net sam addmem 'BUILTIN\Administrators' '$Account'"
    ) -join "`n"
    try {
        if (Invoke-FileServerGroup -Server $Server -Sid $Sid -Action 'Test') {
            return
        }
        Write-Information -MessageData $explanation -InformationAction 'Continue'
        if (-not ($IsAllowed -or ($MayAsk -and (Read-Host -Prompt "Make $Account an administrator of ${Server}? [y/N]") -in 'y', 'yes'))) {
            Write-Information -MessageData "The right was not granted. $commands" -InformationAction 'Continue'
            return
        }
        # Recorded first, so that an interruption leaves no right that the uninstaller does not know.
        Add-Content -LiteralPath $grantsFile -Value "$Server $Sid"
        $null = Invoke-FileServerGroup -Server $Server -Sid $Sid -Action 'Add'
    } catch {
        Write-Warning "The right to close files on $Server could not be checked or granted. $_`n$explanation`n$commands"
    }
}

function Get-RecordedGrant {
    if (Test-Path -LiteralPath $grantsFile) {
        Get-Content -LiteralPath $grantsFile | Where-Object { $_ } | Sort-Object -Unique
    }
}

# Names the server's own command, which still works after -RemoveData has deleted the record.
function Write-KeptGrant {
    foreach ($grant in @(Get-RecordedGrant)) {
        $server, $sid = $grant.Split(' ')
        Write-Warning "Drover's account stays an administrator of $server, because other hosts may need that for failovers. When no host is left, run there: Remove-LocalGroupMember -SID S-1-5-32-544 -Member $sid"
    }
}

function Revoke-HandleClosing {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param()

    foreach ($grant in @(Get-RecordedGrant)) {
        $server, $sid = $grant.Split(' ')
        if (-not $PSCmdlet.ShouldProcess($server, "remove the account of all Drover agents from Administrators")) {
            continue
        }
        try {
            $null = Invoke-FileServerGroup -Server $server -Sid $sid -Action 'Remove'
            $others = @(Get-Content -LiteralPath $grantsFile) -ne $grant
            Set-Content -LiteralPath $grantsFile -Value ($others -join "`r`n")
            Write-Output "Drover's account is no longer an administrator of $server. If other hosts remain in the cluster, run Install-Drover.ps1 -AllowClosingHandles on one of them."
        } catch {
            Write-Warning "Drover's account may still be an administrator of $server. $_ Run there: Remove-LocalGroupMember -SID S-1-5-32-544 -Member $sid"
        }
    }
}
