#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace chepiao::intents {

// What a phrase does to the sense of what is said.
enum class sense : std::uint8_t {
  // Verbs.
  query,
  book,
  look_up,
  cancel,
  refund,
  issue,
  ticket_numbers,
  authorize,
  gives_up,  // 不去了
  rebook,    // of a rail ticket; see mark_ticket_changes()
  // Words that take back or limit what is asked.
  negation,
  exception,  // before what it excepts
  excepted,   // after it
  keep,
  correction,
  change,  // corrects a trip
  condition,
  postponed,
  then,  // makes a condition of a reason before it: 付款了就出票
  only,
  unsupported,
  // Questions and requests.
  asks,      // marks a question, which may be a polite request
  inquires,  // asks for a fact, or states one
  modal,
  request,
  polite_question,
  tag_question,
  wants,
  reason,  // 客人已付款
  // How much of a booking.
  whole,
  each,
  others,
  people,  // it is about single passengers
  within,
  part,
  leg,
  booking,
  // Trips.
  from,    // a place follows, where the journey begins
  to,      // or ends
  leaves,  // it begins at the place before
  using_office,
  preference,  // met by the choice of a flight or train: 下午, 最早
  unused,      // a condition that no task can have
  trip,        // harmless in a search or a new booking only
  nothing,     // politeness, harmless everywhere
  // Values, which no phrase has.
  place,
  date,
  impossible_date,
  service,  // a flight or train number
  airline,
  seat_class,
  train_type,
  price,
  count,
  person,
  passenger_type,
  offer,  // a fare or an extra
  person_detail,
  contact,
  code,
  pause,  // ends a clause
  unknown,
};

struct phrase_read {
  sense is = sense::nothing;
  std::size_t length = 0;  // bytes; 0: there is none
};

// The longest that we know in front of a text in small letters.
phrase_read read_phrase(std::string_view);

}  // namespace chepiao::intents
