# shellcheck shell=bash
# The verb `install`: the library and the operator's tool. Sourced by `tidings`.

# A later installation replaces only files with this line. Never change it.
readonly INSTALLED='# Written by ./tidings install, which replaces it.'

help_install() {
    cat <<EOF
Usage: ./tidings install

Puts the library's modules into your local Maven repository, with sources and Javadoc. Your project can then depend on
them: docs/guide/getting-started.md

Also installs the operator's tool as ~/.local/bin/tidings, with its files in ~/.local/share/tidings. The tool then needs
neither this clone nor Maven.

  TIDINGS_TOOL_PREFIX   a directory in place of ~/.local
EOF
}

install_all() {
    local callers_java
    callers_java=$(JAVA_HOME=$CALLERS_JAVA_HOME mvn -v 2>/dev/null | sed -n 's/^Java version: \([0-9]*\).*/\1/p') || true
    find_maven
    say "installing the library and the tool …"
    quick_maven install -T 2 -Prelease -pl "$(paths_of "bom,$LIBRARIES,cli")" -am install
    say "installed after $SECONDS s. Add the library to your project: docs/guide/getting-started.md"
    install_tool "$(absolute "${TIDINGS_TOOL_PREFIX:-${HOME:-}/.local}")"
    if [ "${callers_java:-0}" -lt 25 ]; then
        say "Your Maven runs on Java ${callers_java:-?}. Tidings needs 25 or newer: export JAVA_HOME=$JAVA_HOME"
    fi
}

# Never fails, because a build that needs only the library may have no home to write to.
install_tool() {
    local command=${1%/}/bin/tidings files=${1%/}/share/tidings
    local elsewhere='or set TIDINGS_TOOL_PREFIX to another directory. Then run ./tidings install again.'
    if is_foreign "$command" "$command"; then
        say "The tool is NOT installed, because $command exists and is not from ./tidings install." "Move it, $elsewhere"
    elif is_foreign "$files" "$files/.installed"; then
        say "The tool is NOT installed, because $files exists and is not from ./tidings install." "Move it, $elsewhere"
    elif mkdir -p "${command%/*}" "${files%/*}" && unpack_tool "$files" && write_command "$files" "$command"; then
        say "The tool is $command"
        report_path "$command"
    else
        say "The tool is NOT installed in $1." "Remove the cause above, $elsewhere"
    fi
}

# Succeeds if a path is taken, and not by an installation. Arguments: the path, and the file that would have the mark.
is_foreign() { [ -L "$1" ] || { [ -e "$1" ] && ! grep -qsxF "$INSTALLED" "$2"; }; }

# Replaces a directory by the archive of a release. If unpacking fails, the former tool stays.
unpack_tool() {
    local jar new=$1.$$
    jar=$(jar_of cli)
    jar=${jar##*/}
    mkdir "$new" || return
    if tar -xzf "$(target_of cli)/dist/${jar%.jar}-bin.tar.gz" -C "$new" --strip-components=1 &&
        printf '%s\n' "$INSTALLED" >"$new/.installed" && rm -rf "$1" && mv "$new" "$1"; then return; fi
    rm -rf "$new"
    return 1
}

# Prints a text as one word of sh.
quoted() { printf "'%s'" "$(printf '%s' "$1" | sed "s/'/'\\\\''/g")"; }

# The command is no link, because it remembers the JDK: the one on the PATH may be too old.
write_command() {
    cat >"$2" <<EOF && chmod +x "$2"
#!/bin/sh
$INSTALLED
jdk=$(quoted "$JAVA_HOME")
if [ -z "\${TIDINGS_JAVA_HOME:-}" ] && [ -x "\$jdk/bin/java" ]; then export TIDINGS_JAVA_HOME="\$jdk"; fi
exec $(quoted "$1/bin/tidings") "\$@"
EOF
}

report_path() {
    local found remedy
    found=$(type -P tidings) || true
    remedy="export PATH=$(quoted "${1%/*}"):\"\$PATH\""
    if [ "$found" -ef "$1" ]; then say "It is on your PATH. Try: tidings --help"
    elif [ -n "$found" ]; then say "Your PATH leads to $found instead. Add this line to your shell's profile: $remedy"
    else say "It is not on your PATH. Add this line to your shell's profile: $remedy"; fi
}
