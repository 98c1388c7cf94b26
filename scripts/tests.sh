# shellcheck shell=bash
# The verb `test`: selects tests by their tags, runs Maven and prints the essence of its log. Sourced by `tidings`.

help_test() {
    cat <<EOF
Usage: ./tidings test [--faults] [maven options]

Runs the unit, contract and integration tests, and one end-to-end pass.

  --faults   run all other tests instead: clusters, kills, crash matrices, the large simulation, other versions,
             the projects in examples/

It calls mvn -B -T 3 -Prabbitmq -Dcyclonedx.skip=true verify with your options, for example -pl rabbitmq -am.
-Dtest=Name -Dsurefire.failIfNoSpecifiedTests=false runs one test of either kind. The exit code is Maven's.

Tests start private servers. If they are missing and this user may install packages, it installs Debian's
rabbitmq-server and pgbouncer, on Debian 12 postgresql-15, and for --faults or -Dtest Prometheus, nginx and Chromium,
without starting them as system services. The Kotlin example needs Gradle 9 or newer on the PATH, or micromamba, which
installs it into .tidings. If something is missing, the command says which tests it left out.

  TIDINGS_RABBITMQ_HOME   use this RabbitMQ: a directory with sbin/rabbitmq-server. Put its Erlang on the PATH
  CI                      if set, a missing server is a failure
EOF
}

# Notes a missing server in the variables of run_tests. Arguments: its name, a remedy, and the tag of its tests.
# Tests without such a tag skip themselves.
leave_out() {
    [ -z "${CI:-}" ] || fail "$1 is missing. With CI set, no test may be left out: $2."
    left_out+="Left out: the tests that need $1. To run them, $2."$'\n'
    excluded+=${3:+ | $3}
}

# Reduces Maven's log to modules, test classes that took ten seconds or more, and errors with their causes.
show_progress() {
    local line room=0 slow='Time elapsed: ([0-9,]{2,})[.0-9]* s -+ in (.*)'
    while IFS= read -r line; do
        case $line in '[INFO]'* | '[WARNING]'*) room=0 ;; esac
        case $line in
        '[INFO] Building '*']') line=${line#'[INFO] Building '} && progress "${line%% [0-9]*} [${line##*\[}" ;;
        '[ERROR] ' | '') ;;
        '[ERROR]'* | '[FATAL]'* | '[WARNING] '*.java:* | 'Caused by: '*) room=25 && printf '%s\n' "${line:0:1000}" ;;
        *'] Tests run: '*) if [[ $line =~ $slow ]]; then progress "  ${BASH_REMATCH[2]}: ${BASH_REMATCH[1]} s"; fi ;;
        $'\tat java.'* | $'\tat org.'*) ;;
        *) if [ "$room" -gt 0 ]; then room=$((room - 1)) && printf '%s\n' "${line:0:1000}"; fi ;;
        esac
    done
}

progress() { printf '%2d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"; }

# Adds up the totals that Surefire prints for each module.
count_tests() {
    awk '/^\[[A-Z]+\] Tests run: / && !/Time elapsed/ { run += $4; failed += $6 + $8; skipped += $10 }
        END { printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped }' "$1"
}

# Arguments: the log, and Maven's options. Maven runs in the background, so that this shell can pass on signals at once.
logged_maven() {
    local log=$1 pipe code=0 maven=
    shift
    pipe=$(mktemp -d "${TMPDIR:-/tmp}/tidings.XXXXXX")/output
    mkfifo "$pipe" || return
    tee "$log" <"$pipe" | show_progress &
    trap 'kill -TERM "$maven" 2>/dev/null || true' INT TERM
    mvn -B -f "$ROOT/pom.xml" "$@" >"$pipe" 2>&1 &
    maven=$!
    while wait "$maven" || code=$?; kill -0 "$maven" 2>/dev/null; do code=0; done
    wait
    rm -r "${pipe%/output}"
    # Maven or its JVM did not start, or was killed.
    if [ "$code" -ne 0 ] && ! grep -q '^\[ERROR\]' "$log"; then head -n 5 "$log"; fi
    return "$code"
}

run_tests() {
    local excluded=faults log=$STATE/test.log left_out='' options=() option code=0 outcome=passed totals
    for option; do
        case $option in
        --faults) excluded='!faults' log=$STATE/test-faults.log ;;
        -Dtests.excluded=?*) excluded=${option#*=} ;;
        -q | --quiet) ;; # it would hide the totals
        *) options+=("$option") ;;
        esac
        # A test that the caller names runs whatever its tag.
        case $excluded:$option in faults:-Dtest=*) excluded=none ;; esac
    done
    find_maven
    if [ "$excluded" != faults ]; then
        provide_prometheus || leave_out Prometheus "put prometheus and alertmanager on the PATH" prometheus
        provide_nginx || leave_out nginx "put nginx on the PATH" nginx
        provide_chromium || leave_out Chromium "put chromium and chromedriver on the PATH" chromium
        provide_gradle || leave_out Gradle "put gradle (9 or newer) or micromamba on the PATH" gradle
    fi
    provide_rabbitmq || leave_out RabbitMQ "set TIDINGS_RABBITMQ_HOME or install Debian's rabbitmq-server" rabbitmq
    provide_postgresql_15 || leave_out "PostgreSQL 15" "install Debian's postgresql-15" pgbench
    provide_pgbouncer || leave_out PgBouncer "install Debian's pgbouncer"
    printf '%s' "$left_out"
    progress "testing on JDK $JAVA_MAJOR. Full log: $log"
    # Three threads, because most tests mostly wait. All modules would wait a minute for the list of dependencies (SBOM).
    logged_maven "$log" -T 3 -Prabbitmq "-Dtests.excluded=$excluded" -Dcyclonedx.skip=true \
        -Dmaven.test.redirectTestOutputToFile=true verify ${options[@]+"${options[@]}"} || code=$?
    totals=$(count_tests "$log")
    [[ $code -eq 0 && $totals == *' 0 failed'* ]] || outcome="failed (exit code $code)"
    printf '\n%s' "$left_out"
    echo "Full log: $log. Output of the tests: target/surefire-reports of each module"
    echo "tidings test: $outcome after $((SECONDS / 60)) min $((SECONDS % 60)) s"
    echo "$totals"
    exit "$code"
}
