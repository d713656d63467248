set(CC ../scenarios/after_sale_case.cc after_sale_test.cc disruption_test.cc engine_test.cc long_line_test.cc model_test.cc quota_test.cc reimport_test.cc restock_test.cc scenario_test.cc snapshot_test.cc story.cc story_words.cc waitlist_quota_test.cc waitlist_test.cc waitlist_wide_test.cc payments_test.cc halls_test.cc)
set(LINKS audit store)
