# shellcheck shell=bash
# Remembers which parts of deploy/test have passed on which code. A pass is an empty file in git's own folder, where
# "mvn clean" leaves it. Its name is a hash of all that the result depends on. Outside a clone, nothing is remembered.

passes=
[[ ! -e .git ]] || passes=$(git rev-parse --git-path drover-passes 2>/dev/null)
manual_paths=(docs ':(glob)*.md')
source_paths=(. ':!docs' ':(glob,exclude)*.md')

# Hashes the names, permissions and contents of the files that git does not ignore, whether committed or not.
hash_files() { # PATHSPEC...
    local files
    mapfile -d '' files < <(git ls-files -z --cached --others --exclude-standard -- "$@" | LC_ALL=C sort -zu)
    # Git still lists a file that was deleted since the last commit.
    {
        printf '%s\0' "${files[@]}" | xargs -0 stat -c '%a %n' --
        printf '%s\0' "${files[@]}" | xargs -0 sha256sum --
    } 2>/dev/null | sha256sum
}

# Call this before pass_of, and again whenever files may have changed.
read_code() {
    [[ -n $passes ]] || return 0
    sources_hash=$(hash_files "${source_paths[@]}")
    manual_hash=$(hash_files "${manual_paths[@]}")
}

# Prints the file that stands for a pass of a part on the code that was read last, with this run's options.
# shellcheck disable=SC2154 # deploy/test sets the options
pass_of() { # PART
    local hash
    hash=$({
        printf '%s\n' "$1" "${sources_hash:-}" "$jdk" "${properties[@]}"
        ! follows_manual "$1" || echo "${manual_hash:-}"
        ! is_shortened "$1" || echo shortened
        # This part builds the last commit, so its pass says nothing about later changes once they are committed.
        [[ $1 != reproducible ]] || git --no-optional-locks status --porcelain -- "${source_paths[@]}" 2>/dev/null
    } | sha256sum)
    echo "$passes/${hash%% *}"
}

note_pass() { [[ -z $passes ]] || { mkdir -p "$passes" && touch "$1"; }; } # FILE

forget_passes() { [[ -z $passes ]] || rm -f "$@"; } # FILE...

# Prints the parts that have not passed on the code that was read last.
pending_of() { # PART...
    local part
    for part in "$@"; do
        [[ -e $(pass_of "$part") ]] || echo "$part"
    done
}
