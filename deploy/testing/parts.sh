# shellcheck shell=bash
# The parts of deploy/test: what each runs. A part has a name in lower case, or is test classes joined by commas.

source deploy/testing/releases.sh

# deploy/check-wine fetches it.
wine_jdk=${XDG_CACHE_HOME:-$HOME/.cache}/drover/windows-jdk

is_ci() { [[ ${CI:-} == true ]]; }

# Prints what the full tier adds to the default tier, whose part is called "usual". One part a line.
full_parts() {
    printf '%s\n' linters extended extended-slow search search-slow clusters samba samba-slow page situations \
        replicas login scripts procedures-hosts procedures-vms quickstart quickstart-hyperv quickstart-windows-cluster \
        quickstart-inspect
    upgrade_parts | sed -n '$p'
}

# Prints what the release tier adds to the full tier.
release_parts() {
    printf '%s\n' defects mistakes seeds crashes rehearsals damage long-clusters quickstart-busy endurance soak wine \
        packages windows-zip reproducible
    upgrade_parts | sed '$d'
}

upgrade_parts() { releases | awk '{ print "upgrade-" $2 }'; }

# Prints both tiers in parts that are short enough for .ci/run: the cluster tests come in groups of classes.
# Leaves out what .ci/run runs every time, and LinuxGuestLabTest, all of which "endurance" runs.
rotating_parts() {
    { full_parts && release_parts; } | grep -vxE 'linters|(long-)?clusters|mistakes|crashes'
    printf 'FailoverCrashesTest#%s\n' '*WithCheckpoints*' '*WithoutCheckpoints*'
    echo 'PlantedMistakesFitTest,PlantedWindowsMistakesTest,PlantedMistakesTest#*LocalVms*'
    printf 'PlantedMistakesTest#%s\n' '*Fencing*+*NoLongerFits*+without*' '*Ownership*' '*Guests*' '*RollingUpdates*' \
        '*PlannedFailovers*'
    echo 'PlantedRemedyMistakeTest,PlantedMistakesTest#*History*+*Previews*'
    local clusters alone='@Tag\("release"\)|@Isolated' samba='@Tag\("samba"\)'
    mapfile -t clusters < <(cluster_tests | grep -vE '/(DrainAndFailover|LinuxGuestLab)Test.java')
    # Two clusters run at a time. A class with long tests is a part of its own. Those on Samba have their parts.
    grep -LE "$alone|$samba" "${clusters[@]}" | class_names | xargs -n 4 | tr ' ' ,
    grep -lE "$alone" "${clusters[@]}" | xargs grep -LE "$samba" | class_names
}

