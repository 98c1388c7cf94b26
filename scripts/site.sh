# shellcheck shell=bash
# The verb `site`: the manual and the Javadoc as static files. Sourced by `tidings`.

help_site() {
    cat <<EOF
Usage: ./tidings site [--serve]

Builds the manual and the Javadoc into site/target/html, and checks all links. Needs Node.js 26 or newer.

  --serve             then serves the site at http://127.0.0.1:4173
  TIDINGS_SITE_BASE   the path below which you will publish the site, such as /tidings
EOF
}

build_site() {
    case "$*" in
    '') ;;
    --serve) unset TIDINGS_SITE_BASE ;;
    *) say "Unknown option: $*" "$(help_site)" && exit 2 ;;
    esac
    local node
    node=$(node_major)
    [ "${node:-0}" -ge 26 ] || fail "the site needs Node.js 26 or newer${node:+ (found: $node)}: put node and npm on the PATH."
    find_maven
    cd "$ROOT/site" || exit
    say "building the Javadoc …"
    # The plug-in skips its work if it finds the record of an earlier run.
    rm -rf target "$ROOT"/target/maven-javadoc-plugin-stale-data.txt
    quick_maven javadoc -Psite -pl "$(paths_of "$LIBRARIES")" -am package javadoc:aggregate
    say "building the pages …"
    [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --ignore-scripts --no-audit --no-fund
    npm run --silent check
    npm run --silent build
    say "built in $SECONDS s: $PWD/target/html"
    [ $# -eq 0 ] || exec npm run --silent serve
}
