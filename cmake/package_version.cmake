# Read by CPack when it makes a package. With the commit's time in the version, apt takes the package of a
# later commit for an upgrade, and with the release's number, that of the same commit for a later Debian.
execute_process(COMMAND "${CMAKE_COMMAND}" -E env TZ=UTC git log -1 --abbrev=8 --format=%cd.%h --date=format-local:%Y%m%d.%H%M%S
                WORKING_DIRECTORY "${CMAKE_CURRENT_LIST_DIR}" OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
cmake_host_system_information(RESULT release QUERY DISTRIB_VERSION_ID)
if(commit)
  set(CPACK_DEBIAN_PACKAGE_VERSION "${CPACK_PACKAGE_VERSION}+git${commit}+deb${release}")
endif()
