include("${PROJECT_SOURCE_DIR}/cmake/suite.cmake")

add_subdirectory(crash)
add_subdirectory(emulators)
add_subdirectory(fuzz)
add_subdirectory(history)

# Every folder test/DOMAIN/NAME is one GoogleTest program, which may use DOMAIN and all below it.
# These are the few that need more.
set(agency/dispatch SOURCES sales/engine/story_words.cc DOMAIN platform) # it shares names with the sales headers
set(agency/reports SOURCES agency/tasks/house.cc)
set(agency/signing INPUTS docs)
set(catalog/export SOURCES catalog/timetable/inline_feed.cc LONG native_export.round_trips_real_feeds)
set(catalog/fare SOURCES scenarios/after_sale_case.cc catalog/timetable/inline_feed.cc)
set(cli/commands LINKS emulators bench)
set(identity/accounts INPUTS src/identity/accounts)
set(retail/payment LINKS emulators)
set(retail/realtime LINKS proto)
set(retail/shop INPUTS web/src/styles)
set(sales/engine SOURCES scenarios/after_sale_case.cc)
set(sales/event LINKS proto)
set(sales/quota LINKS bid_prices INPUTS docs)
set(server/api SOURCES agency/reports/readers.cc LINKS emulators cli_watch SHARDS 4)

set(threaded platform/http_server platform/runtime sales/pipeline) # these run with TSan too

get_target_property(domains domain_cli VISIBLE_DOMAINS)
list(REMOVE_DUPLICATES domains)
list(TRANSFORM domains APPEND "/*")
file(GLOB folders CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" ${domains})
foreach(folder IN LISTS folders)
  get_filename_component(domain "${folder}" DIRECTORY)
  if(IS_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/${folder}" AND (NOT CHEPIAO_TSAN OR folder IN_LIST threaded))
    file(GLOB sources CONFIGURE_DEPENDS "${folder}/*.cc")
    chepiao_unit_suite(${folder} SOURCES ${sources} LINKS domain_${domain} ${${folder}})
  endif()
endforeach()

# Single sign-on is tested against a real provider from npm.
add_custom_target(provider_packages COMMAND bash tools/npm-install.sh test/provider
                  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")

if(NOT CHEPIAO_TSAN)
  add_dependencies(identity_oidc_test provider_packages)
  file(GLOB sources CONFIGURE_DEPENDS load/*.cc)
  chepiao_unit_suite(tools/load SOURCES ${sources} LINKS load)
  chepiao_unit_suite(tools/history SOURCES history/history_test.cc LINKS history)
endif()

# The sanitizer presets run the GoogleTest programs and the fuzz targets only.
if(NOT CHEPIAO_SANITIZE AND NOT CHEPIAO_TSAN)
  include(postgres_suites.cmake)
  include(system_suites.cmake)
endif()
