# Test suites, registered with CTest. tools/test.mjs builds, runs and counts them.

set(sanitized FALSE)
if(CHEPIAO_SANITIZE OR CHEPIAO_TSAN)
  set(sanitized TRUE)
endif()

# The unit tests of the quick tier: the path of a sale, and the whole server through its API.
set(quick_units platform catalog sales identity retail server/api)
# The domains that CI also tests with ASan. They parse files and sockets, and keep the seats. With the others, that
# stage would take four times as long.
set(asan_domains platform catalog sales)

# Sets `tier` to that of the tests of a domain or library in this preset.
function(chepiao_tier_of name)
  string(REGEX MATCH "[^/]+" domain ${name})
  if(sanitized AND NOT domain IN_LIST asan_domains)
    set(tier extended PARENT_SCOPE)
  elseif(NOT sanitized AND (domain IN_LIST quick_units OR name IN_LIST quick_units))
    set(tier quick PARENT_SCOPE)
  else()
    set(tier ci PARENT_SCOPE)
  endif()
endfunction()

# chepiao_suite(NAME [PROGRAMS target...] [INPUTS folder...] [TIER tier] [SECONDS n] COMMAND word...)
#
# The command runs in the project's root and ends with "N passed, M failed", or is a GoogleTest
# program. INPUTS are folders that it reads and most suites do not (tools/test/changes.mjs). TIER is
# `quick` (./dev test), `ci` (the default), `extended` or `full`; see also test/extended_suites.cmake.
# SECONDS is a rough duration: the slowest suites start first.
function(chepiao_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "TIER;SECONDS" "PROGRAMS;INPUTS;COMMAND")
  add_test(NAME ${name} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
           COMMAND bash tools/run-suite.sh "${PROJECT_BINARY_DIR}" ${name} ${arg_COMMAND})
  list(TRANSFORM arg_PROGRAMS REPLACE "(.+)" "$<TARGET_FILE:\\1>")
  list(TRANSFORM arg_INPUTS PREPEND "input:" OUTPUT_VARIABLE labels)
  if(NOT arg_TIER)
    set(arg_TIER ci)
  endif()
  list(APPEND labels tier:${arg_TIER})
  set_tests_properties(${name} PROPERTIES
    REQUIRED_FILES "${arg_PROGRAMS}" LABELS "${labels}" COST "${arg_SECONDS}" TIMEOUT 1200)
endfunction()
