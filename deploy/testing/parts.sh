# shellcheck shell=bash
# The parts of deploy/test: what each runs. A part has a name in lower case, or is test classes joined by commas.

source deploy/testing/releases.sh

# Short tests are over before the optimizing compiler pays for the processor time that it takes.
brief_jvm='-DargLine=-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+UseParallelGC -XX:MetaspaceSize=256m'
brief_jvm+=' -XX:InitialRAMPercentage=4 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages'

is_ci() { [[ ${CI:-} == true ]]; }

# Prints what --all runs after the usual tests, one part a line.
further_parts() {
    printf '%s\n' search regressions defects mistakes seeds crashes extended page situations login scripts wine \
        quickstart quickstart-busy quickstart-hyperv endurance packages reproducible
    releases | awk '{ print "upgrade-" $2 }'
    local clusters alone='@Tag\("slow"\)|@Isolated'
    mapfile -t clusters < <(cluster_tests)
    # Two clusters run at a time. A slow one has the machine to itself.
    grep -LE "$alone" "${clusters[@]}" | class_names | xargs -n 4 | tr ' ' ,
    grep -lE "$alone" "${clusters[@]}" | class_names
}

# Prints after how many minutes on two slow cores a part is taken to hang. Split a further part that needs more
# than 22, because .ci/run would never have time for it.
minutes_of() { # PART
    case $1 in
        usual) echo 28 ;;
        packages | mistakes | scripts | ChangingHosts*) echo 22 ;;
        search | regressions | defects | seeds | crashes) echo 20 ;;
        extended | quickstart-busy | endurance | reproducible | upgrade-*) echo 20 ;;
        *,* | Failing* | LinuxGuest* | PatchNight* | WindowsCluster*) echo 20 ;;
        *) echo 15 ;;
    esac
}

# Fails if a part builds a commit that this copy of the sources lacks.
has_history_for() { # PART
    case $1 in
        upgrade-*) find_commit "${1#upgrade-}" >/dev/null ;;
        reproducible) find_commit HEAD >/dev/null ;;
    esac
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
    # The extension OneTry keeps the second try for tests that start processes.
    # shellcheck disable=SC2154 # deploy/test sets it
    mvn --batch-mode --no-transfer-progress --fail-at-end -Dstyle.color=never \
        -Dsurefire.rerunFailingTestsCount=1 -Djunit.jupiter.extensions.autodetection.enabled=true \
        -Dfuzz.fresh="$fresh" "$@" "${properties[@]}"
}

test_unchecked() { maven -Pquick -Dproto.reuse=true -Darchive.skip -DskipTests=false "$@" package; }
build() { maven -Pquick -Dproto.reuse=true --quiet package; }

check_format() { maven --quiet "$@" com.diffplug.spotless:spotless-maven-plugin:check; }

# Prints the last commit that this branch shares with origin, where CI has checked it. Fails if all is to be checked.
checked_commit() { ! is_ci && [[ ${depth:-} != --all ]] && git merge-base HEAD origin/HEAD 2>/dev/null; }

classes_changed_since() { # COMMIT
    { git diff --name-only "$1" -- '*.java' && git ls-files --others --exclude-standard '*.java'; } | class_names
}

run_usual() {
    local formatter base changed status=0 checks=()
    # The compiler leaves one processor free. Two Mavens must not download at once.
    check_format --offline &>/dev/null &
    formatter=$!
    # Error Prone is slow, so it leaves out the tests that CI has checked.
    if base=$(checked_commit); then
        changed=$(classes_changed_since "$base" | paste -sd "|" -)
        checks=("-Derrorprone.excluded=.*/generated-sources/.*|(?!.*/($changed)[.]java).*/src/test/.*")
    fi
    maven "${checks[@]}" -Dtest.tags='smoke | !(search | extended | laboratory)' -Dtest.parallelism=6 \
        -Dfuzz.seeds=10 -Dcontract.seeds=10 -Darchive.skip "$brief_jvm" package || status=1
    # The second run fetches the formatter if that was missing, and says what is wrong.
    wait "$formatter" || check_format || status=1
    return $status
}

