cmake_minimum_required(VERSION 3.25)
project(chepiao VERSION 0.1.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

include(cmake/options.cmake)
include(cmake/packages.cmake)
include(cmake/precompiled.cmake)
include(cmake/rooms.cmake)
include(cmake/embed_web.cmake)

# The house, lowest room first. A room sees only what it names here:
# SHOWS are lower rooms that its headers mention (passed on to its users),
# HIDES are lower rooms that only its .cc files need (not passed on).
chepiao_room(base       HIDES boost_url OpenSSL::Crypto SQLite::SQLite3)
chepiao_room(event      SHOWS base HIDES proto)
chepiao_room(timetable  SHOWS base HIDES proto PkgConfig::libzip Boost::headers date::date-tz tomlplusplus::tomlplusplus)
chepiao_room(fare       SHOWS timetable event HIDES proto tomlplusplus::tomlplusplus)
chepiao_room(inventory  SHOWS base Boost::headers)
chepiao_room(yield      SHOWS fare inventory HIDES tomlplusplus::tomlplusplus)
chepiao_room(command    SHOWS event inventory)
chepiao_room(offer      SHOWS command yield fare)
chepiao_room(ledger     SHOWS base)
chepiao_room(booking    SHOWS fare yield event command inventory ledger HIDES Boost::headers)
chepiao_room(engine     SHOWS booking)
chepiao_room(journal    SHOWS event HIDES SQLite::SQLite3)
chepiao_room(audit      SHOWS journal)
chepiao_room(pipeline   SHOWS command journal inventory yield HIDES engine)
chepiao_room(store      SHOWS base event HIDES SQLite::SQLite3)
chepiao_room(projection SHOWS pipeline store)
chepiao_room(outbound   SHOWS base HIDES store OpenSSL::Crypto PkgConfig::libcurl)
chepiao_room(payment    SHOWS outbound HIDES OpenSSL::Crypto boost_json PkgConfig::libzip tomlplusplus::tomlplusplus)
chepiao_room(identity   SHOWS store command outbound HIDES OpenSSL::Crypto PkgConfig::argon2)
chepiao_room(jobs       SHOWS base)
chepiao_room(logbook    SHOWS base HIDES store)
chepiao_room(hall       SHOWS base HIDES store)
chepiao_room(papers     SHOWS base HIDES OpenSSL::Crypto PkgConfig::pangocairo PkgConfig::qrencode zint
                        tomlplusplus::tomlplusplus)
chepiao_room(guard      SHOWS base HIDES papers OpenSSL::Crypto PkgConfig::pangocairo)
chepiao_room(oidc       SHOWS outbound HIDES papers OpenSSL::Crypto boost_json tomlplusplus::tomlplusplus)
chepiao_room(assist     SHOWS pipeline offer HIDES proto store)
chepiao_room(channels   SHOWS outbound HIDES store papers OpenSSL::Crypto boost_json)
chepiao_room(upstream   SHOWS channels HIDES identity store papers OpenSSL::Crypto boost_json boost_url tomlplusplus::tomlplusplus)
chepiao_room(agency     SHOWS base HIDES proto)
chepiao_room(signing    SHOWS base HIDES OpenSSL::Crypto boost_json boost_url)
chepiao_room(sheets     SHOWS base HIDES papers timetable PkgConfig::xlsxwriter PkgConfig::pangocairo)
chepiao_room(intents    SHOWS agency timetable HIDES boost_json)
chepiao_room(offices    SHOWS agency signing identity HIDES store OpenSSL::Crypto)
chepiao_room(bureau     SHOWS agency journal outbound HIDES store identity signing boost_json OpenSSL::Crypto)
chepiao_room(reports    SHOWS bureau sheets HIDES offices)
chepiao_room(host       SHOWS agency identity offer pipeline HIDES store boost_json)
chepiao_room(agent      SHOWS agency signing outbound HIDES identity boost_json tomlplusplus::tomlplusplus)
chepiao_room(letters    SHOWS assist channels identity outbound projection timetable HIDES boost_json)
chepiao_room(http       SHOWS base HIDES Boost::headers boost_url OpenSSL::SSL)
chepiao_room(api        SHOWS assist http outbound guard pipeline projection offer identity jobs logbook hall papers payment oidc timetable
                        fare HIDES letters boost_json OpenSSL::Crypto prometheus-cpp::core)
chepiao_corner(api agency SEES agency signing offices bureau host sheets reports intents)
chepiao_room(app        SHOWS api audit engine letters upstream HIDES agent boost_json CLI11::CLI11 OpenSSL::Crypto spdlog::spdlog
                        SQLite::SQLite3)

# Their files make the same templates of JSON and replies again and again.
set_target_properties(api api_agency PROPERTIES UNITY_BUILD_BATCH_SIZE 18)

# Counting free seats is counting bits; every x86-64 server since 2009 has the instruction.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  target_compile_options(inventory PRIVATE -march=x86-64-v2)
endif()

# gcc 12 takes what a variant swaps through the stack for something to be deleted.
target_compile_options(pipeline PRIVATE -Wno-free-nonheap-object)
# And, at -O2, a view that was cut short for one of any length.
target_compile_options(base PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>)
target_compile_options(payment PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>)
target_compile_options(upstream PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>)
# And a refusal that is moved for the value that it stands in place of.
target_compile_options(api PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# And a growing vector of bytes for an empty one.
target_compile_options(channels PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
target_compile_options(bureau PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
target_compile_options(host PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)

chepiao_embed(app "${CHEPIAO_WEB_DIST}")
target_compile_definitions(app PUBLIC CHEPIAO_VERSION="${PROJECT_VERSION}")

add_executable(chepiao src/app/main.cc)
target_link_libraries(chepiao PRIVATE app strict)
if(NOT CHEPIAO_SANITIZE AND NOT CHEPIAO_TSAN AND NOT CHEPIAO_FUZZ)
  # Most of what one thread allocates another one frees: requests, answers, records. Nothing names the
  # library, so the linker must not leave it out; the sanitizers bring an allocator of their own.
  target_link_libraries(chepiao PRIVATE -Wl,--no-as-needed PkgConfig::jemalloc)
endif()
set_target_properties(chepiao PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
include(cmake/package.cmake)

if(CHEPIAO_FUZZ) # and nothing else
  add_subdirectory(test/fuzz)
  return()
endif()

# Programs that show what the house can do; none is built unless asked for.
add_subdirectory(bench)
add_subdirectory(sim)
add_subdirectory(test/history)
add_subdirectory(test/crash)
add_subdirectory(test/emulators)

if(CHEPIAO_TESTS)
  enable_testing()
  add_subdirectory(test/fuzz)
  add_subdirectory(test)
endif()
