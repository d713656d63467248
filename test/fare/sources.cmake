set(CC ../scenarios/after_sale_case.cc
    ../timetable/inline_feed.cc
    after_sale_test.cc
    band_test.cc
    fare_of_test.cc
    gtfs_fares_test.cc
    gtfs_shared_fares_test.cc
    rulebook_test.cc
    tariff_test.cc)
