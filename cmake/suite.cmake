# Test suites, registered with CTest. tools/test.mjs builds, runs and counts them.
find_package(GTest REQUIRED)

# chepiao_suite(NAME [PROGRAMS target...] [INPUTS folder...] [TIER tier] [SECONDS n] COMMAND word...)
#
# The command runs in the project's root and ends with "N passed, M failed", or is a GoogleTest
# program. INPUTS are folders that it reads and most suites do not (tools/test/changes.mjs). TIER is
# `quick` (./dev test), `ci` (the default) or `full`. SECONDS is a rough duration: the slowest suites start first.
function(chepiao_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "TIER;SECONDS" "PROGRAMS;INPUTS;COMMAND")
  add_test(NAME ${name} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
           COMMAND bash tools/run-suite.sh "${PROJECT_BINARY_DIR}" ${name} ${arg_COMMAND})
  list(TRANSFORM arg_PROGRAMS REPLACE "(.+)" "$<TARGET_FILE:\\1>")
  list(TRANSFORM arg_INPUTS PREPEND "input:" OUTPUT_VARIABLE labels)
  if(NOT arg_TIER OR (arg_TIER STREQUAL quick AND (CHEPIAO_SANITIZE OR CHEPIAO_TSAN)))
    set(arg_TIER ci)
  endif()
  list(APPEND labels tier:${arg_TIER})
  set_tests_properties(${name} PROPERTIES
    REQUIRED_FILES "${arg_PROGRAMS}" LABELS "${labels}" COST "${arg_SECONDS}" TIMEOUT 1200)
endfunction()

add_library(test_main OBJECT main.cc)
target_link_libraries(test_main PUBLIC GTest::gtest GTest::gmock PRIVATE fmt::fmt strict)
target_compile_definitions(test_main PRIVATE CHEPIAO_PROJECT_ROOT="${PROJECT_SOURCE_DIR}"
                           INTERFACE CHEPIAO_SOURCE_DIR=".")
target_include_directories(test_main INTERFACE "${PROJECT_SOURCE_DIR}")

# chepiao_unit_suite(NAME SOURCES file... LINKS target... [INPUTS folder...] [SHARDS n] [LONG filter]
# [DOMAIN domain]): a GoogleTest program, NAME_test with "_" for "/". A slow one is run as the suites NAME/1
# to NAME/n, side by side. The tests that match LONG are the suite NAME/long, in the full tier. DOMAIN picks
# another precompiled header than that of the domain in NAME.
function(chepiao_unit_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "DOMAIN;LONG;SHARDS" "SOURCES;LINKS;INPUTS")
  string(REPLACE "/" "_" target "${name}_test")
  add_executable(${target})
  if(NOT arg_DOMAIN)
    get_filename_component(arg_DOMAIN ${name} DIRECTORY)
  endif()
  set(how GTEST DOMAIN ${arg_DOMAIN})
  if(arg_DOMAIN MATCHES "^(server|cli)$")
    list(APPEND how JSON)
  endif()
  chepiao_sources(${target} ${how} SOURCES ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE test_main ${arg_LINKS} Boost::json OpenSSL::SSL SQLite::SQLite3 z)
  set(run $<TARGET_FILE:${target}> --gtest_color=no)
  if(arg_LONG)
    chepiao_suite(${name}/long TIER full PROGRAMS ${target} COMMAND ${run} --gtest_filter=${arg_LONG})
    list(APPEND run --gtest_filter=-${arg_LONG})
  endif()
  if(NOT arg_SHARDS)
    chepiao_suite(${name} TIER quick PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 14 COMMAND ${run})
    return()
  endif()
  foreach(shard RANGE 1 ${arg_SHARDS})
    math(EXPR index "${shard} - 1")
    chepiao_suite(${name}/${shard} TIER quick PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 40
                  COMMAND env GTEST_TOTAL_SHARDS=${arg_SHARDS} GTEST_SHARD_INDEX=${index} ${run})
  endforeach()
endfunction()
