# The chepiao program and what is embedded in it.

# The web application is built by the same Ninja run as the C++, so the two overlap.
file(GLOB_RECURSE web_inputs CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/src/*" "${PROJECT_SOURCE_DIR}/web/public/*")
file(GLOB web_settings CONFIGURE_DEPENDS LIST_DIRECTORIES false "${PROJECT_SOURCE_DIR}/web/*")
# The agency console shows these samples.
file(GLOB web_samples CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/clients/python/examples/*.py")
list(APPEND web_samples "${PROJECT_SOURCE_DIR}/docs/agencies/api-and-signing.md")
set(web_stamp "${PROJECT_BINARY_DIR}/web.stamp")
add_custom_command(
  OUTPUT "${web_stamp}"
  COMMAND bash tools/npm-install.sh web
  COMMAND npm --prefix web run --silent build -- --logLevel warn --outDir "${PROJECT_BINARY_DIR}/web" --emptyOutDir
  COMMAND "${CMAKE_COMMAND}" -E touch "${web_stamp}"
  DEPENDS ${web_inputs} ${web_settings} ${web_samples}
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  COMMENT "Building the web application"
  VERBATIM)
chepiao_embed(server_wiring FOLDER "${PROJECT_BINARY_DIR}/web" HEADER server/wiring/web_assets.h
              FUNCTION embedded_assets DEPENDS "${web_stamp}")

file(GLOB demo_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/demo/*")
chepiao_embed(cli_commands FOLDER "${PROJECT_SOURCE_DIR}/demo" HEADER cli/commands/demo_files.h
              FUNCTION demo_files EXCLUDE "\\.mjs$" DEPENDS ${demo_files})

chepiao_read(openapi "${PROJECT_SOURCE_DIR}/openapi/chepiao.json")
chepiao_embed_text(server_common openapi_text.inc "${openapi}")

target_compile_definitions(server_wiring PUBLIC CHEPIAO_VERSION="${PROJECT_VERSION}")

add_executable(chepiao cli/commands/main.cc)
target_link_libraries(chepiao PRIVATE cli_commands strict)
target_precompile_headers(chepiao REUSE_FROM pch_standard)
if(NOT CHEPIAO_SANITIZE AND NOT CHEPIAO_TSAN AND NOT CHEPIAO_FUZZ)
  # Most of what one thread allocates another one frees: requests, replies, records. Nothing names the
  # library, so the linker must not leave it out; the sanitizers bring an allocator of their own.
  target_link_libraries(chepiao PRIVATE -Wl,--no-as-needed PkgConfig::jemalloc)
endif()
