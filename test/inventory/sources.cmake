set(CC admission_test.cc departure_stock_test.cc relay_test.cc seat_wish_test.cc standing_test.cc together_test.cc
  wished_seats_test.cc)
