# The library graph: the one list of domains and libraries, lowest first (cmake/library.cmake).
# PUBLIC libraries appear in a library's headers and are passed on to its users; PRIVATE ones are
# not. EXTERNAL are third-party targets (cmake/packages.cmake).

chepiao_domain(platform)
chepiao_library(platform/base EXTERNAL spdlog::spdlog)
chepiao_library(platform/text
  PUBLIC platform/base
  EXTERNAL Boost::json Boost::url PkgConfig::icu tomlplusplus::tomlplusplus)
chepiao_library(platform/i18n PUBLIC platform/base PRIVATE platform/text EXTERNAL Boost::json PkgConfig::icu)
chepiao_library(platform/crypto PUBLIC platform/base PRIVATE platform/text EXTERNAL OpenSSL::Crypto)
chepiao_library(platform/db
  PUBLIC platform/base
  PRIVATE platform/text
  EXTERNAL PkgConfig::libpq SQLite3::SQLite3 spdlog::spdlog)
chepiao_library(platform/ip PRIVATE platform/text)
chepiao_library(platform/runtime PUBLIC platform/base PRIVATE platform/text EXTERNAL spdlog::spdlog)
chepiao_library(platform/http_client
  PUBLIC platform/base platform/ip
  PRIVATE platform/runtime platform/text
  EXTERNAL PkgConfig::libcurl)
chepiao_library(platform/http_server
  PUBLIC platform/text
  PRIVATE platform/runtime
  EXTERNAL Boost::url OpenSSL::SSL PkgConfig::isal spdlog::spdlog ZLIB::ZLIB)
chepiao_library(platform/http_proxy PUBLIC platform/http_server EXTERNAL OpenSSL::SSL)
chepiao_library(platform/journal
  PUBLIC platform/base
  PRIVATE platform/crypto platform/db platform/text
  EXTERNAL PkgConfig::zstd SQLite3::SQLite3)
chepiao_library(platform/cluster
  PUBLIC platform/db
  PRIVATE platform/text
  EXTERNAL Boost::json spdlog::spdlog)
chepiao_library(platform/render
  PUBLIC platform/base
  PRIVATE platform/runtime platform/text
  EXTERNAL PkgConfig::isal PkgConfig::pangocairo PkgConfig::qrencode PkgConfig::xlsxwriter zint)

chepiao_domain(catalog USES platform)
chepiao_library(catalog/feed
  PUBLIC platform/text
  EXTERNAL PkgConfig::expat PkgConfig::libzip tomlplusplus::tomlplusplus)
chepiao_library(catalog/timetable
  PUBLIC catalog/feed
  PRIVATE platform/crypto
  EXTERNAL PkgConfig::icu date::date-tz proto tomlplusplus::tomlplusplus)
chepiao_library(catalog/import
  PUBLIC catalog/timetable
  PRIVATE platform/crypto
  EXTERNAL tomlplusplus::tomlplusplus)
chepiao_library(catalog/fare
  PUBLIC catalog/timetable
  PRIVATE catalog/import platform/crypto
  EXTERNAL proto tomlplusplus::tomlplusplus)
chepiao_library(catalog/routing PUBLIC catalog/timetable)
chepiao_library(catalog/bundle PUBLIC catalog/fare EXTERNAL tomlplusplus::tomlplusplus)
chepiao_library(catalog/bundle_import PUBLIC catalog/bundle catalog/import EXTERNAL Boost::json)
chepiao_library(catalog/export
  PUBLIC catalog/bundle
  PRIVATE catalog/import catalog/routing
  EXTERNAL date::date-tz PkgConfig::libzip)

chepiao_domain(sales USES catalog)
chepiao_library(sales/event PUBLIC platform/base EXTERNAL proto)
chepiao_library(sales/inventory PUBLIC platform/base PRIVATE platform/text)
chepiao_library(sales/command PUBLIC sales/event sales/inventory)
chepiao_library(sales/quota
  PUBLIC catalog/timetable sales/event sales/inventory
  PRIVATE catalog/fare
  EXTERNAL tomlplusplus::tomlplusplus)
chepiao_library(sales/journeys PUBLIC catalog/fare platform/i18n sales/command)
chepiao_library(sales/live_catalog PUBLIC catalog/bundle catalog/routing sales/command sales/quota)
chepiao_library(sales/offer PUBLIC sales/journeys sales/live_catalog)
chepiao_library(sales/availability PUBLIC sales/offer)
chepiao_library(sales/booking PUBLIC sales/offer PRIVATE platform/crypto)
chepiao_library(sales/engine PUBLIC sales/booking PRIVATE platform/crypto)
chepiao_library(sales/pipeline
  PUBLIC platform/journal platform/runtime sales/journeys sales/live_catalog
  PRIVATE platform/crypto sales/engine)
