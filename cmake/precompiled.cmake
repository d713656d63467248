# Reading the standard library takes longer than compiling most of our files: it is read once for all.
set(usual_header_list
  <algorithm> <array> <atomic> <bitset> <charconv> <chrono> <condition_variable> <deque> <expected> <filesystem>
  <functional> <future> <map> <memory> <mutex> <optional> <ranges> <set> <span> <sstream> <string> <thread>
  <unordered_map> <variant> <vector> <fmt/format.h>)

# A target that is nothing but those headers, and the further ones named, precompiled.
function(chepiao_headers name)
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/generated/empty.cc" CONTENT "")
  add_library(${name} OBJECT "${PROJECT_BINARY_DIR}/generated/empty.cc")
  target_link_libraries(${name} PRIVATE fmt::fmt strict)
  target_precompile_headers(${name} PRIVATE ${usual_header_list} ${ARGN})
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
endfunction()

# The target uses those of `shared`, unless it names headers of its own, or NONE.
function(chepiao_precompile target shared)
  if(ARGN STREQUAL "NONE")
    return()
  elseif(ARGN)
    target_precompile_headers(${target} PRIVATE ${usual_header_list} ${ARGN})
  else()
    target_precompile_headers(${target} REUSE_FROM ${shared})
  endif()
endfunction()

chepiao_headers(usual_headers)
