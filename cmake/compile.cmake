# How our targets are compiled: in batches, on precompiled headers. Most of the time of a small file
# goes into reading library headers and instantiating the same templates, which both save.

# Precompiled headers hold no project header, or any change to one would rebuild everything.
set(standard_headers
  <algorithm> <array> <atomic> <bitset> <charconv> <chrono> <condition_variable> <deque> <expected> <filesystem>
  <functional> <future> <map> <memory> <mutex> <optional> <ranges> <set> <span> <sstream> <string> <thread>
  <unordered_map> <variant> <vector> <fmt/format.h>)

# chepiao_precompiled(NAME [HEADERS header...] [LINKS target...] [OPTIONS option...]): the target
# pch_NAME. Its users must have the same definitions, so LINKS names the libraries of the headers.
function(chepiao_precompiled name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;LINKS;OPTIONS")
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/generated/empty.cc" CONTENT "")
  add_library(pch_${name} OBJECT EXCLUDE_FROM_ALL "${PROJECT_BINARY_DIR}/generated/empty.cc")
  target_link_libraries(pch_${name} PRIVATE fmt::fmt strict ${arg_LINKS})
  target_compile_options(pch_${name} PRIVATE ${arg_OPTIONS})
  target_precompile_headers(pch_${name} PRIVATE ${standard_headers} ${arg_HEADERS})
endfunction()

chepiao_precompiled(standard)
chepiao_precompiled(json HEADERS <boost/json.hpp> LINKS Boost::json)

set(CHEPIAO_BATCH_BYTES 160000 CACHE STRING "source text to a compiler run")
file(RELATIVE_PATH root_from_batches "${PROJECT_BINARY_DIR}/unity" "${PROJECT_SOURCE_DIR}")
string(REGEX REPLACE "/$" "" root_from_batches "${root_from_batches}")
# CHECK names a file from the project's root. ccache passes the relative form of the path.
add_compile_options("-ffile-prefix-map=unity/${root_from_batches}/="
                    "-ffile-prefix-map=${PROJECT_BINARY_DIR}/unity/${root_from_batches}/=")

# chepiao_sources(TARGET PCH file...): compiles the files into TARGET on pch_PCH.
#
# CMake's own unity build cuts the list by position and includes absolute paths, so a new file or
# another clone misses the compiler cache. Here the hash of its name picks a file's batch. Any two
# files of a target can therefore meet: their file-local names must differ.
function(chepiao_sources target pch)
  target_link_libraries(${target} PRIVATE fmt::fmt strict)
  target_precompile_headers(${target} REUSE_FROM pch_${pch})
  set(files)
  set(bytes 0)
  foreach(file IN LISTS ARGN)
    get_filename_component(file "${file}" ABSOLUTE)
    list(APPEND files "${file}")
    file(SIZE "${file}" size)
    math(EXPR bytes "${bytes} + ${size}")
  endforeach()
  if(NOT CHEPIAO_UNITY)
    target_sources(${target} PRIVATE ${files})
    return()
  endif()
  math(EXPR last "${bytes} / ${CHEPIAO_BATCH_BYTES}")
  foreach(file IN LISTS files)
    file(RELATIVE_PATH name "${PROJECT_SOURCE_DIR}" "${file}")
    string(MD5 hash "${name}")
    string(SUBSTRING "${hash}" 0 6 hash)
    math(EXPR batch "0x${hash} % (${last} + 1)")
    string(APPEND includes_${batch} "#include \"${root_from_batches}/${name}\"\n")
  endforeach()
  foreach(batch RANGE ${last})
    set(unit "${PROJECT_BINARY_DIR}/unity/${target}_${batch}.cc")
    file(CONFIGURE OUTPUT "${unit}" CONTENT "${includes_${batch}}")
    target_sources(${target} PRIVATE "${unit}")
  endforeach()
endfunction()

# chepiao_program(NAME SOURCES file... LINKS target...): a test or benchmark program. It includes
# files outside src/ by their path from the project's root.
function(chepiao_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;LINKS")
  add_executable(${name})
  chepiao_sources(${name} standard ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE ${arg_LINKS} CLI11::CLI11)
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()
