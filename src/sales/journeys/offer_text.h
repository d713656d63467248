#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/language.h"
#include "sales/event/card.h"
#include "sales/event/ticket_offer.h"

// What a ticket or a pass was sold as, in the words of documents and emails.

namespace chepiao {

// The units of one extra on a ticket.
struct counted_extra {
  coded_name name;
  std::size_t units = 0;
  minor_units price{};  // of all of them
};
std::vector<counted_extra> counted_extras(ticket_offer const&);

struct offer_text {
  language in = language::en;

  std::string name(coded_name const&) const;
  // The operator's name for the type if `category` has a code.
  std::string passenger(passenger_type, coded_name const& category) const;
  // "Saver" or "Pass: Ten-trip card"; empty for the standard fare.
  std::string fare(ticket_offer const&) const;
  std::string extra(counted_extra const&) const;  // "Bicycle", "Bag × 2"
  std::string discount(discount_kind) const;
  // The fare and the extras, as far as the ticket has any.
  std::vector<std::string> products(ticket_offer const&) const;
  // Labels and values: a pass's rides, and where it is valid.
  std::vector<std::pair<std::string, std::string>> validity(card_terms const&,
                                                            timetable const&) const;
};

}  // namespace chepiao