run_classes() { # CLASS[#METHOD],... [MAVEN-ARGUMENT...]
    local modules=proto,daemon
    [[ $(files_of "$1") != *cluster-sim/* ]] || modules+=,cluster-sim
    test_unchecked -pl "$modules" -Dmaven.compiler.useIncrementalCompilation=false \
        -Dtest="$1" -Dsurefire.failIfNoSpecifiedTests=false "${@:2}" || return 1
    # Maven cannot be told to insist on a test in one module only.
    grep -qs '<testcase ' {daemon,cluster-sim}/target/surefire-reports/TEST-*.xml ||
        ! echo "deploy/test: no test matches $1"
}

# The limit is about four times what the script needs. It also fetches the JDK.
run_wine() {
    timeout --foreground --verbose 8m deploy/check-wine &&
        run_classes 'KerberosHostsTest#aWindowsJvm*' \
            -Ddrover.windowsJava="${XDG_CACHE_HOME:-$HOME/.cache}/drover/windows-jdk/Library/lib/jvm/bin/java.exe"
}

run_scripts() {
    local check status=0
    for check in launchers package-scripts powershell windows-package; do
        "deploy/check-$check" || status=1
    done
    return $status
}

# Prints how often a long part repeats its work. CI has time for a tenth.
repeats() { # COUNT
    if is_ci; then echo $(($1 / 10)); else echo "$1"; fi
}

# The quickstart must hold on a machine that is short of processors.
run_busy_quickstarts() (
    runs=$(repeats 10)
    loops=()
    trap 'kill "${loops[@]}"' EXIT
    for _ in 1 2 3 4; do
        while :; do :; done &
        loops+=("$!")
    done
    for run in $(seq "$runs"); do
        begun=$SECONDS
        deploy/quickstart --check || exit 1
        echo "deploy/test: quickstart $run of $runs held beside four busy loops, in $((SECONDS - begun)) s"
    done
)

run_part() { # PART
    case $1 in
        fast) test_unchecked -Dtest.tags='none()' -Dfuzz.seeds=4 -Dcontract.seeds=3 "$brief_jvm" ;;
        usual) run_usual ;;
        # The tests that the two depths above run with fewer seeds.
        seeds) run_classes FuzzTest,SimulatedEnsembleContractTest,WorldHypervisorContractTest ;;
        search)
            local own='**/RegressionsTest.java,**/DefectsTest.java,**/PlantedMistakesTest.java'
            test_unchecked -Dtest.tags=search -Dsurefire.excludes="$own,**/TakeoverCrashesTest.java"
            ;;
        regressions) run_classes RegressionsTest ;;
        defects) run_classes DefectsTest ;;
        mistakes) run_classes PlantedMistakesTest ;;
        crashes) run_classes TakeoverCrashesTest ;;
        extended) test_unchecked -Dtest.tags=extended ;;
        page) build && deploy/check-page ;;
        situations) build && deploy/check-page --situations ;;
        login) build && deploy/check-page --login ;;
        scripts) build && run_scripts ;;
        wine) build && run_wine ;;
        quickstart) deploy/quickstart --check ;;
        quickstart-hyperv) deploy/quickstart --hyperv --check ;;
        quickstart-busy) run_busy_quickstarts ;;
        endurance) run_classes LinuxGuestLabTest -Ddrover.endurance=true -Ddrover.endurance.rounds="$(repeats 20)" ;;
        packages) deploy/package && deploy/check-packages ;;
        reproducible) deploy/check-reproducible ;;
        upgrade-*) deploy/check-upgrade "${1#upgrade-}" ;;
        *) run_classes "$1" ;;
    esac
}
