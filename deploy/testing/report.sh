# shellcheck shell=bash
# What deploy/test says at its end, mostly from Maven's reports.

forget_reports() { rm -rf {daemon,cluster-sim}/target/surefire-reports cluster-sim/target/mistakes; }

has_run_a_test() { grep -qs '<testcase ' {daemon,cluster-sim}/target/surefire-reports/TEST-*.xml; }

read_reports() { # AWK-PROGRAM, which may call attribute(NAME), and repeated() in the line of a test case
    find {daemon,cluster-sim}/target/surefire-reports -name 'TEST-*.xml' -exec cat {} + 2>/dev/null | awk '
        function attribute(name) {
            if (!match($0, " " name "=\"[^\"]*")) return ""
            return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
        }
        function repeated(  class, method) {
            class = attribute("classname"); sub(/.*\./, "", class); sub(/\(.*/, "", class)
            method = attribute("name"); sub(/[^A-Za-z0-9_].*/, "", method)
            return "deploy/test " class (method == "" || method == "initializationError" ? "" : "#" method)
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
second_tries() {
    read_reports '
        /<testcase / { test = repeated() }
        /<flaky(Failure|Error)/ {
            why = attribute("message")
            gsub(/(&#10;| )+/, " ", why); sub(/^ /, "", why)
            gsub(/&lt;/, "<", why); gsub(/&gt;/, ">", why); gsub(/&quot;/, "\"", why); gsub(/&amp;/, "\\&", why)
            printf "  %s: %s\n", test, substr(why, 1, 160)
        }'
}

print_second_tries() {
    local second
    second=$(second_tries)
    [[ -z $second ]] || printf '\ndeploy/test: FAILED AT FIRST, passed at the second try, to check:\n%s\n' "$second"
}

# Maven keeps what tests log in its reports. Prints the last 30 lines of that for each of the first ten failures.
print_logs_of_failures() {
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
        }'
}

print_failures() {
    local failed
    failed=$(read_reports '
        /<testcase / { test = repeated() }
        /^ *<(failure|error)[ >\/]/ { print "  " test }' | uniq)
    [[ -z $failed ]] || printf '\ndeploy/test: these failed; each command repeats one alone:\n%s\n' "$failed"
}

print_new_histories() {
    local found
    found=$(find cluster-sim/target/mistakes -type f 2>/dev/null | sed 's/^/  /')
    [[ -z $found ]] || printf '\ndeploy/test: planted mistakes needed a search; save these histories:\n%s\n' "$found"
}

print_skipped() {
    local skipped
    skipped=$(read_reports '
        /<testcase / { name = attribute("classname"); sub(/.*\./, "", name); sub(/\[.*/, "", name) }
        /<skipped/ { print name }' | sort | uniq -c | awk '{ printf "  %s (%s)\n", $2, $1 }')
    [[ -z $skipped ]] || printf '\ndeploy/test: skipped themselves; target/surefire-reports says why:\n%s\n' "$skipped"
}
