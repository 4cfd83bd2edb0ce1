# Part of Test-DroverHost.ps1: the order of the self-test. Its checks and its report are in "drover host smoke-test".

# The name of the test's cluster, account, client certificate, guardian, share, task and VM folder.
$testName = 'drover-self-test'
$testConfig = Join-Path -Path $dataFolder -ChildPath 'agent.yaml'
$logFolder = Join-Path -Path $OutputFolder -ChildPath 'logs'
$resultFile = Join-Path -Path $logFolder -ChildPath 'results.jsonl'
$testLog = Join-Path -Path $logFolder -ChildPath 'self-test.log'
# Drover takes any folder in ClusterStorage for shared storage.
$volumeFolder = Join-Path -Path $env:SystemDrive -ChildPath 'ClusterStorage'
$vmFolder = Join-Path -Path $volumeFolder -ChildPath $testName

# After Ctrl+C, writing to the output stream would end the clean-up.
function Write-TestLine {
    param([string] $Text)

    Write-Information -MessageData $Text -InformationAction 'Continue'
}

# A full disk must not stop the clean-up.
function Add-TestLog {
    param([string] $Text, [string] $File = $testLog)

    try {
        [System.IO.File]::AppendAllText($File, "$Text`n")
    } catch {
        Write-Warning "$File cannot be written. $_"
    }
}

# Assumption.java has the names.
function Add-TestResult {
    param([string] $Assumption, [string] $Status, [string] $Detail)

    Add-TestLog -File $resultFile -Text (ConvertTo-Json -InputObject @{ assumption = $Assumption; status = $Status; detail = $Detail } -Compress)
}

# Returns whether the step succeeded. With -Assumption, the step's output or error becomes that row of the report.
function Invoke-TestStep {
    param([string] $Title, [scriptblock] $Step, [string] $Assumption)

    Write-TestLine -Text "$Title..."
    try {
        $observed = @(& $Step) -join "`n"
        $verdict = 'CONFIRMED'
    } catch {
        $observed = "$_"
        $verdict = 'CONTRADICTED'
        Write-Warning "$Title failed. $observed"
        Add-TestLog -Text $_.ScriptStackTrace
    }
    Add-TestLog -Text "${Title}: $observed"
    if ($Assumption) {
        Add-TestResult -Assumption $Assumption -Status $verdict -Detail $observed
    }
    $verdict -eq 'CONFIRMED'
}

function Invoke-TestPart {
    param([string] $Part, [string] $Failure = "The part $Part did not finish")

    # A trailing backslash would escape the closing quote.
    $folder = $OutputFolder -replace '\\$', '\.'
    Invoke-Drover -Failure $Failure -Argument 'host', 'smoke-test', '--self-test', $Part, '--config', """$testConfig""", '--output-folder', """$folder"""
}

# Returns why not even a clean-up may run, or nothing.
function Get-TestRefusal {
    $isInstalled = (Test-Path -LiteralPath $testConfig) -or $null -ne (Get-Service -Name $serviceName -ErrorAction SilentlyContinue)
    $isOwn = (Test-Path -LiteralPath $journalFile) -and (Test-Path -LiteralPath $testConfig) -and
        [System.IO.File]::ReadAllText($testConfig) -match "(?m)^cluster: '$testName'"
    if ($isInstalled -and -not $isOwn) {
        'Drover is installed on this host. To test the failover of Drover''s own VMs, use: drover host test-failover'
    }
    if (Test-WindowsClusterNode) {
        'This host is a node of a Windows failover cluster. Run this script without -SelfTest, which changes nothing.'
    }
    if (Test-Path -LiteralPath 'Variable:PSSenderInfo') {
        'The test stops WinRM, which would end this remote session. Use the console or Remote Desktop.'
    }
    if (-not [System.Environment]::Is64BitProcess) {
        'This PowerShell is 32-bit. Use the 64-bit one.'
    }
}

# Returns why a new test cannot start, or nothing. The clean-up deletes these things, so they must not be the user's.
function Get-TestObstacle {
    if (Test-Path -LiteralPath $journalFile) {
        return 'An earlier self-test was not cleaned up. Run this command with -CleanUp first.'
    }
    $dataFolder, $vmFolder | Where-Object { Test-Path -LiteralPath $_ } | ForEach-Object { "The folder $_ exists. Move it away." }
    if (Get-LocalUser -Name $testName -ErrorAction SilentlyContinue) {
        "The local user $testName exists."
    }
    if (Get-SmbShare -Name $testName -ErrorAction SilentlyContinue) {
        "The share $testName exists."
    }
    $hostName = (Get-CimInstance -ClassName 'Win32_ComputerSystem').DNSHostName
    if ($hostName -notmatch '^(?![0-9]+$)[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?$') {
        "Drover does not support the host name $hostName. Use up to 15 letters, digits and hyphens (Rename-Computer)."
    }
    Get-VM | Where-Object { "$($_.State)" -notmatch '^(Off|Saved)' } | ForEach-Object { "VM '$($_.Name)' is $($_.State). Shut it down or save it." }
}

