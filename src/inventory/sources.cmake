set(CC admission.cc availability.cc best_fit.cc bid_prices.cc departure_stock.cc free_counts.cc quota_plan.cc relay.cc
  seat_bits.cc seat_place.cc seat_wish.cc seating_score.cc seating_search.cc standing_room.cc together.cc)
set(H admission.h availability.h best_fit.h bid_prices.h departure_stock.h free_view.h party.h quota_plan.h relay.h
  seat_bits.h seat_place.h seat_wish.h seating_score.h seating_search.h standing_room.h stretch.h together.h)
set(PCH NONE) # the usual headers are compiled without -march
