# Our own speed, and data for drills: ./dev bench
add_executable(chepiao_bench EXCLUDE_FROM_ALL
  admission.cc demand.cc figure.cc fill.cc inventory.cc journeys.cc load/histogram.cc main.cc memory.cc pipeline.cc presale.cc
  replay.cc seats.cc people.cc sale_start.cc)
target_link_libraries(chepiao_bench PRIVATE app yield strict CLI11::CLI11)
target_include_directories(chepiao_bench PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(chepiao_bench PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# The HTTP load generator knows the API and nothing of the house.
add_library(load STATIC EXCLUDE_FROM_ALL
  load/api_client.cc load/arrivals.cc load/connection.cc load/course.cc load/histogram.cc load/history.cc
  load/http_reply.cc load/market.cc load/report.cc load/scenario.cc load/tally.cc load/worker.cc load/crowd.cc
  load/signed_request.cc load/switchboard.cc load/terminals.cc)
target_link_libraries(load PUBLIC fmt::fmt boost_json PRIVATE OpenSSL::Crypto strict)
target_include_directories(load PUBLIC "${PROJECT_SOURCE_DIR}")
add_executable(chepiao_load EXCLUDE_FROM_ALL load/main.cc)
target_link_libraries(chepiao_load PRIVATE load strict CLI11::CLI11)
add_executable(chepiao_crowd EXCLUDE_FROM_ALL load/crowd_main.cc)
target_link_libraries(chepiao_crowd PRIVATE load strict CLI11::CLI11)
add_executable(chepiao_terminals EXCLUDE_FROM_ALL load/terminals_main.cc)
target_link_libraries(chepiao_terminals PRIVATE load strict CLI11::CLI11)
set_target_properties(chepiao_load chepiao_crowd chepiao_terminals PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
