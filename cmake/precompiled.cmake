# Precompiled headers. Most of the time of a compiler run goes into reading headers and instantiating
# their templates.
#
# Only clang gets the headers of cmake/pch, so gcc and clang-tidy still notice a missing include.

set(standard_headers
  <algorithm> <array> <atomic> <bitset> <charconv> <chrono> <condition_variable> <deque> <expected> <filesystem>
  <functional> <future> <map> <memory> <mutex> <optional> <ranges> <set> <span> <sstream> <string> <thread>
  <unordered_map> <variant> <vector> <fmt/format.h>)
set(empty_source "${PROJECT_BINARY_DIR}/generated/empty.cc")
file(CONFIGURE OUTPUT "${empty_source}" CONTENT "")

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  include_directories("${PROJECT_SOURCE_DIR}/cmake/pch")
  list(PREPEND standard_headers <templates.h>)
  add_library(shared_templates STATIC "${PROJECT_SOURCE_DIR}/cmake/pch/templates.cc")
  target_link_libraries(shared_templates PRIVATE fmt::fmt)

  foreach(domain IN ITEMS sales identity retail planning back_office agency)
    set(headers_of_${domain} sales)
  endforeach()
  set(headers_of_server server)
  set(headers_of_cli server)
endif()

# chepiao_precompiled(TARGET [DOMAIN domain] [JSON] [GTEST]): compiles TARGET on the standard headers and
# those of DOMAIN, Boost.JSON and GoogleTest. Targets with the same headers share one precompiled header.
function(chepiao_precompiled target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "JSON;GTEST" "DOMAIN" "")
  set(name standard)
  set(headers ${standard_headers})
  set(links fmt::fmt strict)
  set(own ${headers_of_${arg_DOMAIN}})
  if(own)
    set(name ${own})
    list(APPEND headers <${own}_headers.h>)
    list(APPEND links Boost::json spdlog::spdlog)
  elseif(arg_JSON)
    set(name json)
    list(APPEND headers <boost/json.hpp>)
    list(APPEND links Boost::json)
  endif()
  if(arg_GTEST)
    string(APPEND name _gtest)
    list(APPEND headers <gtest/gtest.h> <gmock/gmock.h>)
    list(APPEND links GTest::gmock)
  endif()
  set(pch pch_${name})

  if(NOT TARGET ${pch})
    add_library(${pch} OBJECT EXCLUDE_FROM_ALL "${empty_source}")
    target_link_libraries(${pch} PRIVATE ${links})
    target_precompile_headers(${pch} PRIVATE ${headers})
    if(own)
      target_include_directories(${pch} PRIVATE "${PROJECT_SOURCE_DIR}/src")
    endif()
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
      # clang writes absolute paths into it, so clones cannot share it. They can share what is compiled on
      # it: ccache reads the .sum file in its place, and gets its headers from the list of dependencies.
      set_target_properties(${pch} PROPERTIES CXX_COMPILER_LAUNCHER "")
      file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${pch}.dir/cmake_pch.hxx.pch.sum" CONTENT "${pch}")
    endif()
  endif()
  target_link_libraries(${target} PRIVATE fmt::fmt strict $<TARGET_NAME_IF_EXISTS:shared_templates>)
  target_precompile_headers(${target} REUSE_FROM ${pch})
endfunction()