# Reads paths, and prints for each the rotating part that tests it best, unless the default tier does.
parts_for_paths() {
    local path main=daemon/src/main/java/io/drover upgrade
    upgrade=$(upgrade_parts | sed -n '$p')
    while read -r path; do
        case $path in
            "$main"/hyperv/* | cluster-sim/src/main/*/samba/*) echo samba ;;
            "$main"/*Codec.java | "$main"/codec/* | proto/src/*) echo "$upgrade" ;;
            "$main"/zookeeper/ensemble/*) echo damage ;;
            "$main"/qemu/* | "$main"/fencing/*) echo extended ;;
            "$main"/*/Replica[A-Z]*.java | */replica*.js) echo replicas ;;
            daemon/src/main/resources/*.js | deploy/page/*) echo page ;;
            deploy/windows/* | deploy/bin/*) echo scripts ;;
            deploy/linux/* | deploy/systemd/* | deploy/java/* | deploy/package) echo packages ;;
        esac
    done
}

# Prints after how many minutes on two slow cores a part is taken to hang. Split a rotating part that needs more
# than 30, because .ci/run would never have time for it.
minutes_of() { # PART
    case $1 in
        usual | extended* | search* | samba* | scripts | packages | soak | seeds) echo 30 ;;
        PlantedMistakes* | ChangingHosts*) echo 30 ;;
        linters) echo 10 ;;
        *) echo 25 ;;
    esac
}

# Whether a part's result depends on docs/ or the pages at the top. Named test classes are assumed to.
follows_manual() { # PART
    case $1 in
        fast | usual | search | scripts | procedures-* | packages | windows-zip | [!a-z]*) ;;
        *) return 1 ;;
    esac
}

# Whether a part does less in this run than a release asks of it.
is_shortened() { # PART
    case $1 in
        usual) ! lints_everything ;;
        endurance | soak | quickstart-busy) is_ci ;;
        *) return 1 ;;
    esac
}

# Fails if a part builds a commit that this copy of the sources lacks.
has_history_for() { # PART
    case $1 in
        upgrade-*) find_commit "${1#upgrade-}" >/dev/null ;;
        reproducible) find_commit HEAD >/dev/null ;;
    esac
}

# Whether a part needs a JDK for Windows or a Wine that is known not to be on offer. A search that fails proves nothing.
lacks_windows_tools() { # PART
    local version offered
    case $1 in
        wine)
            [[ $(apt-cache policy wine64 2>/dev/null) != *'Candidate: '[0-9].* ]] || return 0
            [[ ! -d $wine_jdk ]] || return 1
            version=25
            ;;
        windows-zip) version=$(jlink --version) ;;
        *) return 1 ;;
    esac
    offered=$(micromamba search --json --override-channels --channel conda-forge --platform win-64 openjdk |
        grep -o '"version": *"[0-9.]*"') || return 1
    ! grep -q "\"${version}[.\"]" <<<"$offered"
}

# Prints the files of the tests with whole clusters, except the one that deploy/check-upgrade runs.
cluster_tests() {
    grep -rl --include='*Test.java' @WithClusters cluster-sim/src/test/java |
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

has_clusters() { grep -qxFf <(cluster_tests) <(files_of "$1"); } # CLASS,...

is_part() { # NAME
    case $1 in
        fast | usual | regressions) ;;
        [a-z]*) grep -qxF -- "$1" <(full_parts && release_parts) ;;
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
        -Dfuzz.fresh="$fresh" "$@" "${properties[@]}"
}

# Maven compiles only what has changed, so the parts of a run share one build.
run_tests() { maven -Darchive.skip "$@" verify; }

# Builds for the parts that run Drover's commands, once in a run.
build() {
    [[ -n ${is_built:-} ]] || maven -Pquick --quiet package || return 1
    is_built=1
}

# Outside the default tier, tests with real processes get a second try, in case the machine was overloaded.
retry=-Dsurefire.rerunFailingTestsCount=1

# shellcheck disable=SC2154 # deploy/test sets the tier
lints_everything() { is_ci || [[ $tier == --full || $tier == --all ]]; }

# Prints the classes that differ from origin, where CI has checked them, or else from the last commit.
changed_classes() {
    local base
    base=$(git merge-base HEAD origin/HEAD 2>/dev/null || find_commit HEAD) || return 0
    { git diff --name-only "$base" -- '*.java' && git ls-files --others --exclude-standard '*.java'; } | class_names
}

run_usual() {
    local changed others
    changed=$(changed_classes | paste -sd '|' -)
    if lints_everything; then
        run_tests -Plint
    elif [[ -n $changed ]]; then
        # Error Prone's regular expressions cannot say "all but these".
        others=$(git ls-files '*.java' | class_names | sort -u | grep -vxE "$changed" | paste -sd '|' -)
        run_tests -Plint "-Derrorprone.excluded=.*/(generated-(test-)?sources/.*|($others)[.]java)" \
            "-DspotlessFiles=.*/($changed)[.]java"
    else
        run_tests
    fi
}

