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
}

# Prints the whole name of a commit. Fails in a clone that lacks it.
find_commit() { git rev-parse --quiet --verify "$1^{commit}" 2>/dev/null; }