chepiao_library(sales/orders PUBLIC sales/pipeline PRIVATE platform/crypto)
chepiao_library(sales/read_model PUBLIC platform/db sales/pipeline)
chepiao_library(sales/verify
  PUBLIC platform/journal
  PRIVATE platform/crypto platform/text sales/event)

chepiao_domain(notify USES platform)
chepiao_library(notify/outbox
  PUBLIC platform/db platform/http_client platform/i18n platform/runtime
  PRIVATE platform/crypto platform/text
  EXTERNAL Boost::json PkgConfig::libcurl)
chepiao_library(notify/push
  PUBLIC notify/outbox platform/crypto
  PRIVATE platform/text
  EXTERNAL Boost::json)

chepiao_domain(identity USES sales notify)
chepiao_library(identity/abuse
  PUBLIC platform/crypto platform/runtime
  PRIVATE platform/text
  EXTERNAL PkgConfig::pangocairo)
chepiao_library(identity/accounts
  PUBLIC notify/outbox platform/crypto platform/text sales/event
  PRIVATE platform/ip sales/offer
  EXTERNAL PkgConfig::argon2 PkgConfig::icu contract phonenumber zxcvbn)
chepiao_library(identity/audit_log PUBLIC platform/crypto PRIVATE platform/db platform/text)
chepiao_library(identity/oidc
  PUBLIC platform/http_client platform/runtime
  PRIVATE identity/accounts
  EXTERNAL Boost::json OpenSSL::Crypto tomlplusplus::tomlplusplus)

chepiao_domain(retail USES identity)
chepiao_library(retail/documents
  PUBLIC catalog/fare platform/i18n
  PRIVATE platform/crypto platform/render platform/text
  EXTERNAL OpenSSL::Crypto PkgConfig::pangocairo spdlog::spdlog tomlplusplus::tomlplusplus)
chepiao_library(retail/trips
  PUBLIC platform/db platform/runtime sales/read_model
  PRIVATE platform/text)
chepiao_library(retail/watch_rules PUBLIC sales/command PRIVATE catalog/timetable)
chepiao_library(retail/watch
  PUBLIC catalog/routing platform/db retail/watch_rules sales/availability sales/orders
  EXTERNAL proto)
chepiao_library(retail/order_notices
  PUBLIC identity/accounts notify/push retail/watch sales/offer sales/read_model
  EXTERNAL Boost::json)
chepiao_library(retail/payment
  PUBLIC platform/http_client sales/read_model
  PRIVATE platform/crypto
  EXTERNAL Boost::json PkgConfig::libzip spdlog::spdlog tomlplusplus::tomlplusplus)
chepiao_library(retail/waiting_room PUBLIC platform/crypto platform/db sales/pipeline sales/verify)

chepiao_domain(planning USES retail)
chepiao_library(planning/catalog_versions
  PUBLIC catalog/import retail/documents sales/pipeline
  PRIVATE platform/crypto
  EXTERNAL Boost::json spdlog::spdlog tomlplusplus::tomlplusplus)
chepiao_library(planning/realtime
  PUBLIC platform/http_client sales/pipeline
  PRIVATE catalog/export planning/catalog_versions sales/availability
  EXTERNAL proto spdlog::spdlog)
chepiao_library(planning/catalog_drafts
  PUBLIC catalog/bundle_import platform/http_client planning/catalog_versions
  PRIVATE catalog/export platform/crypto
  EXTERNAL Boost::json spdlog::spdlog tomlplusplus::tomlplusplus)

chepiao_domain(back_office USES planning)
chepiao_library(back_office/reporting
  PUBLIC platform/db platform/journal sales/event
  PRIVATE platform/runtime
  EXTERNAL SQLite3::SQLite3 spdlog::spdlog)
chepiao_library(back_office/dashboard PUBLIC back_office/reporting)
chepiao_library(back_office/order_index PUBLIC back_office/reporting)
chepiao_library(back_office/voucher_register PUBLIC back_office/reporting)
chepiao_library(back_office/departure_board
  PUBLIC catalog/timetable back_office/reporting
  PRIVATE back_office/order_index sales/offer sales/read_model)
chepiao_library(back_office/records PUBLIC platform/crypto platform/db PRIVATE platform/text)
chepiao_library(back_office/shop
  PUBLIC platform/i18n platform/text
  PRIVATE back_office/records
  EXTERNAL spdlog::spdlog)
chepiao_library(back_office/counter
  PUBLIC platform/crypto platform/runtime back_office/records sales/pipeline back_office/reporting
  PRIVATE sales/read_model)
chepiao_library(back_office/drivers PUBLIC catalog/timetable PRIVATE back_office/records)
chepiao_library(back_office/settings
  PUBLIC back_office/records planning/catalog_drafts
  EXTERNAL Boost::json)
