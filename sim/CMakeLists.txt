# The product's own code against a naive model, with faults: ./dev sim
add_executable(chepiao_sim EXCLUDE_FROM_ALL
  after_sale.cc apart.cc buyers.cc crew.cc director.cc disk.cc fulfilled.cc journal_fold.cc main.cc memory_files.cc model_change.cc
  model_expect.cc model_fold.cc model_gate.cc model_money.cc model_operations.cc model_people.cc model_places.cc model_restock.cc model_serve.cc model_wait.cc node.cc operations.cc play.cc promises.cc quotas.cc railway.cc report.cc
  seat_grid.cc shrink.cc stage.cc stage_life.cc
  steps_read.cc steps_write.cc tampering.cc trouble.cc weather.cc wishes.cc witness.cc witness_recovery.cc worker.cc
  "${PROJECT_SOURCE_DIR}/test/journal/memory_vfs.cc")
target_link_libraries(chepiao_sim PRIVATE pipeline engine audit strict CLI11::CLI11 SQLite::SQLite3)
target_include_directories(chepiao_sim PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(chepiao_sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

# Tasks of agencies, by the million, with terminals that die: ./dev sim-agency
add_executable(chepiao_agency_sim EXCLUDE_FROM_ALL
  agency/customers.cc agency/fairness.cc agency/main.cc agency/play.cc agency/server.cc agency/staff.cc agency/terminal_machine.cc
  agency/witness.cc)
target_link_libraries(chepiao_agency_sim PRIVATE agency journal strict CLI11::CLI11)
target_include_directories(chepiao_agency_sim PRIVATE "${PROJECT_SOURCE_DIR}")
set_target_properties(chepiao_agency_sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
