# Part of Test-DroverHost.ps1: replaces all recorded text that Test.Fields.ps1 does not allow.

function Get-Placeholder {
    param([string] $Kind, [string] $Text)

    $key = "=$($Text.ToLowerInvariant())" # A bare word, such as Count, would hide the table's own property.
    if (-not $state.Placeholders.ContainsKey($key)) {
        $state.Placeholders[$key] = "$Kind-$($state.Placeholders.Count + 1)"
    }
    $state.Placeholders[$key]
}

# Replaces each word of a name or a path, so that references between objects still match.
function Protect-Text {
    param([AllowEmptyString()] [string] $Text)

    [regex]::Replace($Text, $recordedPatterns.word, {
            param($match)
            $word = $match.Value
            if ($match.Groups[1].Success -or $word -match "^(?:$($recordedPatterns.shortWord))`$" -or $word -in $recordedFields.words) {
                return $word
            }
            Get-Placeholder -Kind 'name' -Text $word
        })
}

function Protect-Value {
    param([string] $Field, [AllowEmptyString()] [string] $Text)

    if (-not $Text.Trim() -or $recordedFields.system -ccontains $Field) {
        return $Text
    }
    if ($Field -in $recordedFields.name) {
        return Protect-Text -Text $Text
    }
    if ($Field -in $recordedFields.query) {
        return [regex]::Replace($Text, $recordedPatterns.literal, { param($match) Protect-Text -Text $match.Value })
    }
    if ($Field -in $recordedFields.bytes) {
        return $(if ($Text -match '^\d{1,3}$') { '0' } else { 'AAAA' })
    }
    if ($Field -in $recordedFields.instance) {
        $instance = $Text -as [xml]
        if ($null -ne $instance) {
            return Protect-Xml -Node $instance
        }
    } elseif ($Field -notin $recordedFields.text -and $Text -match "^(?:$($recordedPatterns.notText))`$") {
        return $Text
    }
    Get-Placeholder -Kind 'text' -Text $Text
}

# Calls the accessors, because PowerShell lets a child element hide a property of the same name.
function Protect-Xml {
    param($Node)

    $copy = [xml] $Node.get_OuterXml()
    foreach ($text in @($copy.SelectNodes('//text()'))) {
        $element = $text.get_ParentNode()
        while ($element.get_LocalName() -cmatch "^(?:$($recordedPatterns.wrapper))`$") {
            $element = $element.get_ParentNode()
        }
        $named = $element.SelectSingleNode('@Name | @NAME')
        $field = if ($null -ne $named) { $named.get_Value() } else { $element.get_LocalName() }
        $text.set_Value((Protect-Value -Field $field -Text $text.get_Value()))
    }
    foreach ($attribute in @($copy.SelectNodes('//@*'))) {
        if ($attribute.get_LocalName() -notin $recordedFields.attributes) {
            $attribute.set_Value((Protect-Value -Field $attribute.get_LocalName() -Text $attribute.get_Value()))
        }
    }
    $copy.get_OuterXml()
}

# Of a program's output, keeps winrm's headings, the names of its settings, and their numbers.
function Protect-Line {
    param([AllowEmptyString()] [string] $Text)

    $kept = [regex]::Match($Text, '^\s*(?:(?:Config|Client|Service|Auth|DefaultPorts|Winrs|Listener)$|\w+ = (?:\d+(?!\S))?)').Value
    $kept + (Protect-Text -Text $Text.Substring($kept.Length))
}
