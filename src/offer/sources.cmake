set(CC live_places.cc place_counts.cc sale_start.cc)
set(H coaches_run.h free_seats.h live_fare.h live_places.h place_counts.h sale_start.h)
