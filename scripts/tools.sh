# shellcheck shell=bash
# Finds a JDK and Maven, for the scripts that source this file.

say() { printf '%s\n' "$@" >&2; }

# The exit codes of all verbs: docs/reference/command-line.md.
fail() {
    printf 'tidings: ' >&2
    say "$@"
    exit 1
}

absolute() { case $1 in /*) printf '%s' "$1" ;; *) printf '%s' "$PWD/$1" ;; esac }

# Prints the major version of the JDK in a directory, or nothing if there is none.
jdk_major() {
    [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
    sed -n 's/^JAVA_VERSION="\{0,1\}\([0-9]*\).*/\1/p' "$1/release"
}

jdk_places() {
    local java
    if java=$(command -v java); then
        java=$(readlink -f -- "$java" 2>/dev/null || printf '%s' "$java")
        printf '%s\n' "${java%/bin/java}"
    fi
    printf '%s\n' /usr/lib/jvm/* /opt/* /opt/*/Contents/Home "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
    if [ -x /usr/libexec/java_home ]; then /usr/libexec/java_home -v 25+ 2>/dev/null || true; fi
}

# Exports JAVA_HOME and sets JAVA_MAJOR.
find_jdk() {
    choose_jdk
    JAVA_HOME=$(absolute "$JAVA_HOME")
    export JAVA_HOME
}

choose_jdk() {
    local place major newest=0 newest_home=
    if [ -n "${TIDINGS_JAVA_HOME:-}" ]; then
        JAVA_HOME=$TIDINGS_JAVA_HOME JAVA_MAJOR=$(jdk_major "$TIDINGS_JAVA_HOME")
        [ "${JAVA_MAJOR:-0}" -ge 25 ] || fail \
            "TIDINGS_JAVA_HOME=$TIDINGS_JAVA_HOME is not a JDK of 25 or newer${JAVA_MAJOR:+ (it is $JAVA_MAJOR)}."
        return
    fi
    JAVA_MAJOR=$(jdk_major "${JAVA_HOME:-/nowhere}")
    [ "${JAVA_MAJOR:-0}" -lt 25 ] || return 0
    while IFS= read -r place; do
        major=$(jdk_major "$place")
        if [ "${major:-0}" -gt "$newest" ]; then newest=$major newest_home=$place; fi
    done < <(jdk_places)
    [ "$newest" -ge 25 ] || missing_jdk "$newest"
    JAVA_HOME=$newest_home JAVA_MAJOR=$newest
}

missing_jdk() {
    local found=none
    [ "$1" -eq 0 ] || found="$1"
    fail "a JDK of 25 or newer (with javac) is needed. Newest JDK found: $found." \
        "  Debian, Ubuntu: apt-get install openjdk-25-jdk where the release has it," \
        "                  else Eclipse Temurin (https://adoptium.net)" \
        "  macOS:          brew install openjdk" \
        "  If you have one: set JAVA_HOME to its directory"
}

# Exports MAVEN_OPTS. Call find_jdk first.
find_maven() {
    command -v mvn >/dev/null || fail "Maven (mvn) is not on the PATH. Install Maven 3.10 or newer:" \
        "  Linux: https://maven.apache.org/install.html" \
        "  macOS: brew install maven"
    # The compiler needs less CPU with this collector. A JVM refuses two collectors, so the user's choice wins.
    case "${MAVEN_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} $(grep -s GC ~/.mavenrc)" in
    *+Use*GC*) ;;
    *) export MAVEN_OPTS="-XX:+UseParallelGC ${MAVEN_OPTS:-}" ;;
    esac
    # Hides the JDK's warnings about the libraries of Maven's plugins.
    export MAVEN_OPTS="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}"
}

# Prints the major version of the Node.js on the PATH, or nothing if it or npm is missing.
node_major() {
    command -v node >/dev/null && command -v npm >/dev/null || return 0
    node --version | sed -n 's/^v\([0-9]*\).*/\1/p'
}

# Prints a list of modules with their folders: "core,!cli" becomes "library/core,!operator/cli".
paths_of() {
    local names name bare pom paths=
    IFS=, read -r -a names <<<"$1"
    for name in ${names[@]+"${names[@]}"}; do
        bare=${name#[-+!]}
        for pom in "$ROOT"/{library,adapters,spring,operator,development}/"$bare"/pom.xml; do
            if [ -f "$pom" ]; then pom=${pom#"$ROOT"/} && name=${name%"$bare"}${pom%/pom.xml}; fi
        done
        paths+=${paths:+,}$name
    done
    printf '%s' "$paths"
}
