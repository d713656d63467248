# The chepiao program and what is embedded in it.

chepiao_embed(server_listeners FOLDER "${PROJECT_SOURCE_DIR}/build/web" HEADER server/listeners/web_assets.h
              FUNCTION embedded_assets DEPENDS web_application "${web_stamp}")

file(GLOB_RECURSE demo_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/demo/*")
chepiao_embed(cli_commands FOLDER "${PROJECT_SOURCE_DIR}/demo" HEADER cli/commands/demo_files.h
              FUNCTION demo_files EXCLUDE "\\.mjs$" DEPENDS ${demo_files})

file(GLOB locale_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/locales/*/*.json")
chepiao_embed(platform_i18n FOLDER "${PROJECT_SOURCE_DIR}/locales" HEADER platform/i18n/locale_files.h
              FUNCTION locale_files DEPENDS ${locale_files})

chepiao_read(openapi "${PROJECT_SOURCE_DIR}/openapi/chepiao.json")
chepiao_embed_text(server_common openapi_text.inc "${openapi}")

target_compile_definitions(server_settings PUBLIC CHEPIAO_VERSION="${PROJECT_VERSION}-dev")

# A library of its own, so that a new commit compiles nothing else.
set(commit_source "${PROJECT_BINARY_DIR}/generated/build_commit.cc")
add_custom_target(find_commit BYPRODUCTS "${commit_source}" VERBATIM
                  COMMAND "${CMAKE_COMMAND}" "-DOUT=${commit_source}" -P "${PROJECT_SOURCE_DIR}/cmake/commit.cmake")
add_library(build_commit STATIC "${commit_source}")
target_link_libraries(cli_commands INTERFACE $<LINK_ONLY:build_commit>)

add_executable(chepiao cli/commands/main.cc)
target_link_libraries(chepiao PRIVATE cli_commands)
chepiao_precompiled(chepiao)
if(NOT CHEPIAO_SANITIZE AND NOT CHEPIAO_TSAN AND NOT CHEPIAO_FUZZ)
  # Most of what one thread allocates another one frees: requests, replies, records. Nothing names the
  # library, so the linker must not leave it out; the sanitizers bring an allocator of their own.
  target_link_libraries(chepiao PRIVATE -Wl,--no-as-needed PkgConfig::jemalloc)
endif()
