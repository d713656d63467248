set(CC order_step.cc seat_finder.cc train_wish.cc trip_search.cc watch_groups.cc watch_inbox.cc watch_job.cc watch_options.cc watch_order.cc
       watch_records.cc watched_departures.cc watchman.cc watchman_waits.cc wish_bytes.cc)
set(H order_step.h seat_finder.h train_wish.h trip_search.h watch_groups.h watch_inbox.h watch_job.h watch_options.h watch_order.h watch_records.h
      watched_departures.h watchman.h wish_bytes.h)
