# shellcheck shell=bash
# What deploy/test says at its end, mostly from Maven's reports.

forget_reports() { rm -rf {daemon,cluster-sim}/target/surefire-reports; }

# Reads all reports, or those that were written after a time in seconds since 1970.
read_reports() { # AWK-PROGRAM [SINCE]; the program may call attribute(NAME)
    find {daemon,cluster-sim}/target/surefire-reports -name 'TEST-*.xml' -newermt "@${2:-0}" -exec cat {} + 2>/dev/null | awk '
        function attribute(name) {
            if (!match($0, " " name "=\"[^\"]*")) return ""
            return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
        }'"$1"
}

print_slowest_classes() {
    local slowest
    slowest=$(read_reports '
        /<testsuite / { name = attribute("name"); sub(/.*\./, "", name); printf "%6d s  %s\n", attribute("time"), name }
    ' | sort -rn | sed -n 1,10p)
    [[ -z $slowest ]] || printf '\ndeploy/test: the slowest classes:\n%s\n' "$slowest"
}

# Prints each test that passed only when it was retried, with the start of its failure.
second_tries() { # SINCE
    read_reports '
        /<testcase / { test = attribute("classname") "." attribute("name") }
        /<flaky(Failure|Error)/ {
            why = attribute("message")
            gsub(/(&#10;| )+/, " ", why); sub(/^ /, "", why)
            gsub(/&lt;/, "<", why); gsub(/&gt;/, ">", why); gsub(/&quot;/, "\"", why); gsub(/&amp;/, "\\&", why)
            printf "  %s: %s\n", test, substr(why, 1, 160)
        }' "$1"
}

has_too_many_second_tries() { [[ $(second_tries 0 | wc -l) -gt 2 ]]; }

print_second_tries() {
    local second
    second=$(second_tries 0)
    [[ -z $second ]] || printf '\ndeploy/test: FAILED AT FIRST, passed at the second try, to check:\n%s\n' "$second"
}

# Maven keeps what tests log in its reports. Prints the last 30 lines of that for each of the first ten failures.
print_logs_of_failures() { # SINCE
    read_reports '
        /<testcase / { test = attribute("classname") "." attribute("name"); failed = count = 0 }
        /^ *<(failure|error)[ >\/]/ { failed = 1 }
        failed && sub(/^ *<system-(out|err)><!\[CDATA\[/, "") { inside = 1 }
        inside {
            if (sub(/\]\]><\/system-(out|err)>.*/, "")) inside = 0
            if ($0 != "") lines[++count % 30] = $0
        }
        /<\/testcase>/ && count > 0 && ++shown <= 10 {
            printf "\ndeploy/test: the log of %s ends with:\n", test
            for (i = (count > 30 ? count - 29 : 1); i <= count; i++) print "  " lines[i % 30]
        }' "$1"
}

print_left_out() { # PART...
    local skipped
    printf '\ndeploy/test: left out:\n'
    if [[ $# -gt 0 ]]; then
        echo "  these parts, which deploy/test PART or --all runs:"
        fold -s -w 110 <<<"${*//,/ }" | sed 's/^/    /'
    fi
    lints_everything ||
        echo "  the static checks of unchanged files; CI=true deploy/test checks all files"
    skipped=$(read_reports '
        /<testcase / { name = attribute("classname"); sub(/.*\./, "", name); sub(/\[.*/, "", name) }
        /<skipped/ { print name }' | sort | uniq -c | awk '{ printf "%s (%s) ", $2, $1 }')
    if [[ -n $skipped ]]; then
        echo "  tests that skipped themselves; target/surefire-reports says why:"
        fold -s -w 110 <<<"$skipped" | sed 's/^/    /'
    fi
    echo "  what reports rather than passes: deploy/mutation-test, deploy/check-libraries, the benchmarks"
}
