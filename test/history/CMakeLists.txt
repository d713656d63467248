# Histories as clients saw them, against the journal and against a model: ./dev drill history
add_library(history STATIC)
chepiao_sources(history JSON SOURCES
  games.cc harms.cc journal_facts.cc linearizable.cc log_order.cc read_history.cc seats_model.cc)
target_link_libraries(history PUBLIC domain_platform sales_event Boost::json)
target_include_directories(history PUBLIC "${PROJECT_SOURCE_DIR}")

chepiao_program(chepiao_history SOURCES main.cc LINKS history)
