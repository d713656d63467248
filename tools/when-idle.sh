#!/usr/bin/env bash
# Runs a command on CPU time that no other process wants.
# Usage: tools/when-idle.sh COMMAND...
#
# A low priority is not enough: with automatic grouping, Linux gives each session an equal share first, and
# servers and browsers have sessions of their own. The command therefore gets one too, with the lowest share.
setsid bash -c 'echo 19 2>/dev/null >/proc/self/autogroup; exec chrt --idle 0 "$@"' when-idle "$@" &
session=$!
# Signals for our process group no longer reach it.
trap 'kill -- "-$session" 2>/dev/null' EXIT
wait "$session"
