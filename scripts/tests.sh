# shellcheck shell=bash
# The verb `test`: selects tests by their tags, runs Maven and prints the essence of its log. Sourced by `tidings`.

# A test of a group has the tag release-GROUP. The property tests.release in pom.xml names the same tags.
readonly RELEASE_GROUPS='    versions     other versions of Spring Boot, PostgreSQL, Kafka and the AMQP client; older releases of Tidings
    contracts    variants of the contracts: through PgBouncer, with few rights, on the embedded broker
    examples     the projects in examples/, the programs of the manual, and the slow tests of the shop
    nodejs       the example beside Node.js
    browser      the console in Chromium, and behind nginx
    prometheus   metrics and alerts on Prometheus
    planted      planted defects, which the tests must find
    tools        tests of the test rigs, the torture, the benchmarks, the embedded servers, the launcher and archives
    large        long runs, further cases of what the other tiers guard, and slow tests of diagnostics'

help_test() {
    cat <<EOF
Usage: ./tidings test [--faults | --release [GROUP]] [maven options]

Runs the unit, contract and integration tests, and one end-to-end pass. ./tidings check runs formatter and linters.

  --faults     instead: kills, crash matrices, the simulation, failover, upgrades, a short torture on RabbitMQ,
               and a sample of each group below
  --release    instead: all other tests, or one group of them
$RELEASE_GROUPS

Maven packages the modules, and then tests them side by side. It gets your options, for example -pl rabbitmq -am.
-Dtest=Name -Dsurefire.failIfNoSpecifiedTests=false runs one test of any tier. The exit code is Maven's.

Tests start private servers. If they are missing and this user may install packages, it installs Debian's
rabbitmq-server and pgbouncer, on Debian 12 postgresql-15, and for later tiers or -Dtest Prometheus, nginx and Chromium,
without starting them as system services. On a terminal, it asks before it uses sudo. The Kotlin example needs Gradle 9
or newer on the PATH, or micromamba, which installs it into .tidings. The group nodejs needs Node.js 26 and npm. If
something is missing, the command says which tests it left out.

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
    local log=$1 pipe code=0 maven='' arguments=() argument before=
    shift
    # A module needs no folder before its name.
    for argument; do
        case $before:$argument in
        -pl:* | --projects:*) argument=$(paths_of "$argument") ;;
        *:-pl=* | *:--projects=*) argument=--projects=$(paths_of "${argument#*=}") ;;
        esac
        arguments+=("$argument") before=$argument
    done
    pipe=$(mktemp -d "${TMPDIR:-/tmp}/tidings.XXXXXX")/output
    mkfifo "$pipe" || return
    tee -a "$log" <"$pipe" | show_progress &
    trap 'kill -TERM "$maven" 2>/dev/null || true' INT TERM
    mvn -B -f "$ROOT/pom.xml" "${arguments[@]}" >"$pipe" 2>&1 &
    maven=$!
    while wait "$maven" || code=$?; kill -0 "$maven" 2>/dev/null; do code=0; done
    wait
    rm -r "${pipe%/output}"
    # Maven or its JVM did not start, or was killed.
    if [ "$code" -ne 0 ] && ! grep -q '^\[ERROR\]' "$log"; then head -n 5 "$log"; fi
    return "$code"
}

# Arguments: the verb, its exit code, and the totals of its tests if it has any.
report() {
    local outcome=passed
    [[ $2 -eq 0 && ${3:- 0 failed} == *' 0 failed'* ]] || outcome="failed (exit code $2)"
    echo "tidings $1: $outcome after $((SECONDS / 60)) min $((SECONDS % 60)) s"
}

# Prints the tag expression of the tests outside a tier. A group's tag wins over "faults", and "sample" over both.
excluded_from() {
    local release
    release=$(awk '{ printf "%srelease-%s", (NR > 1 ? " | " : ""), $1 }' <<<"$RELEASE_GROUPS")
    case $1 in
    daily) echo "faults | $release" ;;
    faults) echo "!(sample | faults & !($release))" ;;
    release) echo "!($release)" ;;
    release-*) echo "!$1" ;;
    named) echo none ;;
    esac
}

