# Libraries that the presets for tests compile together. Half the time of a compiler run goes into headers
# and templates that the next library needs too (docs/internals/adr/0024).
#
# A group has up to about 500 kB of source, which takes a minute after a change. Groups of handlers are
# smaller, because they change most. A library that is not listed is compiled by itself.

# chepiao_group(NAME library...): moves the code of these libraries of one domain into one. Their
# file-local names must differ, and must not hide a name that another of them uses.
function(chepiao_group name)
  set(group group_${name})
  add_library(${group} STATIC)
  set(sources)
  list(TRANSFORM ARGN REPLACE "/" "_" OUTPUT_VARIABLE members)
  foreach(member IN LISTS members)
    get_target_property(files ${member} SOURCE_FILES)
    get_target_property(links ${member} LINK_LIBRARIES)
    get_target_property(includes ${member} INCLUDE_DIRECTORIES)
    list(APPEND sources ${files})
    target_link_libraries(${group} PRIVATE ${member} ${links})
    target_include_directories(${group} PRIVATE ${includes})
    # The member stays, empty, as its place in the graph.
    set_target_properties(${member} PROPERTIES
      SOURCES "${empty_source}" DISABLE_PRECOMPILE_HEADERS ON CXX_COMPILER_LAUNCHER "")
    target_link_libraries(${member} INTERFACE $<LINK_ONLY:${group}>)
  endforeach()
  get_filename_component(domain "${ARGV1}" DIRECTORY)
  chepiao_sources(${group} DOMAIN ${domain} SOURCES ${sources})
endfunction()

chepiao_group(http platform/runtime platform/http_server platform/http_proxy)
chepiao_group(platform platform/base platform/text platform/crypto platform/db platform/ip platform/http_client
  platform/journal platform/cluster platform/render)
chepiao_group(timetables catalog/feed catalog/timetable catalog/routing)
chepiao_group(fares catalog/import catalog/fare catalog/bundle catalog/bundle_import catalog/export)
chepiao_group(offers sales/journeys sales/offer sales/availability)
chepiao_group(engine sales/booking sales/engine)
chepiao_group(sales sales/event sales/inventory sales/quota sales/live_catalog sales/pipeline
  sales/orders sales/read_model sales/verify)
chepiao_group(notify notify/outbox notify/push)
chepiao_group(identity identity/abuse identity/accounts identity/oidc)
chepiao_group(retail retail/documents retail/trips retail/watch_rules retail/watch retail/order_notices retail/payment
  retail/waiting_room)
chepiao_group(planning planning/catalog_versions planning/realtime planning/catalog_drafts)
chepiao_group(back_office back_office/reporting back_office/dashboard back_office/order_index
  back_office/departure_board back_office/records back_office/shop back_office/counter back_office/settings
  back_office/accounting back_office/drivers back_office/order_notes back_office/reports back_office/voucher_register)
chepiao_group(agency_1 agency/dispatch agency/signing agency/directory agency/host)
chepiao_group(agency_2 agency/nlu agency/tasks agency/reports agency/service)
chepiao_group(server server/telemetry server/contract server/common server/middleware server/endpoint
  server/grpc server/ops server/event_schema
  server/event_relay)
chepiao_group(node server/storage server/settings server/jobs server/wiring server/listeners server/cluster
  server/control)
chepiao_group(partner_routes server/agency server/compat12306)
chepiao_group(clients cli/agent cli/watch)
chepiao_group(commands cli/demo cli/commands)
