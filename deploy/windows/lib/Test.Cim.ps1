# Part of Test-DroverHost.ps1: Hyper-V queries, method calls and jobs.

function Invoke-Query {
    param([string] $Query, [string] $From = $namespace)

    Invoke-Recorded -Request ([ordered] @{ kind = 'enumerate'; namespace = $From; wql = (Protect-Value -Field 'Filter' -Text $Query) }) -Action {
        Get-CimInstance -Namespace $From -Query $Query
    }
}

# With -At, calls the method on that host. The instance must come from the same host.
function Invoke-Method {
    param($Instance, [string] $Method, [hashtable] $Arguments = @{}, [string] $At = '')

    $request = [ordered] @{
        kind      = 'invoke'
        namespace = $namespace
        class     = $Instance.CimSystemProperties.ClassName
        method    = $Method
        arguments = @($Arguments.Keys | Sort-Object | ForEach-Object {
                [ordered] @{ name = $_; value = ConvertTo-Value -Field $_ -Value $Arguments[$_] }
            })
    }
    $call = @{ InputObject = $Instance; MethodName = $Method; Arguments = $Arguments }
    if ($At) {
        $request.at = Protect-Text -Text $At
        $call.ComputerName = $At
    }
    Invoke-Recorded -Request $request -Action { Invoke-CimMethod @call }
}

# Returns a method's output parameter, or nothing if the method failed or has no such output.
function Get-Output {
    param($Result, [string] $Name)

    if ($null -ne $Result -and $Result.PSObject.Properties[$Name]) {
        $Result.PSObject.Properties[$Name].Value
    }
}

# Records a method's job until it ends, then its errors. At CancelAt percent, requests Terminate and then Kill.
# Returns true if the job, or a method without a job, succeeded.
function Watch-Job {
    param($Result, [int] $CancelAt = 101)

    $returned = Get-Output -Result $Result -Name 'ReturnValue'
    $reference = Get-Output -Result $Result -Name 'Job'
    if ($returned -ne 4096 -or $null -eq $reference) {
        return $returned -eq 0
    }
    $last = @{ State = 0; Cancelled = $false }
    $ended = Wait-Until -Condition {
        $job = @(Invoke-Recorded -Request ([ordered] @{ kind = 'get'; class = $reference.CimSystemProperties.ClassName }) -Action {
                Get-CimInstance -InputObject $reference
            })
        if ($job.Count -ne 1) {
            return $true
        }
        $last.State = $job[0].JobState
        if (-not $last.Cancelled -and $job[0].PercentComplete -ge $CancelAt -and $job[0].PercentComplete -lt 100) {
            $last.Cancelled = $true
            foreach ($way in @('Terminate', 'Kill')) {
                Invoke-Method -Instance $reference -Method 'RequestStateChange' -Arguments @{ RequestedState = [uint16] $jobRequest[$way] } | Out-Null
            }
        }
        # States up to 6 mean the job is still in progress.
        $last.State -gt 6
    }
    Invoke-Method -Instance $reference -Method 'GetErrorEx' | Out-Null
    $ended -and $last.State -in @(7, 32768)
}

# Returns a Hyper-V service of this host, or of the host given with -At.
function Get-HyperVService {
    param([ValidateSet('Management', 'Migration')] [string] $Name, [string] $At = '')

    $query = @{ Namespace = $namespace; ClassName = "Msvm_VirtualSystem${Name}Service" }
    if ($At) {
        $query.ComputerName = $At
    }
    Get-CimInstance @query
}

# Polls every 200 ms until the condition holds. Returns false after the deadline.
function Wait-Until {
    param([scriptblock] $Condition)

    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    while (-not (& $Condition)) {
        if ($watch.Elapsed -gt $deadline) {
            return $false
        }
        Start-Sleep -Milliseconds 200
    }
    $true
}

function Get-TestComputer {
    $name = $TestVM.Replace('\', '\\').Replace("'", "\'")
    $found = @(Invoke-Query -Query "SELECT * FROM Msvm_ComputerSystem WHERE ElementName = '$name'")
    if ($found.Count -ne 1) {
        throw "Found $($found.Count) VMs named $TestVM on this host. -TestVM must match exactly one."
    }
    $found[0]
}
