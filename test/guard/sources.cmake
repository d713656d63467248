set(CC siphash_test.cc
       net_address_test.cc
       crowd_table_test.cc
       rate_limits_test.cc
       conduct_test.cc
       seat_circles_test.cc
       challenge_test.cc
       waiting_bay_test.cc
       people_and_programs_test.cc)
set(LINKS)
