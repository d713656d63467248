# Test suites, registered with CTest. tools/test.mjs builds, runs and counts them.

set(sanitized FALSE)
if(CHEPIAO_SANITIZE OR CHEPIAO_TSAN)
  set(sanitized TRUE)
endif()

# chepiao_suite(NAME [PROGRAMS target...] [INPUTS folder...] [TIER tier] [SECONDS n] COMMAND word...)
#
# The command runs in the project's root and ends with "N passed, M failed", or is a GoogleTest
# program. INPUTS are folders that it reads and most suites do not (tools/test/changes.mjs). TIER is
# `quick` (./dev test), `ci` (the default) or `full`; test/extended_suites.cmake moves suites to a fourth one.
# SECONDS is a rough duration: the slowest suites start first.
function(chepiao_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "TIER;SECONDS" "PROGRAMS;INPUTS;COMMAND")
  add_test(NAME ${name} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
           COMMAND bash tools/run-suite.sh "${PROJECT_BINARY_DIR}" ${name} ${arg_COMMAND})
  list(TRANSFORM arg_PROGRAMS REPLACE "(.+)" "$<TARGET_FILE:\\1>")
  list(TRANSFORM arg_INPUTS PREPEND "input:" OUTPUT_VARIABLE labels)
  if(NOT arg_TIER OR (arg_TIER STREQUAL quick AND sanitized))
    set(arg_TIER ci)
  endif()
  list(APPEND labels tier:${arg_TIER})
  set_tests_properties(${name} PROPERTIES
    REQUIRED_FILES "${arg_PROGRAMS}" LABELS "${labels}" COST "${arg_SECONDS}" TIMEOUT 1200)
endfunction()
