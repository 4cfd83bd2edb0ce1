# The local groups that give the service's account control of this host.

# Use well-known SIDs because Windows localizes group names.
$groupSids = @{ Administrators = 'S-1-5-32-544'; HyperVAdministrators = 'S-1-5-32-578' }

# Takes a name or a SID.
function Remove-FromGroup {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Member)

    foreach ($name in $groupSids.Keys) {
        if ($PSCmdlet.ShouldProcess("local group $name", "remove the service's former account, $Member")) {
            try {
                Remove-LocalGroupMember -SID $groupSids[$name] -Member $Member
            } catch {
                if ($_.FullyQualifiedErrorId -notlike 'MemberNotFound*') {
                    Write-Warning "The service's former account may still be in the group $name. $_ Run: Remove-LocalGroupMember -SID $($groupSids[$name]) -Member '$Member'"
                }
            }
        }
    }
}
