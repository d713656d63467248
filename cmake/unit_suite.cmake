# Suites of GoogleTest tests, and their programs.
find_package(GTest REQUIRED)

add_library(test_main OBJECT main.cc)
target_link_libraries(test_main PUBLIC GTest::gtest GTest::gmock PRIVATE fmt::fmt strict)
target_compile_definitions(test_main PRIVATE CHEPIAO_PROJECT_ROOT="${PROJECT_SOURCE_DIR}"
                           INTERFACE CHEPIAO_SOURCE_DIR=".")
target_include_directories(test_main INTERFACE "${PROJECT_SOURCE_DIR}")

# chepiao_shared_program(NAME suite...): in the presets for tests, these suites of one domain have one program,
# NAME_test, which compiles faster than one for each. Each suite skips the folders of the others.
function(chepiao_shared_program name)
  if(NOT CHEPIAO_QUICK)
    return()
  endif()
  foreach(suite IN LISTS ARGN)
    set(others ${ARGN})
    list(REMOVE_ITEM others ${suite})
    list(TRANSFORM others REPLACE "(.+)" "--skip=test/\\1/")
    set(program_of_${suite} ${name}_test PARENT_SCOPE)
    set(options_of_${suite} ${others} PARENT_SCOPE)
  endforeach()
endfunction()

# Sets `target` to the program of a suite, and `run` to the command that runs the suite's tests.
macro(chepiao_unit_command suite)
  set(target ${program_of_${suite}})
  if(NOT target)
    string(REPLACE "/" "_" target "${suite}_test")
  endif()
  set(run $<TARGET_FILE:${target}> --gtest_color=no ${options_of_${suite}})
endmacro()

function(chepiao_compile_unit_program target domain)
  get_target_property(sources ${target} SOURCE_FILES)
  list(REMOVE_DUPLICATES sources)
  chepiao_sources(${target} GTEST DOMAIN ${domain} SOURCES ${sources})
endfunction()

# chepiao_unit_suite(NAME SOURCES file... LINKS target... [INPUTS folder...] [SHARDS n] [SLOW filter]
# [LONG filter] [DOMAIN domain]): a suite in the program NAME_test, with "_" for "/", or in a shared one.
#
# SHARDS runs it as the suites NAME/1 to NAME/n, side by side. The tests that match SLOW are the suite
# NAME/slow, in the ci tier, or with a sanitizer in the full one. Those that match LONG are NAME/long, in the
# full tier. DOMAIN picks another precompiled header than that of the domain in NAME.
function(chepiao_unit_suite name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "DOMAIN;LONG;SHARDS;SLOW" "SOURCES;LINKS;INPUTS")
  chepiao_unit_command(${name})
  if(NOT arg_DOMAIN)
    get_filename_component(arg_DOMAIN ${name} DIRECTORY)
  endif()
  if(NOT TARGET ${target})
    add_executable(${target})
    # Later suites may add sources.
    cmake_language(EVAL CODE "cmake_language(DEFER CALL chepiao_compile_unit_program ${target} ${arg_DOMAIN})")
  endif()
  foreach(file IN LISTS arg_SOURCES)
    get_filename_component(file "${file}" ABSOLUTE)
    set_property(TARGET ${target} APPEND PROPERTY SOURCE_FILES "${file}")
  endforeach()
  target_link_libraries(${target} PRIVATE test_main ${arg_LINKS} Boost::json OpenSSL::SSL SQLite3::SQLite3 z)

  if(arg_SLOW)
    set(tier ci)
    if(sanitized)
      set(tier full)
    endif()
    chepiao_suite(${name}/slow TIER ${tier} PROGRAMS ${target} SECONDS 70 COMMAND ${run} --gtest_filter=${arg_SLOW})
  endif()
  if(arg_LONG AND NOT sanitized)
    chepiao_suite(${name}/long TIER full PROGRAMS ${target} COMMAND ${run} --gtest_filter=${arg_LONG})
  endif()
  if(arg_SLOW OR arg_LONG)
    list(APPEND run --gtest_filter=-${arg_SLOW}:${arg_LONG})
  endif()
  chepiao_tier_of(${name})
  if(NOT arg_SHARDS)
    chepiao_suite(${name} TIER ${tier} PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 14 COMMAND ${run})
    return()
  endif()
  foreach(shard RANGE 1 ${arg_SHARDS})
    math(EXPR index "${shard} - 1")
    chepiao_suite(${name}/${shard} TIER ${tier} PROGRAMS ${target} INPUTS ${arg_INPUTS} SECONDS 40
                  COMMAND env GTEST_TOTAL_SHARDS=${arg_SHARDS} GTEST_SHARD_INDEX=${index} ${run})
  endforeach()
endfunction()