chepiao_library(back_office/order_notes
  PUBLIC back_office/records identity/accounts
  EXTERNAL spdlog::spdlog)
chepiao_library(back_office/compensation
  PUBLIC retail/order_notices
  PRIVATE back_office/departure_board back_office/drivers back_office/order_index back_office/records
  EXTERNAL spdlog::spdlog)
chepiao_library(back_office/accounting
  PUBLIC back_office/records back_office/reporting sales/offer
  PRIVATE back_office/counter retail/documents
  EXTERNAL spdlog::spdlog)
chepiao_library(back_office/data_import
  PUBLIC identity/accounts
  PRIVATE back_office/voucher_register catalog/feed sales/offer sales/orders sales/read_model)
chepiao_library(back_office/reports
  PUBLIC back_office/accounting notify/outbox platform/crypto platform/render back_office/records retail/documents
    sales/live_catalog back_office/reporting
  PRIVATE identity/accounts planning/catalog_versions back_office/order_notes back_office/departure_board
    back_office/counter)

chepiao_domain(agency USES identity)
chepiao_library(agency/dispatch
  PUBLIC platform/base
  PRIVATE platform/text sales/command
  EXTERNAL proto)
chepiao_library(agency/signing
  PUBLIC platform/base platform/ip
  PRIVATE platform/crypto platform/text
  EXTERNAL Boost::json Boost::url)
chepiao_library(agency/directory PUBLIC agency/dispatch agency/signing identity/accounts)
chepiao_library(agency/host
  PUBLIC agency/dispatch sales/offer
  PRIVATE identity/accounts sales/availability sales/orders sales/read_model
  EXTERNAL Boost::json)
chepiao_library(agency/nlu PUBLIC agency/dispatch catalog/timetable EXTERNAL Boost::json PkgConfig::icu)
chepiao_library(agency/tasks
  PUBLIC agency/dispatch platform/db platform/http_client platform/runtime
  PRIVATE platform/crypto platform/journal platform/text sales/command
  EXTERNAL Boost::json SQLite3::SQLite3 spdlog::spdlog)
chepiao_library(agency/reports
  PUBLIC agency/tasks platform/render
  PRIVATE agency/directory platform/text)
chepiao_library(agency/service
  PUBLIC agency/directory agency/host agency/tasks identity/abuse identity/audit_log
    sales/read_model
  PRIVATE agency/nlu platform/i18n
  EXTERNAL Boost::json)

chepiao_domain(server USES agency back_office)
chepiao_library(server/telemetry
  PUBLIC platform/http_client platform/http_server platform/runtime
  EXTERNAL prometheus-cpp::core spdlog::spdlog)
chepiao_library(server/contract PUBLIC identity/abuse platform/text EXTERNAL Boost::json)
target_link_libraries(server_contract PUBLIC contract)
chepiao_library(server/common
  PUBLIC server/contract
    catalog/routing identity/accounts platform/http_server retail/documents retail/payment
    retail/waiting_room sales/availability sales/orders
  PRIVATE identity/abuse platform/render back_office/reports back_office/counter back_office/order_notes
    back_office/drivers planning/catalog_drafts retail/order_notices retail/watch agency/directory
  EXTERNAL Boost::json)
chepiao_library(server/middleware PUBLIC identity/abuse identity/audit_log server/common)
chepiao_library(server/endpoint
  PUBLIC server/middleware
  PRIVATE back_office/order_index back_office/order_notes
  EXTERNAL Boost::json Boost::url)
chepiao_library(server/health
  PUBLIC notify/outbox
  PRIVATE platform/crypto platform/text
  EXTERNAL Boost::json spdlog::spdlog)
chepiao_library(server/v1
  PUBLIC back_office/compensation identity/oidc planning/realtime retail/trips retail/watch server/endpoint
  PRIVATE back_office/order_index back_office/order_notes back_office/voucher_register
    back_office/shop agency/service planning/catalog_versions platform/render retail/order_notices
  EXTERNAL Boost::json)
chepiao_library(server/console
  PUBLIC back_office/shop planning/catalog_drafts retail/order_notices back_office/departure_board server/v1
  PRIVATE back_office/data_import
    back_office/counter back_office/dashboard back_office/order_index back_office/order_notes
    back_office/drivers back_office/reports back_office/settings back_office/voucher_register
    agency/service catalog/export platform/render server/health
  EXTERNAL Boost::json PkgConfig::pangocairo spdlog::spdlog)
chepiao_library(server/agency
  PUBLIC server/endpoint
  PRIVATE agency/nlu agency/reports agency/service back_office/counter back_office/shop
    server/console server/v1
  EXTERNAL Boost::json)
chepiao_library(server/resellers
  PUBLIC server/endpoint
  PRIVATE agency/reports agency/service back_office/counter back_office/order_index
    back_office/accounting server/agency server/console
  EXTERNAL Boost::json)
