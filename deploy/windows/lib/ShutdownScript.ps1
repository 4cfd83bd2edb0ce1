# Makes drover-shutdown.cmd a shutdown script of the local group policy, or takes it out again. Other scripts stay.

$policyFolder = Join-Path -Path $env:SystemRoot -ChildPath 'System32\GroupPolicy'
$scriptList = Join-Path -Path $policyFolder -ChildPath 'Machine\Scripts\scripts.ini'

# Returns the sections of an INI file, each an ordered table.
function Read-IniFile {
    param([string] $Path)

    $sections = [ordered] @{}
    $section = [ordered] @{}
    foreach ($line in @(if (Test-Path -LiteralPath $Path) { Get-Content -LiteralPath $Path })) {
        if ($line -match '^\s*\[(.+)\]') {
            $section = $sections[$Matches[1]] = [ordered] @{}
        } elseif ($line -match '^([^=]+)=(.*)$') {
            $section[$Matches[1].Trim()] = $Matches[2]
        }
    }
    $sections
}

function Write-IniFile {
    param([string] $Path, $Sections, [string] $Encoding)

    $lines = foreach ($section in $Sections.GetEnumerator()) {
        "[$($section.Key)]"
        $section.Value.GetEnumerator() | ForEach-Object { "$($_.Key)=$($_.Value)" }
    }
    New-Item -Path (Split-Path -Path $Path -Parent) -ItemType 'Directory' -Force | Out-Null
    # Windows hides these files.
    Set-Content -LiteralPath $Path -Value $lines -Encoding $Encoding -Force
}

function Get-ShutdownScript {
    $entries = (Read-IniFile -Path $scriptList)['Shutdown']
    for ($i = 0; $entries -and $entries.Contains("${i}CmdLine"); $i++) {
        @{ Command = $entries["${i}CmdLine"]; Parameters = $entries["${i}Parameters"] }
    }
}

# Without -Config, the script is taken out.
function Set-ShutdownScript {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Config)

    $present = @(Get-ShutdownScript)
    # It comes first, because other scripts may stop what a drain needs.
    $wanted = @(if ($Config) { @{ Command = Join-Path -Path $root -ChildPath 'windows\drover-shutdown.cmd'; Parameters = """$Config""" } })
    $wanted += @($present | Where-Object { $_.Command -notlike '*drover-shutdown.cmd' })
    $before, $after = $present, $wanted | ForEach-Object { @($_ | ForEach-Object { $_.Command, $_.Parameters }) -join '|' }
    if ($before -eq $after -or -not $PSCmdlet.ShouldProcess('shutdown script drover-shutdown.cmd', $(if ($Config) { 'add' } else { 'remove' }))) {
        return
    }
    $sections = Read-IniFile -Path $scriptList
    $sections['Shutdown'] = [ordered] @{}
    for ($i = 0; $i -lt $wanted.Count; $i++) {
        $sections['Shutdown']["${i}CmdLine"] = $wanted[$i].Command
        $sections['Shutdown']["${i}Parameters"] = $wanted[$i].Parameters
    }
    Write-IniFile -Path $scriptList -Sections $sections -Encoding 'Unicode'
    Update-LocalPolicy
}

# Windows reads the list only if the policy names the extension for scripts, and has a new version.
function Update-LocalPolicy {
    $file = Join-Path -Path $policyFolder -ChildPath 'gpt.ini'
    $sections = Read-IniFile -Path $file
    if (-not $sections.Contains('General')) {
        $sections['General'] = [ordered] @{}
    }
    $general = $sections['General']
    $extensions = @([regex]::Matches("$($general['gPCMachineExtensionNames'])", '\[.*?\]') | ForEach-Object { $_.Value })
    $extensions += '[{42B5FAAE-6536-11D2-AE5A-0000F87571E3}{40B6664F-4972-11D1-A7CA-0000F87571E3}]'
    $general['gPCMachineExtensionNames'] = -join ($extensions | Sort-Object -Unique)
    $general['Version'] = [long] $general['Version'] + 1
    Write-IniFile -Path $file -Sections $sections -Encoding 'Ascii'
    # It asks whether to restart if a policy of the domain wants that.
    'n' | & (Join-Path -Path $env:SystemRoot -ChildPath 'System32\gpupdate.exe') '/target:computer' | Out-Null
    if ($LASTEXITCODE -ne 0) {
        Write-Warning 'The change to the shutdown scripts takes effect when Windows next reads its group policy.'
    }
}
