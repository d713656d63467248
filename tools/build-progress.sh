#!/usr/bin/env bash
# Filter for Ninja's output where there is no terminal: passes on errors, and one line of progress in each interval.
# Usage: ninja | tools/build-progress.sh SECONDS
due=$1
while IFS= read -r line; do
  if [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]]; then
    if ((SECONDS >= due)); then
      echo "Building: step ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}, after $SECONDS s"
      due=$((SECONDS + $1))
    fi
  elif [[ ! $line =~ ^(-- |ninja:\ (Entering|no work)) ]]; then
    printf '%s\n' "$line"
  fi
done
