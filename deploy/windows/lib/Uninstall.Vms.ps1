# Part of Uninstall-Drover.ps1: gives VMs back the automatic actions that the agent has noted in their notes.

function Restore-AutomaticAction {
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param()

    $note = '(?m)^Drover: the automatic (start|recovery) action was (\d) .*\n?'
    $properties = @{ start = 'AutomaticStartupAction'; recovery = 'AutomaticRecoveryAction' }
    foreach ($vm in @(Get-VM | Where-Object { $_.Notes -match $note })) {
        # Its definition is gone, so it may be what a failover has left behind.
        if ("$($vm.State)" -like '*Critical') {
            Write-Warning "VM '$($vm.Name)' is left as it is, because this host cannot read its files."
            continue
        } elseif (-not $PSCmdlet.ShouldProcess("VM '$($vm.Name)'", 'give it its automatic start and recovery actions back')) {
            continue
        }
        $values = [regex]::Matches($vm.Notes, $note) | ForEach-Object {
            "<PROPERTY NAME=""$($properties[$_.Groups[1].Value])"" TYPE=""uint16""><VALUE>$($_.Groups[2].Value)</VALUE></PROPERTY>"
        }
        $key = "<PROPERTY NAME=""InstanceID"" TYPE=""string""><VALUE>Microsoft:$("$($vm.Id)".ToUpperInvariant())</VALUE></PROPERTY>"
        # Set-VM has no parameter for the recovery action.
        $service = Get-CimInstance -Namespace 'root\virtualization\v2' -ClassName 'Msvm_VirtualSystemManagementService'
        $result = Invoke-CimMethod -InputObject $service -MethodName 'ModifySystemSettings' -Confirm:$false -Arguments @{
            SystemSettings = "<INSTANCE CLASSNAME=""Msvm_VirtualSystemSettingData"">$key$(-join $values)</INSTANCE>"
        }
        if ($result.ReturnValue -in 0, 4096) {
            Set-VM -VM $vm -Notes ($vm.Notes -replace $note).TrimEnd() -Confirm:$false
        } else {
            Write-Warning "VM '$($vm.Name)' does not start by itself (Hyper-V returned $($result.ReturnValue)). Its notes say what it did before."
        }
    }
}