function Confirm-SelfTest {
    Write-TestLine -Text (@(
            'The self-test will make these changes, and undo them at the end:'
            "  - create the local administrator $testName, two trusted certificates, and a guardian for virtual TPMs"
            '  - set LocalAccountTokenFilterPolicy, which gives all local administrators their full rights over the network'
            '  - start WinRM, enable its certificate authentication, and add or replace its HTTPS listener'
            "  - install Drover: its service, scheduled tasks, firewall rules, shutdown script and order, PATH and $dataFolder"
            "  - create small VMs in $vmFolder, and crash them"
            "  - create the SMB share $testName, which only you can use"
            '  - search for Windows updates in a scheduled task, without installing any'
            '  - stop and start WinRM and the Hyper-V management service (vmms) several times'
            'It does not change your own VMs, but Hyper-V may start those that are set to start automatically.'
            'Expect it to take about ten minutes.'
        ) -join "`n")
    -not $WhatIfPreference -and ($Force -or (Read-Host -Prompt 'Continue? [y/N]') -in 'y', 'yes')
}

function Test-UpdateApi {
    $null = (New-Object -ComObject 'Microsoft.Update.Session').CreateUpdateSearcher()
    $class = Get-CimClass -Namespace 'root\Microsoft\Windows\WindowsUpdate' -ClassName 'MSFT_WUOperations' -ErrorAction SilentlyContinue
    "a searcher was created; the older class MSFT_WUOperations $(if ($class) { 'exists' } else { 'does not exist' })"
}

# Runs the search of a rolling update as the service's account.
function Test-UpdateQuery {
    param([securestring] $Password)

    $powershell = Join-Path -Path $env:SystemRoot -ChildPath 'System32\WindowsPowerShell\v1.0\powershell.exe'
    $file = Join-Path -Path $root -ChildPath 'windows\Update-DroverHost.ps1'
    $answer = Join-Path -Path $dataFolder -ChildPath 'update-search.json'
    $search = @{
        Action   = New-ScheduledTaskAction -Execute $powershell -Argument "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File ""$file"" -Here -SearchOnly -ResultFile ""$answer"""
        Settings = New-ScheduledTaskSettingsSet -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries
        Password = [System.Net.NetworkCredential]::new('', $Password).Password
    }
    Save-Original -Name 'Task' -Value $testName
    $null = Register-ScheduledTask -TaskName $testName -User $ServiceAccount -RunLevel 'Highest' @search
    Start-ScheduledTask -TaskName $testName
    for ($seconds = 0; -not (Test-Path -LiteralPath $answer) -or "$((Get-ScheduledTask -TaskName $testName).State)" -eq 'Running'; $seconds++) {
        if ($seconds -ge 300) {
            Add-TestResult -Assumption 'UPDATE_QUERY' -Status 'NOT_TESTED' -Detail 'the search had no result after five minutes'
            return
        }
        Start-Sleep -Seconds 1
    }
    $found = ConvertFrom-Json -InputObject ([System.IO.File]::ReadAllText($answer))
    # E_ACCESSDENIED, WU_E_INVALID_CRITERIA and WU_E_PER_MACHINE_UPDATE_ACCESS_DENIED. With other errors, the host may just be offline.
    $refusals = 0x80070005, 0x80240032, 0x80240044
    $verdict = if (-not $found.Failure) { 'CONFIRMED' } elseif ($found.HResult -in $refusals) { 'CONTRADICTED' } else { 'NOT_TESTED' }
    Add-TestResult -Assumption 'UPDATE_QUERY' -Status $verdict -Detail "$($found.Messages)$($found.Failure)"
}

# Removing a guardian leaves its certificates, as on a host that has imported them. The clean-up removes the VM.
function Test-UnlistedGuardian {
    $protector = New-HgsKeyProtector -Owner (Get-HgsGuardian -Name $testName) -AllowUntrustedRoot
    $vm = New-VM -Name $testName -Generation 2 -MemoryStartupBytes 268435456 -NoVHD -Path $vmFolder
    Set-VMKeyProtector -VM $vm -KeyProtector $protector.RawData
    Enable-VMTPM -VM $vm
    Start-VM -VM $vm
    Stop-VM -VM $vm -TurnOff -Force
    Remove-HgsGuardian -Name $testName
    if (-not (Get-ChildItem -Path 'Cert:\LocalMachine\Shielded VM Local Certificates' | Where-Object { $_.Subject -like "* ($testName) *" })) {
        throw 'The certificates were removed with their guardian.'
    }
    $null = Invoke-TestStep -Title 'Starting it without its guardian' -Assumption 'CERTIFICATES_SUFFICE' -Step {
        Start-VM -VM $vm
        Stop-VM -VM $vm -TurnOff -Force
        'the VM started after its guardian was removed'
    }
}

