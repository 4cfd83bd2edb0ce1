# For "drover-sim bench answers": prints how long each cmdlet takes in an open session.
param([string] $Module, [string] $Agent, [string] $CredentialFile, [string] $Node, [string] $VM, [int] $Runs)

$ErrorActionPreference = 'Stop'
Import-Module -Name $Module
$null = Connect-DroverCluster -Agent $Agent -CredentialFile $CredentialFile

$questions = [ordered] @{
    'Get-DroverCluster'      = { Get-DroverCluster }
    'Get-DroverNode NODE'    = { Get-DroverNode -Name $Node }
    'Get-DroverVM'           = { Get-DroverVM }
    'Get-DroverVM VM'        = { Get-DroverVM -Name $VM }
    'Get-DroverCapacity'     = { Get-DroverCapacity }
    'Get-DroverEvent'        = { Get-DroverEvent }
    'Get-DroverIncident'     = { Get-DroverIncident }
    'Get-DroverAvailability' = { Get-DroverAvailability }
}

# The first run compiles the module's functions, and is not counted.
foreach ($run in 0..$Runs) {
    foreach ($name in $questions.Keys) {
        $watch = [System.Diagnostics.Stopwatch]::StartNew()
        $null = & $questions[$name]
        if ($run -gt 0) {
            "POWERSHELL`t$name`t$($watch.ElapsedMilliseconds)"
        }
    }
}
