# shellcheck shell=bash
# The parts of deploy/test: what each runs. A part has a name in lower case, or is test classes joined by commas.

source deploy/testing/releases.sh

# Short tests are over before the optimizing compiler pays for the processor time that it takes.
brief_jvm='-DargLine=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m'

# Prints what --all runs after the usual tests, one part a line.
further_parts() {
    printf '%s\n' search seeds extended page login scripts wine quickstart quickstart-busy endurance packages \
        reproducible
    releases | awk '{ print "upgrade-" $2 }'
    local clusters
    mapfile -t clusters < <(cluster_tests)
    # Two clusters run at a time. A slow one has the machine to itself.
    grep -L '@Tag("slow")' "${clusters[@]}" | class_names | xargs -n 4 | tr ' ' ,
    grep -l '@Tag("slow")' "${clusters[@]}" | class_names
}

# Prints the files of the tests with whole clusters, except the one that deploy/check-upgrade runs.
cluster_tests() {
    grep -rlE --include='*Test.java' '@Tag\("laboratory"\)|extends LeaseLab' cluster-sim/src/test/java |
        grep -v /UpgradeLabTest.java | LC_ALL=C sort
}

class_names() { sed 's|.*/||; s|\.java$||'; }

# Prints the files of test classes. Fails if one has none.
files_of() { # CLASS[#METHOD],...
    local classes class
    IFS=, read -ra classes <<<"$1"
    for class in "${classes[@]}"; do
        find {daemon,cluster-sim}/src/test/java -name "${class%%#*}.java" | grep . || return 1
    done
}

is_part() { # NAME
    case $1 in
        fast | usual) ;;
        [a-z]*) grep -qxF -- "$1" <(further_parts) ;;
        *) files_of "$1" >/dev/null ;;
    esac
}

maven() { # ARGUMENT...
    # The new histories follow from the commit, so a rerun plays the same ones.
    local commit fresh
    if commit=$(git rev-parse HEAD 2>/dev/null); then
        fresh=$((16#${commit:0:8}))
    else
        fresh=$(date +%Y%m%d)
    fi
    # shellcheck disable=SC2154 # deploy/test sets it
    mvn --batch-mode --no-transfer-progress --fail-at-end -Dstyle.color=never \
        -Dsurefire.rerunFailingTestsCount=1 -Dfuzz.fresh="$fresh" "$@" "${properties[@]}"
}

test_unchecked() { maven -Pquick -Dproto.reuse=true -Darchive.skip -DskipTests=false "$@" package; }
build() { maven -Pquick -Dproto.reuse=true --quiet package; }

run_classes() { # CLASS[#METHOD],...
    local modules=proto,daemon
    [[ $(files_of "$1") != *cluster-sim/* ]] || modules+=,cluster-sim
    test_unchecked -pl "$modules" -Dmaven.compiler.useIncrementalCompilation=false \
        -Dtest="$1" -Dsurefire.failIfNoSpecifiedTests=false || return 1
    # Maven cannot be told to insist on a test in one module only.
    grep -qs '<testcase ' {daemon,cluster-sim}/target/surefire-reports/TEST-*.xml ||
        ! echo "deploy/test: no test matches $1"
}

run_scripts() {
    local check status=0
    for check in launchers powershell windows-package; do
        "deploy/check-$check" || status=1
    done
    return $status
}

# The quickstart must hold on a machine that is short of processors.
run_busy_quickstarts() (
    loops=()
    trap 'kill "${loops[@]}"' EXIT
    for _ in 1 2 3 4; do
        while :; do :; done &
        loops+=("$!")
    done
    for run in $(seq 10); do
        begun=$SECONDS
        deploy/quickstart --check || exit 1
        echo "deploy/test: quickstart $run of 10 held beside four busy loops, in $((SECONDS - begun)) s"
    done
)

run_part() { # PART
    case $1 in
        fast) test_unchecked -Dtest.tags='none()' -Dfuzz.seeds=4 -Dcontract.seeds=3 "$brief_jvm" ;;
        usual)
            # Clusters run one at a time, so that they keep their leases on a busy machine.
            maven -Dtest.tags='smoke | !(search | extended | laboratory)' -Dtest.clusters=1 \
                -Dfuzz.seeds=10 -Dcontract.seeds=10 "$brief_jvm" verify
            ;;
        # The tests that the two depths above run with fewer seeds.
        seeds) run_classes FuzzTest,SimulatedEnsembleContractTest,WorldHypervisorContractTest ;;
        search | extended) test_unchecked -Dtest.tags="$1" ;;
        page) build && deploy/check-page ;;
        login) build && deploy/check-page --login ;;
        scripts) build && run_scripts ;;
        # The limit is about four times what it needs.
        wine) build && timeout --foreground --verbose 8m deploy/check-wine ;;
        quickstart) deploy/quickstart --check ;;
        quickstart-busy) run_busy_quickstarts ;;
        endurance) properties+=(-Ddrover.endurance=true) && run_classes LinuxGuestLabTest ;;
        packages) deploy/package && deploy/check-packages ;;
        reproducible) deploy/check-reproducible ;;
        upgrade-*) deploy/check-upgrade "${1#upgrade-}" ;;
        *) run_classes "$1" ;;
    esac
}
