# shellcheck shell=bash
# Runs the steps of .ci/run, which sources this file, and reports on them when it exits.

# Files, because steps also run in the background.
work=$(mktemp -d)
touch "$work"/{times,skipped,failed,background-tools,background-builds,background-sdk,background-provider}
# The steps of this job that have failed or were skipped.
unpassed=0
interrupted=0
# The variables that a command needs to behave as it does in this run.
exported=()
# The run's stderr, which a job in the background also reaches.
exec {terminal}>&2
# The file with the output of this job, if it runs in the background.
log=

export_for_steps() {
    export "${@?}"
    exported+=("$@")
}

quoted() {
    local words
    words=$(printf '%q ' "$@")
    # Bash also escapes commas, which matter only inside braces, and those are escaped.
    words=${words//\\,/,}
    echo "${words% }"
}

finish() {
    local status=$?
    wait
    cat "$work"/background-*
    printf '\nSeconds      CPU  Step\n%s\n%7d           total\n' "$(<"$work/times")" "$SECONDS"
    if [ -z "${FACTS:-}" ]; then
        printf '\nSkipped, because FACTS is not set (see Recordings in docs/dev/testing.md):\n%s\n' "$(<"$work/skipped")"
        git grep -A3 '^ *#\[ignore = "needs FACTS' -- '*.rs' | sed -n 's/^\(.*\.rs\)-.*fn \([a-z0-9_]*\)().*/  test \2 in \1/p'
    fi
    if [ -s "$work/failed" ]; then
        [ "$status" = 0 ] || [ "$interrupted" = 1 ] ||
            printf '\nThe run ended early, because the remaining steps need a build that failed.\n'
        printf '\nFailed steps. To repeat one, run the first line and then its command:\n  export %s\n%s\n' \
            "$(quoted "${exported[@]}")" "$(<"$work/failed")"
        status=1
    fi
    [ "$interrupted" = 0 ] || printf '\nThe run was interrupted, so some steps did not run.\n'
    rm -r "$work"
    exit "$status"
}
trap finish EXIT
trap 'interrupted=1; exit 130' INT
trap 'interrupted=1; exit 143' TERM

# Prints a failed command at once, so that a repair can start while the run continues.
# usage: announce_failure OFFSET COMMAND..., where the command's output starts after OFFSET bytes of the job's log.
announce_failure() {
    local message="failed: ${*:2}"
    if [ -n "$log" ]; then
        echo "$message" >&2
        message="failed in the background: ${*:2}"$'\n'$(tail -c +$(($1 + 1)) "$log" | sed '$d' | tail -n 40 | sed 's/^/  | /')
    fi
    printf '%s\nTo repeat it:\n  export %s\n  %s\n' "${message%$'\n'}" "$(quoted "${exported[@]}")" "$(quoted "${@:2}")" >&"$terminal"
}

# Runs a command that later steps need, and records its wall and CPU seconds. A failure ends the run.
build_step() {
    local TIMEFORMAT='%0R %0U %0S' report=$work/time$BASHPID status=0 offset=0 wall user system
    echo "==> $*"
    [ -z "$log" ] || offset=$(wc -c <"$log")
    # The subshell keeps a background job that ends meanwhile out of the CPU time.
    (time "$@" 2>&3) 3>&2 2>"$report" {terminal}>&- || status=$?
    # If a signal ended the command, bash says so before the times.
    sed '$d' "$report" >&2
    read -r wall user system < <(tail -n 1 "$report")
    printf '%7d  %7d  %s\n' "$wall" $((user + system)) "$*$([ "$status" = 0 ] || echo '  FAILED')" >>"$work/times"
    [ "$status" != 0 ] || return 0
    announce_failure "$offset" "$@"
    echo "  $(quoted "$@")" >>"$work/failed"
    return 1
}

# The same for a check. The run continues after a failure, and fails at its end.
step() {
    build_step "$@" || unpassed=$((unpassed + 1))
}

# The same for a check that needs the recordings.
facts_step() {
    if [ -n "${FACTS:-}" ]; then
        step "$@"
    else
        echo "  $*" >>"$work/skipped"
        unpassed=$((unpassed + 1))
    fi
}

# Builds with Cargo as the make targets do.
cargo_step() {
    local outer=${RUSTC_WRAPPER:-${CARGO_BUILD_RUSTC_WRAPPER:-}}
    OUTER_RUSTC_WRAPPER=$outer RUSTC_WRAPPER=$PWD/scripts/test-rustc.sh build_step cargo "$@"
}

# Starts a job whose output follows at the end of the run.
# usage: in_background NAME COMMAND...
in_background() {
    local log=$work/background-$1
    "${@:2}" >"$log" 2>&1 &
}

# Runs a background job on only the cores that the foreground does not use.
at_low_priority() {
    local job=$BASHPID
    renice -n 19 -p "$job" >/dev/null
    "$@"
}