chepiao_library(server/accounting
  PUBLIC server/endpoint
  PRIVATE back_office/counter back_office/reports server/console server/resellers
  EXTERNAL Boost::json PkgConfig::libzip)
chepiao_library(server/compat12306
  PUBLIC server/middleware
  PRIVATE platform/render
  EXTERNAL Boost::json)
chepiao_library(server/grpc
  PUBLIC platform/http_server platform/runtime
  EXTERNAL Boost::json protobuf::libprotobuf spdlog::spdlog)
chepiao_library(server/ops
  PUBLIC server/endpoint server/telemetry
  PRIVATE agency/service identity/oidc back_office/reporting
  EXTERNAL Boost::json prometheus-cpp::core)
chepiao_library(server/event_schema
  PUBLIC catalog/timetable platform/journal
  PRIVATE platform/crypto server/common
  EXTERNAL Boost::json)
chepiao_library(server/event_relay
  PUBLIC platform/http_client platform/runtime back_office/reporting server/event_schema
  PRIVATE platform/crypto platform/text
  EXTERNAL PkgConfig::rdkafka spdlog::spdlog tomlplusplus::tomlplusplus)
chepiao_library(server/storage
  PUBLIC planning/catalog_versions platform/db
  PRIVATE agency/service back_office/records platform/cluster
    retail/waiting_room retail/watch server/event_relay
  EXTERNAL Boost::json SQLite3::SQLite3 spdlog::spdlog)
chepiao_library(server/offsite
  PUBLIC platform/crypto platform/db platform/http_client platform/journal platform/runtime
  PRIVATE sales/event server/storage
  EXTERNAL spdlog::spdlog)
chepiao_library(server/settings
  PUBLIC identity/abuse identity/oidc planning/catalog_drafts planning/realtime server/common
    server/event_relay
  PRIVATE server/storage
  EXTERNAL spdlog::spdlog)
chepiao_library(server/connections
  PUBLIC back_office/records server/offsite server/settings
  PRIVATE back_office/shop notify/push server/endpoint server/health server/storage
  EXTERNAL Boost::json spdlog::spdlog)
chepiao_library(server/jobs
  PUBLIC server/settings
  PRIVATE agency/service retail/order_notices server/storage
  EXTERNAL spdlog::spdlog)
chepiao_library(server/wiring
  PUBLIC agency/service back_office/counter back_office/reports back_office/shop
    planning/catalog_drafts retail/order_notices server/compat12306 server/settings server/storage
    server/connections server/health server/telemetry server/v1
  PRIVATE back_office/dashboard back_office/departure_board back_office/order_index
    back_office/order_notes back_office/voucher_register server/agency
    server/accounting server/console server/jobs server/ops server/resellers
  EXTERNAL Boost::json SQLite3::SQLite3 spdlog::spdlog)
chepiao_library(server/listeners
  PUBLIC server/grpc server/wiring
  PRIVATE platform/text server/agency
  EXTERNAL Boost::json OpenSSL::Crypto spdlog::spdlog)
chepiao_library(server/cluster
  PUBLIC platform/cluster server/wiring
  PRIVATE platform/http_proxy server/agency server/listeners server/ops
  EXTERNAL Boost::json spdlog::spdlog)
chepiao_library(server/control
  PUBLIC server/wiring
  PRIVATE server/console
  EXTERNAL Boost::json spdlog::spdlog)

chepiao_domain(cli USES server)
chepiao_library(cli/agent
  PUBLIC platform/http_client platform/runtime
  PRIVATE agency/dispatch agency/signing platform/crypto platform/text
  EXTERNAL Boost::json tomlplusplus::tomlplusplus)
chepiao_library(cli/watch
  PUBLIC notify/push platform/http_server retail/watch_rules
  PRIVATE server/common
  EXTERNAL Boost::json Boost::url tomlplusplus::tomlplusplus)
chepiao_library(cli/demo
  PUBLIC cli/agent platform/http_server server/settings
  PRIVATE platform/crypto platform/text
  EXTERNAL Boost::json spdlog::spdlog)
chepiao_library(cli/commands
  PRIVATE agency/service catalog/bundle_import catalog/export cli/agent cli/demo cli/watch
    platform/cluster platform/render sales/engine server/cluster server/control server/listeners
    server/offsite
  EXTERNAL Boost::json CLI11::CLI11 spdlog::spdlog)

include("${PROJECT_SOURCE_DIR}/cmake/grpc.cmake")
include("${PROJECT_SOURCE_DIR}/cmake/program.cmake")
if(CHEPIAO_QUICK AND CHEPIAO_UNITY)
  include("${PROJECT_SOURCE_DIR}/cmake/groups.cmake")
endif()
