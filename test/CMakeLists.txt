include("${PROJECT_SOURCE_DIR}/cmake/suite.cmake")
include("${PROJECT_SOURCE_DIR}/cmake/unit_suite.cmake")

add_subdirectory(crash)
add_subdirectory(emulators)
add_subdirectory(fuzz)
add_subdirectory(history)

# Every folder test/DOMAIN/NAME is one suite of GoogleTest tests, which may use DOMAIN and all below it.
# These are the few that need more.
set(agency/dispatch SOURCES sales/engine/story_words.cc DOMAIN platform) # it shares names with the sales headers
set(agency/reports SOURCES agency/tasks/house.cc)
set(agency/signing INPUTS docs)
set(catalog/export SOURCES catalog/timetable/inline_feed.cc LONG native_export.round_trips_real_feeds)
set(catalog/fare SOURCES scenarios/after_sale_case.cc catalog/timetable/inline_feed.cc)
set(catalog/timetable SLOW planning_by_exact_search.*:planning_nationwide.*)
set(cli/commands LINKS emulators bench)
set(identity/accounts INPUTS src/identity/accounts)
set(platform/i18n INPUTS src)
set(platform/journal SLOW damage.a_flipped_byte_*)
set(retail/payment LINKS emulators SLOW money_of_*:money.is_neither_lost_*)
set(retail/waiting_room SLOW waiting_rooms.are_fair_on_any_day)
set(retail/watch SLOW one_order.for_each_job_*)
set(planning/realtime LINKS proto)
set(back_office/reports SLOW report_totals.equal_the_ledger_*)
set(back_office/shop INPUTS web/src/styles)
set(sales/engine SOURCES scenarios/after_sale_case.cc)
set(sales/event LINKS proto)
set(sales/inventory SLOW wished_seats.leave_no_child_alone_*:wished_seats.serve_letters_*)
set(sales/pipeline SLOW crowd.of_ten_thousand_*)
set(sales/quota LINKS bid_prices INPUTS docs)
set(sales/verify INPUTS test/compat)
set(server/api SOURCES agency/reports/readers.cc LINKS emulators cli_watch SHARDS 4
    SLOW seeds/search_cache.equals_a_new_search_*:every_route/authz.*)

chepiao_shared_program(platform platform/base platform/cluster platform/db platform/http_client platform/http_proxy
  platform/i18n platform/ip platform/journal platform/render platform/runtime platform/text)
chepiao_shared_program(catalog catalog/export catalog/fare)
chepiao_shared_program(sales_rules sales/booking sales/event sales/inventory sales/offer sales/quota)
chepiao_shared_program(sales_writer sales/orders sales/pipeline sales/read_model sales/verify)
chepiao_shared_program(notify notify/outbox notify/push)
chepiao_shared_program(identity identity/abuse identity/accounts identity/audit_log identity/oidc)
chepiao_shared_program(retail retail/documents retail/payment retail/trips retail/waiting_room retail/watch)
chepiao_shared_program(planning planning/catalog_drafts planning/catalog_versions planning/realtime)
chepiao_shared_program(back_office back_office/counter back_office/dashboard back_office/departure_board
  back_office/drivers back_office/order_index back_office/reporting back_office/reports back_office/shop)
chepiao_shared_program(agency agency/directory agency/host agency/nlu agency/reports agency/service agency/signing
  agency/tasks)
chepiao_shared_program(server server/contract server/endpoint
  server/cluster server/connections server/event_relay server/listeners server/offsite server/settings server/storage
  server/health server/telemetry server/wiring)
chepiao_shared_program(cli cli/agent cli/commands cli/demo)

set(threaded platform/http_server platform/runtime sales/orders sales/pipeline) # these run with TSan too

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
  chepiao_unit_command(identity/oidc)
  add_dependencies(${target} provider_packages)
  file(GLOB sources CONFIGURE_DEPENDS load/*.cc)
  chepiao_unit_suite(tools/load SOURCES ${sources} LINKS load)
  chepiao_unit_suite(tools/history SOURCES history/history_test.cc LINKS history)
endif()

# The sanitizer presets run the GoogleTest programs and the fuzz targets only.
if(NOT sanitized)
  include(postgres_suites.cmake)
  include(system_suites.cmake)
  include(extended_suites.cmake)
endif()
