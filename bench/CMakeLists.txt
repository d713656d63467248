# In-process measurements, and data for drills: ./dev bench
file(GLOB sources CONFIGURE_DEPENDS *.cc)
list(FILTER sources EXCLUDE REGEX "/main\\.cc$")
add_library(bench STATIC)
chepiao_sources(bench DOMAIN server SOURCES ${sources})
target_link_libraries(bench PUBLIC domain_server bid_prices load)
chepiao_program(chepiao_bench DOMAIN server SOURCES main.cc LINKS bench spdlog::spdlog)

# Preloaded into the servers of the realistic benchmark.
add_library(chepiao_slow_flush MODULE slow_disk/slow_flush.cc)
target_link_libraries(chepiao_slow_flush PRIVATE strict)
set_target_properties(chepiao_slow_flush PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# The optimum in hindsight, against which admission policies are measured.
file(GLOB sources CONFIGURE_DEPENDS bid_prices/*.cc)
add_library(bid_prices STATIC)
chepiao_sources(bid_prices SOURCES ${sources})
target_link_libraries(bid_prices PUBLIC sales_inventory)
target_include_directories(bid_prices PUBLIC "${PROJECT_SOURCE_DIR}")

# The HTTP load generators know the API and none of the product's code.
file(GLOB sources CONFIGURE_DEPENDS load/*.cc)
list(FILTER sources EXCLUDE REGEX "main\\.cc$")
add_library(load STATIC)
chepiao_sources(load JSON SOURCES ${sources})
target_link_libraries(load PUBLIC Boost::json PRIVATE OpenSSL::Crypto OpenSSL::SSL)
target_include_directories(load PUBLIC "${PROJECT_SOURCE_DIR}")
chepiao_program(chepiao_load SOURCES load/main.cc LINKS load)
chepiao_program(chepiao_crowd SOURCES load/crowd_main.cc LINKS load)
chepiao_program(chepiao_terminals SOURCES load/terminals_main.cc LINKS load)
