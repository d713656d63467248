set(CC challenge_desk.cc conduct.cc device_names.cc letter_picture.cc net_address.cc picture_challenge.cc rate_limits.cc
       seat_circles.cc sentry.cc siphash.cc spent_numbers.cc waiting_bay.cc work_challenge.cc)
set(H challenge.h challenge_desk.h conduct.h crowd_table.h device_names.h letter_picture.h net_address.h picture_challenge.h
      rate_limits.h risk_rules.h seat_circles.h sentry.h siphash.h spent_numbers.h waiting_bay.h work_challenge.h)
set(PCH NONE) # the usual headers are compiled without Pango's -pthread