wrong_call() { say "tidings: $1" && exit 2; }

# Sets tier, excluded and options of run_tests.
read_test_options() {
    local is_named=false
    while [ $# -gt 0 ]; do
        case $1 in
        --faults | --release)
            [[ $tier == daily || $tier == "${1#--}" ]] || wrong_call "choose one tier: --faults, or --release [GROUP]."
            tier=${1#--}
            while [[ $tier == release* && ${2:--} != -* ]]; do
                [[ $tier == release && $'\n'$RELEASE_GROUPS == *$'\n'"    $2  "* ]] ||
                    wrong_call "cannot run '$2'. --release takes one of these groups:"$'\n'"$RELEASE_GROUPS"
                tier=release-$2 && shift
            done
            ;;
        -Dtests.excluded=?*) excluded=${1#*=} is_named=true ;;
        -Dtest=*) is_named=true && options+=("$1") ;;
        -q | --quiet) ;; # it would hide the totals
        *) options+=("$1") ;;
        esac
        shift
    done
    # A test that the caller names runs whatever its tag.
    if $is_named && [ "$tier" = daily ]; then tier=named; fi
    excluded=${excluded:-$(excluded_from "$tier")}
}

# Succeeds if the tier of run_tests is one of these, or can have any test.
tier_is() { [[ " named release $* " == *" $tier "* ]]; }

provide_servers() {
    ! tier_is faults release-prometheus || provide_prometheus ||
        leave_out Prometheus "put prometheus and alertmanager on the PATH" prometheus
    ! tier_is release-browser || provide_nginx || leave_out nginx "put nginx on the PATH" nginx
    ! tier_is faults release-browser || provide_chromium ||
        leave_out Chromium "put chromium and chromedriver on the PATH" chromium
    ! tier_is release-examples || provide_gradle ||
        leave_out Gradle "put gradle (9 or newer) or micromamba on the PATH" gradle
    ! tier_is release-nodejs || provide_nodejs || leave_out Node.js "put node (26 or newer) and npm on the PATH" nodejs
    provide_rabbitmq || leave_out RabbitMQ "set TIDINGS_RABBITMQ_HOME or install Debian's rabbitmq-server" rabbitmq
    provide_postgresql_15 || leave_out "PostgreSQL 15" "install Debian's postgresql-15" pgbench
    provide_pgbouncer || leave_out PgBouncer "install Debian's pgbouncer"
}

# Arguments: the log, and Maven's options.
package_and_test() {
    local log=$1 extension=$ROOT/development/maven-extension class=dev/tidings/maven/SideBySide
    shift
    progress "compiling on JDK $JAVA_MAJOR. Full log: $log"
    # All modules would wait a minute for the list of dependencies (SBOM).
    logged_maven "$log" "$@" -T 1C -Dcyclonedx.skip=true -DskipTests package || return
    # The caller's -pl may have left it out.
    [ "$extension/target/classes/$class.class" -nt "$extension/src/main/java/$class.java" ] ||
        logged_maven "$log" -pl maven-extension compile || return
    progress testing
    # More threads than CPUs, because many tests mostly wait.
    logged_maven "$log" "$@" -T 3 "-Dmaven.ext.class.path=$extension/target/classes" --fail-at-end \
        -Dmaven.test.redirectTestOutputToFile=true verify
}

run_tests() {
    local tier=daily excluded='' options=() log=$STATE/test.log left_out='' code=0 totals
    read_test_options "$@"
    case $tier in faults | release*) log=$STATE/test-$tier.log && options+=(-Dtests.simulations.level=4) ;; esac
    # Only these tests need the archives of the operator's tool.
    tier_is release-tools || options+=(-DskipITs)
    find_maven
    provide_servers
    printf '%s' "$left_out"
    : >"$log"
    package_and_test "$log" "-Dtests.excluded=$excluded" ${options[@]+"${options[@]}"} || code=$?
    totals=$(count_tests "$log")
    printf '\n%s' "$left_out"
    echo "Not run: formatter, linters and null checks. ./tidings check runs them."
    echo "Full log: $log. Output of the tests: target/surefire-reports of each module"
    report test "$code" "$totals"
    echo "$totals"
    exit "$code"
}
