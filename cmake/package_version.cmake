# Read by CPack when it makes a package. With the commit's time in the version, apt takes the package of a
# later commit for an upgrade.
execute_process(COMMAND "${CMAKE_COMMAND}" -E env TZ=UTC git log -1 --abbrev=8 --format=%cd.%h --date=format-local:%Y%m%d.%H%M%S
                WORKING_DIRECTORY "${CMAKE_CURRENT_LIST_DIR}" OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(commit)
  set(CPACK_DEBIAN_PACKAGE_VERSION "${CPACK_PACKAGE_VERSION}+git${commit}")
endif()