function Invoke-TestSequence {
    $installer = Join-Path -Path $root -ChildPath 'windows\Install-Drover.ps1'
    $orderBefore = @(Get-ShutdownOrder) -join ', '
    $installation = @{}
    $null = Invoke-TestStep -Title 'Checking Windows Update' -Assumption 'UPDATE_API' -Step { Test-UpdateApi }
    $null = Invoke-TestStep -Title 'Creating a guardian' -Step { New-TestGuardian }
    if (Invoke-TestStep -Title 'Creating the account, certificates and configuration' -Step { Initialize-TestHost -Installation $installation }) {
        # An installer that fails late may still have set up enough for the other steps.
        if (Invoke-TestStep -Title 'Installing' -Assumption 'INSTALL' -Step { & $installer @installation }) {
            $null = Invoke-TestStep -Title 'Checking the shutdown order' -Assumption 'SHUTDOWN_ORDER' -Step {
                $orders = "before: $orderBefore; after: $(@(Get-ShutdownOrder) -join ', ')"
                if (Test-ShutdownOrder) { $orders } else { throw $orders }
            }
        }
        $null = Invoke-TestStep -Title 'Creating a share' -Step { New-TestShare }
        $null = Invoke-TestStep -Title 'Testing calls, crashes and failovers' -Step { Invoke-TestPart -Part 'HOST' }
        $null = Invoke-TestStep -Title 'Installing again' -Assumption 'REINSTALL' -Step { & $installer @installation -Start }
        $null = Invoke-TestStep -Title 'Testing the agent and its watchdog process' -Step {
            Start-Service -Name $serviceName
            Invoke-TestPart -Part 'AGENT'
        }
        $null = Invoke-TestStep -Title 'Creating a VM with a TPM' -Step { Test-UnlistedGuardian }
        $null = Invoke-TestStep -Title 'Searching for Windows updates' -Step { Test-UpdateQuery -Password $installation.ServicePassword }
    }
    $null = Invoke-TestStep -Title "Recording PowerShell's view of the host" -Step { Invoke-HostTest -Letters 'A', 'C' }
}

# Returns the exit code.
function Invoke-ConfirmedTest {
    $reports = 'report.md', 'report.json' | ForEach-Object { Join-Path -Path $OutputFolder -ChildPath $_ }
    $reports + $recordFile + $resultFile + $testLog | ForEach-Object { [System.IO.File]::Delete($_) }
    try {
        Save-Original -Name 'HadVolumeFolder' -Value (Test-Path -LiteralPath $volumeFolder)
        Invoke-TestSequence
    } finally {
        $null = Restore-TestHost
        $table = @(Invoke-TestPart -Part 'REPORT' -Failure '')
        $hasPassed = $LASTEXITCODE -eq 0
        Write-TestLine -Text (($table + "The results are in $OutputFolder.") -join "`n")
    }
    if ($hasPassed) { 0 } else { 1 }
}

# Returns the exit code.
function Invoke-SelfTest {
    try {
        $testLock = [System.IO.FileStream]::new("$journalFile.lock", [System.IO.FileMode]::OpenOrCreate, [System.IO.FileAccess]::ReadWrite,
            [System.IO.FileShare]::None, 1, [System.IO.FileOptions]::DeleteOnClose)
    } catch {
        Write-Warning "Nothing was changed. Run the self-test as an administrator, and only one at a time. $_"
        return 2
    }
    $ownPaths = $env:PATH, $env:PSModulePath
    try {
        $refusals = @(Get-TestRefusal)
        if ($refusals.Count -eq 0 -and -not $CleanUp) {
            $refusals = @(Get-TestObstacle)
        }
        if ($refusals.Count -gt 0) {
            Write-Warning "Nothing was changed. $($refusals -join ' ')"
            return 2
        }
        $null = [System.IO.Directory]::CreateDirectory($logFolder)
        if (-not $CleanUp) {
            if (Confirm-SelfTest) { Invoke-ConfirmedTest } else { 2 }
        } elseif ($WhatIfPreference) {
            Write-TestLine -Text "The clean-up would undo the changes that $journalFile lists, if it exists."
            2
        } elseif (Restore-TestHost) { 0 } else { 1 }
    } finally {
        $env:PATH, $env:PSModulePath = $ownPaths
        $testLock.Dispose()
    }
}
