# shellcheck shell=bash
# The verb `check`: formatter, linters and type checks. Sourced by `tidings`.

help_check() {
    cat <<EOF
Usage: ./tidings check [maven options]

Checks all code, tests and examples too: ShellCheck, Spotless, the compiler's warnings, Error Prone and NullAway.
With actionlint on the PATH, or micromamba to install it, it also checks the workflows.
It compiles from scratch into target/check of each module, so no earlier build can hide a file from it.

  -pl core -am   check only this module and its dependencies
  CI             if set, a missing ShellCheck is a failure
EOF
}

# A shell script names its shell in the first line, or ends in .sh.
check_scripts() (
    cd "$ROOT" || exit
    find . \( -name .git -o -name .tidings -o -name target -o -name node_modules -o -name '*-results' \) -prune -o -type f \
        -exec awk '/^#!.*[\/ ](ba)?sh( |$)/ || FILENAME ~ /\.sh$/ { print FILENAME } { nextfile }' {} + |
        tr '\n' '\0' | xargs -0 shellcheck --external-sources
)

run_checks() {
    local log=$STATE/check.log code=0 left_out=''
    find_maven
    if command -v shellcheck >/dev/null || install_packages shellcheck; then
        check_scripts || fail "ShellCheck has found the problems above."
    else
        [ -z "${CI:-}" ] || fail "ShellCheck is missing: put shellcheck on the PATH."
        left_out=$'Left out: the shell scripts. To check them, put shellcheck on the PATH.\n'
    fi
    # Debian has no package of actionlint, so a machine without it does not fail.
    if provide_actionlint; then
        (cd "$ROOT" && actionlint .github/workflows/*.yml) || fail "actionlint has found the problems above."
    else
        left_out+=$'Left out: the workflows. To check them, put actionlint or micromamba on the PATH.\n'
    fi
    rm -rf "$ROOT"/{*,*/*}/target/check "$log"
    progress "checking on JDK $JAVA_MAJOR. Full log: $log"
    logged_maven "$log" -T 1C -Pcheck --fail-at-end test-compile "$@" || code=$?
    printf '\n%s' "$left_out"
    report check "$code"
    exit "$code"
}
