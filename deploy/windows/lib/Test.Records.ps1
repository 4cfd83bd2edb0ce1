# Part of Test-DroverHost.ps1: writes requests and their results to records.jsonl.

function ConvertTo-Value {
    param([string] $Field, $Value)

    if ($null -eq $Value) {
        return $null
    }
    if ($Value -is [Microsoft.Management.Infrastructure.CimInstance]) {
        return ConvertTo-Record -Instance $Value
    }
    if ($Value -is [datetime]) {
        return $Value.ToUniversalTime().ToString('o', [cultureinfo]::InvariantCulture)
    }
    if ($Value -is [timespan]) {
        return $Value.ToString('c', [cultureinfo]::InvariantCulture)
    }
    if ($Value -is [enum]) {
        return $Value.ToString()
    }
    if ($Value -is [byte[]]) {
        return , [byte[]]::new($Value.Length)
    }
    if ($Value -is [array]) {
        $list = @(foreach ($item in $Value) {
                ConvertTo-Value -Field $Field -Value $item
            })
        return , $list
    }
    if ($Value -is [bool] -or $Value -is [System.ValueType]) {
        return $Value
    }
    Protect-Value -Field $Field -Text ([string] $Value)
}

function ConvertTo-Record {
    param($Instance)

    $properties = @(foreach ($property in $Instance.CimInstanceProperties) {
            [ordered] @{
                name  = $property.Name
                type  = $property.CimType.ToString()
                value = ConvertTo-Value -Field $property.Name -Value $property.Value
            }
        })
    [ordered] @{ class = $Instance.CimSystemProperties.ClassName; properties = $properties }
}

function Write-Record {
    param([hashtable] $Record, [System.Collections.IDictionary] $Request)

    $state.Sequence++
    $line = [ordered] @{
        sequence = $state.Sequence
        test     = $state.Test
        at       = (Get-Date).ToUniversalTime().ToString('o', [cultureinfo]::InvariantCulture)
        request  = $Request
    }
    foreach ($key in @('durationMs', 'returnValue', 'instances', 'output', 'xml', 'error', 'note')) {
        if ($Record.ContainsKey($key)) {
            $line[$key] = $Record[$key]
        }
    }
    $json = ConvertTo-Json -InputObject $line -Depth 20 -Compress
    [System.IO.File]::AppendAllText($recordFile, "$json`n", [System.Text.UTF8Encoding]::new($false))
}

# Runs an action and records its result or error. Returns the result, or nothing on failure.
# An action that composes strings must anonymise the names in them.
function Invoke-Recorded {
    param([System.Collections.IDictionary] $Request, [scriptblock] $Action)

    # Tests ask before they change anything. -WhatIf must not also skip the methods that only read.
    $WhatIfPreference = $false
    $watch = [System.Diagnostics.Stopwatch]::StartNew()
    $record = @{}
    $answer = @()
    try {
        $answer = @(& $Action)
        $record.durationMs = [math]::Round($watch.Elapsed.TotalMilliseconds, 1)
        $cim = @($answer | Where-Object { $_ -is [Microsoft.Management.Infrastructure.CimInstance] })
        $xml = @($answer | Where-Object { $_ -is [System.Xml.XmlNode] })
        if ($xml.Count -gt 0) {
            $record.xml = @($xml | ForEach-Object { Protect-Xml -Node $_ })
        } elseif ($Request.kind -eq 'invoke' -and $answer.Count -eq 1) {
            $record.returnValue = $answer[0].ReturnValue
            $record.output = @(foreach ($property in $answer[0].PSObject.Properties) {
                    [ordered] @{ name = $property.Name; value = ConvertTo-Value -Field $property.Name -Value $property.Value }
                })
        } elseif ($cim.Count -eq $answer.Count) {
            $record.instances = @($cim | ForEach-Object { ConvertTo-Record -Instance $_ })
        } else {
            $record.output = @($answer | ForEach-Object { if ($_ -is [string]) { [string] $_ } else { ConvertTo-Value -Value $_ } })
        }
    } catch {
        $record.durationMs = [math]::Round($watch.Elapsed.TotalMilliseconds, 1)
        $record.error = [ordered] @{
            id        = $_.FullyQualifiedErrorId
            category  = $_.CategoryInfo.Category.ToString()
            exception = $_.Exception.GetType().FullName
            hresult   = '0x{0:X8}' -f $_.Exception.HResult
        }
        $answer = @()
    }
    Write-Record -Record $record -Request $Request
    $answer
}

function Invoke-Program {
    param([string] $Name, [string[]] $ArgumentList)

    $request = [ordered] @{ kind = 'program'; name = $Name; arguments = @($ArgumentList | ForEach-Object { Protect-Text -Text $_ }) }
    Invoke-Recorded -Request $request -Action {
        & $Name @ArgumentList | ForEach-Object { Protect-Line -Text "$_" }
        "exitCode=$LASTEXITCODE"
    } | Out-Null
}

function Invoke-Cmdlet {
    param([string] $Name, [scriptblock] $Action)

    Invoke-Recorded -Request ([ordered] @{ kind = 'cmdlet'; name = $Name }) -Action $Action
}

# Records and prints steps that cannot be scripted.
function Write-Manual {
    param([string[]] $Step)

    foreach ($text in $Step) {
        Write-Record -Record @{ note = $text } -Request ([ordered] @{ kind = 'manual' })
        Write-Output "$($state.Test): manual step: $text"
    }
}
