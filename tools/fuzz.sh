#!/usr/bin/env bash
# Runs the targets of test/fuzz.
#   tools/fuzz.sh --short BUILD [TARGET...]   as built in that folder: a fixed number of runs of every target, ends with
#                                       "N passed, M failed"
#   tools/fuzz.sh [--minutes M] [TARGET...]   with libFuzzer, as built by the preset fuzz: each that long (default 1);
#                                       new inputs stay in build/fuzz/corpus
# What fails stays in build/fuzz/findings.
set -uo pipefail
cd "$(dirname "$0")/.."
findings=build/fuzz/findings
mkdir -p "$findings"
# Targets that need files write them where no disk is in the way.
[[ -w /dev/shm ]] && export TMPDIR=/dev/shm

# Runs of the short form: what each does in two or three seconds.
declare -A runs=(
  [api_request]=2000 [cn_import]=800 [csv]=4000 [gtfs_tables]=600 [gtfs_zip]=6000 [header_gate]=120000
  [host_command]=3000 [http_session]=25000 [journal_record]=60000 [journal_rows]=15000 [json_body]=150000 [native_import]=1500
  [signed_call]=80000 [small_texts]=120000 [snapshot]=50000 [target]=150000 [timetable_file]=90000 [wire_answers]=20000
  [xlsx]=2000)
# Longest inputs: where a table or a request has room to go wrong, and no longer.
declare -A longest=(
  [api_request]=2048 [gtfs_zip]=4096 [header_gate]=1024 [host_command]=512 [http_session]=2048 [snapshot]=4096 [small_texts]=128
  [journal_rows]=128 [target]=512 [xlsx]=4096)
declare -A words=([header_gate]=http [http_session]=http [api_request]=json [json_body]=json [signed_call]=json)

short= minutes=1 targets=()
while (($#)); do
  case $1 in
    --short) short=$2; shift 2 ;;
    --minutes) minutes=$2; shift 2 ;;
    *) targets+=("$1"); shift ;;
  esac
done
((${#targets[@]})) || mapfile -t targets < <(printf '%s\n' "${!runs[@]}" | sort)

# What fontconfig, Pango and Cairo keep until the end is not ours to free.
export LSAN_OPTIONS="suppressions='$PWD/test/leaks.txt':print_suppressions=0"

short_run() { # TARGET
  local options=(--runs "${runs[$1]}" --longest "${longest[$1]:-1500}" --finding "$findings/$1")
  [[ -n ${words[$1]:-} ]] && options+=(--words "test/fuzz/${words[$1]}.dict")
  "$short/fuzz_$1" "${options[@]}" "test/fuzz/corpus/$1"
}

long_run() { # TARGET
  local options=(-seed=1 "-max_len=${longest[$1]:-1500}" -rss_limit_mb=1024 -malloc_limit_mb=256 -timeout=10
    "-artifact_prefix=$findings/$1-" -print_final_stats=1 -verbosity=1 "-max_total_time=$((minutes * 60))")
  [[ -n ${words[$1]:-} ]] && options+=("-dict=test/fuzz/${words[$1]}.dict")
  mkdir -p "build/fuzz/corpus/$1"
  build/fuzz/fuzz_"$1" "${options[@]}" "build/fuzz/corpus/$1" "test/fuzz/corpus/$1"
}

way=long_run
[[ -n $short ]] && way=short_run
passed=0 failed=0
for target in "${targets[@]}"; do
  if [[ -z ${runs[$target]:-} ]]; then
    echo "no target $target; there are ${!runs[*]}" >&2
    exit 2
  fi
  log=build/fuzz/$target.log
  begun=$SECONDS
  if "$way" "$target" >"$log" 2>&1; then
    passed=$((passed + 1)) verdict=ok
  else
    failed=$((failed + 1)) verdict=FAILED
  fi
  executed=$(grep -oE 'number_of_executed_units: [0-9]+' "$log" | grep -oE '[0-9]+$')
  covered=$(grep -oE 'cov: [0-9]+' "$log" | tail -n 1)
  printf '%-15s %-6s %10s runs%s, %d s\n' "$target" "$verdict" "${executed:-?}" "${covered:+, ${covered#cov: } edges}" $((SECONDS - begun))
  [[ $verdict == ok ]] || grep -vE 'libprotobuf' "$log" | grep -E 'ERROR|what|SUMMARY|CHECK|runtime error|Test unit written|#[0-9]+ .* in chepiao' | head -n 12
done
echo "$passed passed, $failed failed"
((failed == 0))
