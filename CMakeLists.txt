cmake_minimum_required(VERSION 4.4)
# The next release. Builds report it as a pre-release, because a commit becomes a release only afterwards.
project(chepiao VERSION 0.5.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and the scan costs time
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

include(cmake/options.cmake)
include(cmake/packages.cmake)
include(cmake/precompiled.cmake)
include(cmake/compile.cmake)
include(cmake/proto.cmake)
include(cmake/contract.cmake)
include(cmake/library.cmake)
include(cmake/embed.cmake)
include(cmake/web.cmake)

add_subdirectory(src)
include(cmake/package.cmake)

# Nothing below is built unless it is named as a target.
enable_testing()
add_subdirectory(bench EXCLUDE_FROM_ALL)
add_subdirectory(sim EXCLUDE_FROM_ALL)
add_subdirectory(test EXCLUDE_FROM_ALL)
