# Script that writes OUT, the source of chepiao::build_commit(). It runs in every build, and leaves an
# unchanged file alone.
execute_process(COMMAND git describe --always --dirty --abbrev=8 --exclude=* WORKING_DIRECTORY "${CMAKE_CURRENT_LIST_DIR}"
                OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT commit)
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT "${OUT}" CONTENT "namespace chepiao {\nchar const* build_commit() { return \"${commit}\"; }\n}\n")
