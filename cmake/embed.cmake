# Files that travel inside the program.
find_program(GZIP gzip REQUIRED)

# chepiao_embed(LIBRARY FOLDER dir HEADER path FUNCTION name [EXCLUDE regex] DEPENDS file...):
# defines FUNCTION, which HEADER of LIBRARY declares, as the table of the files in FOLDER. Files that
# compress well are kept a second time, gzipped, so that serving them costs nothing.
#
# The table is a library of its own, so that nothing but the link waits for it.
function(chepiao_embed library)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "FOLDER;HEADER;FUNCTION;EXCLUDE" "DEPENDS")
  set(out "${PROJECT_BINARY_DIR}/generated/${arg_FUNCTION}")
  set(script "${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake")
  add_custom_command(
    OUTPUT "${out}/assets.cc"
    COMMAND "${CMAKE_COMMAND}" "-DDIST=${arg_FOLDER}" "-DOUT=${out}" "-DGZIP=${GZIP}" "-DHEADER=${arg_HEADER}"
            "-DFUNCTION=${arg_FUNCTION}" "-DEXCLUDE=${arg_EXCLUDE}" -P "${script}"
    DEPENDS ${arg_DEPENDS} "${script}"
    COMMENT "Embedding ${arg_FOLDER}"
    VERBATIM)
  add_library(${arg_FUNCTION} STATIC "${out}/assets.cc")
  target_include_directories(${arg_FUNCTION} PRIVATE $<TARGET_PROPERTY:${library},INCLUDE_DIRECTORIES>)
  chepiao_precompiled(${arg_FUNCTION})
  target_link_libraries(${library} INTERFACE $<LINK_ONLY:${arg_FUNCTION}>)
endfunction()

# chepiao_embed_text(LIBRARY NAME TEXT): LIBRARY can #include NAME as a string literal.
function(chepiao_embed_text library name text)
  set(out "${PROJECT_BINARY_DIR}/generated/${library}")
  file(CONFIGURE OUTPUT "${out}/${name}" CONTENT "R\"embedded(@text@)embedded\"" @ONLY)
  target_include_directories(${library} PRIVATE "${out}")
endfunction()

# Reads a file at configure time, and configures again when it changes.
function(chepiao_read variable file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  file(READ "${file}" text)
  set(${variable} "${text}" PARENT_SCOPE)
endfunction()
