# shellcheck shell=bash
# The releases from which a cluster can be upgraded.

# Prints the version, the commit and the newest feature level of each.
releases() {
    echo 0.1.0 a80b149 1
    echo 0.2.0 2f476006 4
    echo 0.3.0 86e78162 5
    echo 0.4.0 a48cbcf5 6
    echo 0.5.0 030f1dca 7
    echo 0.6.0 b84f9e66 8
    echo 0.7.0 47bfcb8d 9
    echo 0.8.0 a11491088 9
}

# Prints the whole name of a commit. Fails in a clone that lacks it.
find_commit() { git rev-parse --quiet --verify "$1^{commit}" 2>/dev/null; }

# The releases up to 0.7.0 were written for JDK 17, and are built with it.
is_for_jdk_17() { [[ $(git show "$1:pom.xml" 2>/dev/null) == *'<maven.compiler.release>17<'* ]]; } # COMMIT
jdk_17() { echo "/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)"; }

# Builds a commit unless it is in the cache, and prints a folder with its jars and launchers, laid out as in a checkout.
build_release() ( # COMMIT
    commit=$(find_commit "$1") || exit 1
    released=${XDG_CACHE_HOME:-$HOME/.cache}/drover/releases/$commit
    if [[ ! -f $released/daemon/target/drover-daemon.jar ]]; then
        sources=$(mktemp -d)
        trap 'rm -rf "$sources"' EXIT
        ! is_for_jdk_17 "$commit" || JAVA_HOME=$(jdk_17)
        export JAVA_HOME
        git archive "$commit" | tar -x -C "$sources" && cd "$sources" || exit 1
        # The first release has no profile "quick", and is built with its checks.
        mvn -q -B -Pquick -Darchive.skip -Dmaven.test.skip -pl daemon -am package >&2 || exit 1
        # The rename keeps an interrupted copy from passing for a release.
        mkdir -p "$released.new" && cp -r --parents daemon/target/{drover-daemon.jar,lib} deploy/bin "$released.new" &&
            rm -rf "$released" && mv "$released.new" "$released" || exit 1
    fi
    echo "$released"
)
