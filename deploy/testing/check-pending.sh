# shellcheck shell=bash
# Part of deploy/check-ci: runs deploy/test --pending in a small repository, with stand-ins for the parts.

# shellcheck disable=SC2154 # deploy/check-ci sets it
repository=$scratch/pending
mkdir -p "$repository"/{deploy,docs,daemon}
cp -r deploy/test deploy/testing "$repository/deploy"
cd "$repository" || exit 2
unset CI
export RAN=$scratch/ran
echo 'needs_root() { :; }; needs_of() { :; }; install_missing() { :; }' >deploy/testing/needs.sh
cat >>deploy/testing/parts.sh <<'END'
run_part() {
    echo "$1" >>"$RAN"
    [[ $1 != "${AT:-}" ]] || eval "$DO"
}
report() { mkdir -p daemon/target/surefire-reports && echo "$1" >daemon/target/surefire-reports/TEST-a.xml; }
END
echo target/ >.gitignore
touch README.md docs/maintenance.md daemon/Main.java daemon/golden.md
git init --quiet
commit() { git add --all && git -c user.name=check -c user.email=check@example.invalid commit --quiet -m change; }
commit

# Prints the parts that deploy/test runs, and its exit code. The part in AT runs the command in DO.
runs() { # ARGUMENT...
    local code=0
    : >"$RAN"
    # A job in the background inherits that SIGINT is ignored.
    env --default-signal=INT bash deploy/test "$@" >"$scratch/output" 2>&1 || code=$?
    echo "$code" | cat "$RAN" - | xargs
}
pending() { bash deploy/test --pending --list "${@:---all}" | xargs; }
printed() { grep -cF -- "$1" "$scratch/output" || true; }

full="usual $(full_parts | xargs)"
release=$(release_parts | xargs)
expect "pending in a new clone" "$full $release" "$(pending)"
expect "an interrupted run" "usual linters 130" "$(AT=linters DO='kill -INT $$' runs --full --pending)"
expect "the resumed run" "${full#usual } 1" "$(AT=page DO=false runs --full --pending)"
expect "the run after a failure" "page $release 0" "$(runs --all --pending)"
expect "the run after all have passed" 0 "$(runs --all --pending)"
count=$(wc -w <<<"$full $release")
expect "lines with the count" 1 "$(printed "$count of $count parts have passed on this code")"

expect_pending_after() { # COMMAND PARTS
    eval "$1"
    expect "pending after '$1'" "$2" "$(pending)"
    git reset --quiet --hard
    git clean --quiet --force
}
for command in 'echo >>daemon/Main.java' 'echo >>daemon/golden.md' 'touch daemon/New.java' 'rm daemon/Main.java' \
    'chmod +x daemon/Main.java'; do
    expect_pending_after "$command" "$full $release"
done
for command in 'echo >>docs/maintenance.md' 'echo >>README.md'; do
    expect_pending_after "$command" "usual search scripts procedures-hosts procedures-vms packages windows-zip"
done
expect_pending_after 'mkdir target && touch target/built' ""

expect "a run without --pending" "page 1" "$(AT=page DO=false runs page)"
expect "pending after a pass and then a failure" page "$(pending)"

echo >>daemon/Main.java
expect "a run before a commit" "page reproducible 0" "$(runs page reproducible)"
commit
expect "pending after the commit" reproducible "$(pending page reproducible)"

expect "runs that do less" "usual 0, soak 0, wine 0" "$(runs), $(CI=true runs soak), $(runs wine -DskipTests)"
expect "pending after runs that do less" "${full/ page / } $release" "$(pending)"

expect "a run during which a source changes" "wine soak 1" \
    "$(AT=wine DO='echo >>daemon/Main.java' runs --pending wine soak)"
expect "pending on the changed source" "wine soak" "$(pending wine soak)"
git reset --quiet --hard
expect "pending on the former source" "wine soak" "$(pending wine soak)"

export REPORT=$'<flakyFailure/>\n<flakyFailure/>\n<flakyError/>'
# The clock of files is coarser than that of date(1).
write_report='report "$REPORT"; touch -d "1 second" daemon/target/surefire-reports/*'
expect "a run with three second tries" "wine soak 1" "$(AT=soak DO=$write_report runs wine soak)"
expect "pending after three second tries" soak "$(pending wine soak)"

REPORT='<testcase name="passes" classname="A">
  <system-out><![CDATA[log of a pass
]]></system-out>
</testcase>
<testcase name="fails" classname="A">
  <failure message="no"><![CDATA[trace]]></failure>
  <system-out><![CDATA[log of a failure
]]></system-out>
</testcase>'
expect "a run with a failed test" "usual 1" "$(AT=usual DO="$write_report; false" runs)"
expect "logs of the failed and the passed test" "1 0" "$(printed 'log of a failure') $(printed 'log of a pass')"