run_classes() { # CLASS[#METHOD],... [MAVEN-ARGUMENT...]
    local modules=proto,daemon
    [[ $(files_of "$1") != *cluster-sim/* ]] || modules+=,cluster-sim
    run_tests -pl "$modules" -Dmaven.compiler.useIncrementalCompilation=false \
        -Dtest="$1" -Dsurefire.failIfNoSpecifiedTests=false "${@:2}" || return 1
    # Maven cannot be told to insist on a test in one module only.
    grep -qs '<testcase ' {daemon,cluster-sim}/target/surefire-reports/TEST-*.xml ||
        ! echo "deploy/test: no test matches $1"
}

# With the class archives of the services, a cluster starts in about half the processor time.
run_clusters() { # TAGS
    build && deploy/bin/drover-archive && run_tests "$retry" -Dtest.tags="$1"
}

# The limit is about four times what the script needs. It also fetches the JDK.
run_wine() {
    timeout --foreground --verbose 16m deploy/check-wine &&
        timeout --foreground --verbose 8m deploy/check-wine --upgrade &&
        run_classes 'KerberosHostsTest#aWindowsJvm*' \
            -Ddrover.windowsJava="$wine_jdk/Library/lib/jvm/bin/java.exe"
}

run_checks() { # NAME...
    local check status=0
    for check in "$@"; do
        "deploy/check-$check" || status=1
    done
    return $status
}

# Prints how often a long part repeats its work. CI has time for a tenth.
repeats() { # COUNT
    if is_ci; then echo $(($1 / 10)); else echo "$1"; fi
}

# Only CI's short run gets a second try, because a long one is there to find what happens rarely.
run_soak() {
    local options=("-Ddrover.soak.duration=$(repeats 60)m")
    ! is_ci || options+=("$retry")
    build && deploy/bin/drover-archive && run_classes SoakLabTest "${options[@]}"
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
        fast) run_tests -Dtest.tags='none()' -Dcontract.seeds=3 ;;
        usual) run_usual ;;
        linters) run_checks shell javascript ;;
        regressions) run_classes ScenariosTest ;;
        extended) run_tests "$retry" -Dtest.tags='extended & !(laboratory | release | samba | slow)' ;;
        extended-slow) run_tests "$retry" -Dtest.tags='extended & slow & !(laboratory | release | samba)' ;;
        search) run_tests -Pfull -Dtest.tags='search & !(release | slow)' ;;
        search-slow) run_tests -Pfull -Dtest.tags='search & slow & !release' ;;
        clusters) run_clusters 'laboratory & !(smoke | release | samba)' ;;
        samba) run_clusters 'samba & !(release | slow)' ;;
        samba-slow) run_clusters 'samba & slow & !release' ;;
        long-clusters) run_clusters 'laboratory & release & !soak' ;;
        seeds)
            run_classes FuzzTest,RewordingTest,SimulatedEnsembleContractTest,WorldHypervisorContractTest \
                -Dcontract.seeds=40 -Dtest.tags='release | !(extended | search)'
            ;;
        defects) run_classes DefectsTest ;;
        mistakes)
            run_classes PlantedMistakesFitTest,PlantedMistakesTest,PlantedRemedyMistakeTest,PlantedWindowsMistakesTest
            ;;
        crashes) run_classes FailoverCrashesTest -Dtest.tags=release ;;
        rehearsals) run_classes SingleHostTestFailoverTest -Dtest.tags=release ;;
        damage) run_classes SeededDamageTest ;;
        soak) run_soak ;;
        page) build && deploy/check-page ;;
        situations) build && deploy/check-page --situations && deploy/check-page --replace ;;
        replicas) build && deploy/check-page --replicas && deploy/check-page --planned-failover && deploy/check-page --windows-cluster ;;
        login) build && deploy/check-page --login && deploy/check-page --integrations ;;
        scripts) build && run_checks ci launchers package-scripts powershell windows-package workflows ;;
        procedures-*) build && deploy/check-procedures "${1#procedures-}" ;;
        wine) build && run_wine ;;
        quickstart) deploy/quickstart --check ;;
        quickstart-hyperv) deploy/quickstart --hyperv --check ;;
        quickstart-windows-cluster) deploy/quickstart --windows-cluster --check ;;
        quickstart-inspect) deploy/quickstart --inspect --check ;;
        quickstart-busy) run_busy_quickstarts ;;
        endurance)
            run_classes LinuxGuestLabTest "$retry" -Ddrover.endurance=true -Ddrover.endurance.rounds="$(repeats 20)"
            ;;
        packages) deploy/package --linux && deploy/check-packages ;;
        windows-zip) deploy/package && deploy/check-windows-package target/packages/*-windows.zip ;;
        reproducible) deploy/check-reproducible ;;
        upgrade-*) deploy/check-upgrade "${1#upgrade-}" ;;
        *) if has_clusters "$1"; then run_classes "$1" "$retry"; else run_classes "$1"; fi ;;
    esac
}
