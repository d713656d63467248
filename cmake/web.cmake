# The web application. It is built by the same Ninja run as the C++, so the two overlap. Ninja starts steps
# in the order of their declaration, and this is the longest one.
file(GLOB_RECURSE web_inputs CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/src/*" "${PROJECT_SOURCE_DIR}/web/public/*")
file(GLOB web_settings CONFIGURE_DEPENDS LIST_DIRECTORIES false "${PROJECT_SOURCE_DIR}/web/*")
# The agency console shows these samples.
file(GLOB web_samples CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/clients/python/examples/*.py")
list(APPEND web_samples "${PROJECT_SOURCE_DIR}/docs/agencies/api-and-signing.md")
file(GLOB web_texts CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/locales/*/*.json")
set(web_files ${web_inputs} ${web_texts} ${web_settings} ${web_samples})
set(web_list "${PROJECT_BINARY_DIR}/generated/web_files.txt")
list(JOIN web_files "\n" lines)
file(CONFIGURE OUTPUT "${web_list}" CONTENT "@lines@\n" @ONLY)
set(web_stamp "${PROJECT_BINARY_DIR}/web.stamp")
add_custom_command(
  OUTPUT "${web_stamp}"
  COMMAND bash tools/build-web.sh "${web_list}"
  COMMAND "${CMAKE_COMMAND}" -E touch "${web_stamp}"
  DEPENDS ${web_files} "${web_list}"
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  COMMENT "Building the web application"
  VERBATIM)
add_custom_target(web_application DEPENDS "${web_stamp}")
