# How our targets are compiled: in batches, so that their files share the work on common headers.

set(CHEPIAO_BATCH_BYTES 160000 CACHE STRING "source text to a compiler run")
file(RELATIVE_PATH root_from_batches "${PROJECT_BINARY_DIR}/unity" "${PROJECT_SOURCE_DIR}")
string(REGEX REPLACE "/$" "" root_from_batches "${root_from_batches}")
# CHECK names a file from the project's root. ccache passes the relative form of the path.
add_compile_options("-ffile-prefix-map=unity/${root_from_batches}/="
                    "-ffile-prefix-map=${PROJECT_BINARY_DIR}/unity/${root_from_batches}/=")

# chepiao_sources(TARGET [argument...] SOURCES file...): compiles the files into TARGET. The arguments are
# those of chepiao_precompiled.
#
# CMake's own unity build cuts the list by position and includes absolute paths, so a new file or
# another clone misses the compiler cache. Here the hash of its name picks a file's batch. Any two
# files of a target can therefore meet: their file-local names must differ.
function(chepiao_sources target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES")
  chepiao_precompiled(${target} ${arg_UNPARSED_ARGUMENTS})
  set(files)
  set(bytes 0)
  foreach(file IN LISTS arg_SOURCES)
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

# chepiao_program(NAME [argument...] SOURCES file... LINKS target...): a test or benchmark program, with
# the arguments of chepiao_sources. It includes files outside src/ by their path from the project's root.
function(chepiao_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINKS")
  add_executable(${name})
  chepiao_sources(${name} ${arg_UNPARSED_ARGUMENTS})
  target_link_libraries(${name} PRIVATE ${arg_LINKS} CLI11::CLI11)
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
endfunction()
