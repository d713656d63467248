# Test suites, registered with CTest. tools/test.mjs builds, runs and counts them.
find_package(GTest REQUIRED)

# chepiao_suite(NAME [PROGRAMS target...] [INPUTS folder...] [LONG] [SECONDS n] COMMAND word...)
#
# The command runs in the project's root and ends with "N passed, M failed", or is a GoogleTest
# program. INPUTS are folders that it reads and most suites do not (tools/test/changes.mjs). LONG suites
# are left out of the default run. SECONDS is a rough duration: the slowest suites start first.
function(chepiao_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "LONG" "SECONDS" "PROGRAMS;INPUTS;COMMAND")
  add_test(NAME ${name} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
           COMMAND bash tools/run-suite.sh "${PROJECT_BINARY_DIR}" ${name} ${arg_COMMAND})
  list(TRANSFORM arg_PROGRAMS REPLACE "(.+)" "$<TARGET_FILE:\\1>")
  list(TRANSFORM arg_INPUTS PREPEND "input:" OUTPUT_VARIABLE labels)
  if(arg_LONG)
    list(APPEND labels long)
  endif()
  set_tests_properties(${name} PROPERTIES
    REQUIRED_FILES "${arg_PROGRAMS}" LABELS "${labels}" COST "${arg_SECONDS}" TIMEOUT 1200)
endfunction()

# Most test code runs once and is larger than what it tests: optimising it costs more than it saves.
chepiao_precompiled(test_optimised HEADERS <gtest/gtest.h> <gmock/gmock.h> LINKS GTest::gmock)
chepiao_precompiled(test HEADERS <gtest/gtest.h> <gmock/gmock.h> LINKS GTest::gmock OPTIONS -O0)
chepiao_precompiled(test_json HEADERS <gtest/gtest.h> <gmock/gmock.h> <boost/json.hpp> LINKS GTest::gmock Boost::json
                    OPTIONS -O0)

add_library(test_main OBJECT main.cc)
target_link_libraries(test_main PUBLIC GTest::gtest GTest::gmock PRIVATE fmt::fmt strict)
target_compile_definitions(test_main PRIVATE CHEPIAO_PROJECT_ROOT="${PROJECT_SOURCE_DIR}"
                           INTERFACE CHEPIAO_SOURCE_DIR=".")
target_include_directories(test_main INTERFACE "${PROJECT_SOURCE_DIR}")

# chepiao_unit_suite(NAME SOURCES file... LINKS target... [INPUTS folder...] [SHARDS n] [OPTIMISED]): a
# GoogleTest program, NAME_test with "_" for "/". A slow one is run as the suites NAME/1 to NAME/n,
# side by side. OPTIMISED is for tests that compute much themselves, such as an exhaustive search.
function(chepiao_unit_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "OPTIMISED" "SHARDS" "SOURCES;LINKS;INPUTS")
  string(REPLACE "/" "_" target "${name}_test")
  add_executable(${target})
  if(arg_OPTIMISED)
    chepiao_sources(${target} test_optimised ${arg_SOURCES})
  else()
    set(pch test)
    if(name MATCHES "^(server|cli)/")
      set(pch test_json)
    endif()
    chepiao_sources(${target} ${pch} ${arg_SOURCES})
    target_compile_options(${target} PRIVATE -O0)
  endif()
  target_link_libraries(${target} PRIVATE test_main ${arg_LINKS} Boost::json OpenSSL::SSL SQLite::SQLite3 z)
  set(run $<TARGET_FILE:${target}> --gtest_color=no)
  if(NOT arg_SHARDS)
    chepiao_suite(${name} PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 14 COMMAND ${run})
    return()
  endif()
  foreach(shard RANGE 1 ${arg_SHARDS})
    math(EXPR index "${shard} - 1")
    chepiao_suite(${name}/${shard} PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 40
                  COMMAND env GTEST_TOTAL_SHARDS=${arg_SHARDS} GTEST_SHARD_INDEX=${index} ${run})
  endforeach()
endfunction()
