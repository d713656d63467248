set(CC decode.cc decode_departure.cc decode_event.cc decode_exchange.cc decode_ticket.cc
  decode_waitlist.cc decode_hall.cc decode_money.cc
  encode.cc encode_departure.cc encode_money.cc encode_ticket.cc encode_waitlist.cc)
set(H event.h record.h)
