# Joins the stand-in to the emulated Hyper-V hosts that the file $env:EMULATED_HOSTS describes, if there is one.

function Get-ControlUrl([string] $Path) { (Get-Content $env:EMULATED_HOSTS -Raw | ConvertFrom-Json).control + $Path }

function Send-Control([string] $Path, [hashtable] $Values) {
    $query = $Values.Keys | ForEach-Object { "$_=$([uri]::EscapeDataString($Values[$_] -is [bool] ? "$($Values[$_])".ToLower() : $Values[$_]))" }
    $null = Invoke-RestMethod -Method Post -NoProxy "$(Get-ControlUrl $Path)?$($query -join '&')"
}

# ConfigurationLocation is the local folder behind the emulated share, so that scripts can read the VM's files.
function Get-EmulatedVm([string] $Name) {
    $mounts = (Get-Content $env:EMULATED_HOSTS -Raw | ConvertFrom-Json).mounts
    $vms = (Invoke-RestMethod -NoProxy (Get-ControlUrl 'vms')).$Name
    foreach ($vm in $vms) {
        $vm | Add-Member ConfigurationLocation $vm.Path.Replace('\\fs', $mounts.$Name.'\\fs').Replace('\', '/')
    }
    $vms
}

function Test-ShareAccess([string] $Account) {
    $directory.ShareAccess[$Account] -eq 'Full' -and (Get-Content "$env:STAND_IN/folder-rights") -contains "${Account}:(OI)(CI)F"
}

# Gives each emulated host just what its stand-in has been given.
function Sync-Emulator {
    if (-not $env:EMULATED_HOSTS) { return }
    foreach ($name in @($machines.Keys) -like 'hv*') {
        $own = $machines[$name]
        $listener = $own.WSMan['WSMan:\localhost\Listener\HTTPS*']
        $rule = $own.Rules['Drover-Migration']
        $delegation = $directory.Computers[$name]
        Send-Control 'host/setup' @{
            host          = $name
            listener      = $null -ne $listener -and $own.Certificates.ContainsKey("Cert:\LocalMachine\Root\$($listener.CertificateThumbprint)")
            administrator = [bool] ($own.Members -match '^S-1-5-32-544 S-1-5-21-(1-2-3-4|7-8-9-2)$')
            # This also opens the Cluster Shared Volumes, for which nobody has to grant rights.
            share         = $own.WindowsNodes.Count -gt 0 -or ((Test-ShareAccess 'CORP\drover$') -and (Test-ShareAccess "CORP\$name`$"))
            delegation    = $delegation.TrustedToAuthForDelegation -and [bool] ($delegation['msDS-AllowedToDelegateTo'] -like '*Migration Service/*')
            # No domain controller answered when its adapters came up.
            firewall      = $null -ne $rule -and $rule.Profile -in 'Any', 'Public'
            log           = [bool] (@($own.Registry.Keys) -like '*VMMS-Admin')
            migration     = $own.VMHost.VirtualMachineMigrationEnabled
            kerberos      = $own.VMHost.VirtualMachineMigrationAuthenticationType -eq 'Kerberos'
            # The installer ignores loopback addresses, so the mock has 192.0.2.x where an emulated host has 127.0.2.x.
            networks      = ($own.Networks -replace '^192\.0\.2\.', '127.0.2.') -join ','
        }
    }
}
