# shellcheck shell=bash
# The common parts of `stage-release`, `release` and `freeze-release`.

refuse() { say "tidings: $1" && exit 2; }

# Replaces a file by the output of a filter, because `sed -i` differs on macOS. Arguments: the file, and the command.
edit() { "${@:2}" "$1" >"$1.new" && mv "$1.new" "$1"; }

require_new_directory() {
    if [ -e "$1" ] && { [ ! -d "$1" ] || [ -n "$(ls -A "$1")" ]; }; then
        refuse "$1 exists, and is not an empty directory. Name a new one."
    fi
}

last_commit() {
    git -C "$ROOT" rev-parse --short HEAD || fail "a release is built from a commit: run this in a git clone."
}

is_committed() { [ -z "$(git -C "$ROOT" status --porcelain)" ]; }

# A fresh copy has no classes of earlier builds. Arguments: the commit, and a directory.
copy_commit() {
    mkdir -p "$2"
    git -C "$ROOT" archive "$1" | tar -xf - -C "$2"
}

# Prints the released modules of the working directory, such as "core". The BOM names itself and all others.
released_modules() { sed -n 's/.*<artifactId>tidings-\(.*\)<.*/\1/p' library/bom/pom.xml; }

# Builds the working directory without tests, into its folder "repository". Arguments: Maven's options.
build_repository() {
    local modules
    modules=$(released_modules | sed 's/^/:tidings-/' | paste -s -d , -)
    modules+=,:tidings-fixtures,:tidings-kafka-server # for their tests; not deployed
    if ! mvn -B -T 2 -Prelease -pl "$modules" deploy -DaltDeploymentRepository="stage-release::file:$PWD/repository" \
        -Dmaven.install.skip=true -Dmaven.test.skip=true "$@" >build.log 2>&1; then
        cat build.log >&2
        fail "the build failed, and nothing is staged. Maven's output is above."
    fi
}
