// The commands that choose a fare, a passenger type, an extra or a promo code. They only check that
// the code exists; the sales engine decides at PAT, @ or TRI whether it may be sold.

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/pnr_segments.h"
#include "agency/host/words.h"
#include "catalog/fare/passenger_types.h"
#include "platform/text/ascii.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/fares.h"

namespace chepiao::host {
namespace {

answer repriced_page(turn const& t) {
  t.work().quoted.reset();
  t.area().priced.reset();
  return booking_page(t, t.work());
}

// "CR HK/BIKE": the carrier and the action say nothing here.
std::string last_code(std::string_view text) {
  return lower_case(pieces(text, '/').back());
}

asked<person*> person_named(turn const& t, int number) {
  if (number == 0 && travelling(t.work()).size() != 1) return no(why_not::element, "P");
  auto const who = person_called(t.work(), std::max(number, 1));
  if (!who) return std::unexpected{who.error()};
  return &t.work().text.people[*who];
}

std::size_t numbered_segments(turn const& t) {
  auto out = t.work().saved ? std::size_t{0} : t.work().legs.size();
  for (auto const& each : segments_of(t, t.work())) {
    out = std::max(out, each.number);
  }
  return out;
}

}  // namespace

// "SAVER" for all segments that are being entered, "SAVER/S2" for the second.
answer choose_product(turn const& t, std::string_view argument) {
  auto& legs = t.work().legs;
  auto const segment = take_segment(argument);
  if (legs.empty()) return no(why_not::no_segment);
  if (std::cmp_greater(segment, legs.size())) return no(why_not::element, "S");
  auto const code = lower_case(argument);
  if (find_fare(*t.with.rules.products, code) == nullptr) {
    return no(refusal{refusal_code::unknown_product});
  }
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    if (segment == 0 || std::cmp_equal(segment, i + 1)) legs[i].product = code;
  }
  return repriced_page(t);
}

// "CR HK/SENIOR/P1"
answer choose_passenger_type(turn const& t, std::string_view argument) {
  auto const who = person_named(t, take_person(argument));
  if (!who) return std::unexpected{who.error()};
  auto code = last_code(argument);
  if (!is_type_offered(t.with.prices, code)) return no(why_not::passenger_type);
  (*who)->chosen_type = std::move(code);
  return repriced_page(t);
}

// "CR HK/BIKE/P1" on all segments, "CR HK/BIKE/P1/S2" on the second.
answer add_extra(turn const& t, std::string_view argument) {
  if (auto open = check_changeable(t); !open) return std::unexpected{open.error()};
  if (t.work().saved && !t.work().legs.empty()) return no(why_not::change_open);
  auto const segment = take_segment(argument);
  auto const who = person_named(t, take_person(argument));
  if (!who) return std::unexpected{who.error()};
  if (std::cmp_greater(segment, std::min(numbered_segments(t), std::size_t{64}))) {
    return no(why_not::element, "S");
  }
  auto wanted = extra_request{.code = last_code(argument)};
  if (segment > 0) wanted.legs = std::uint64_t{1} << static_cast<unsigned>(segment - 1);
  auto const* const extra = t.with.rules.products->find(wanted.code, product_kind::extra);
  if (extra == nullptr) return no(refusal{refusal_code::unknown_product});
  auto& extras = (*who)->extras;
  auto const same = std::ranges::find_if(extras, [&](extra_request const& each) {
    return each.code == wanted.code && each.legs == wanted.legs;
  });
  if (same == extras.end()) {
    if (extras.size() >= kElementsMax) return no(why_not::too_much);
    extras.push_back(std::move(wanted));
  } else if (same->quantity < extra->per_ticket_max) {
    ++same->quantity;
  } else {
    return no(refusal{refusal_code::too_many_extras});
  }
  return repriced_page(t);
}

// Without a code it takes the code out again.
answer set_promo_code(turn const& t, std::string_view argument) {
  if (t.work().saved) return no(why_not::booked);
  if (argument.size() > kElementBytesMax) return no(why_not::format);
  t.work().promo = argument;
  std::erase(t.work().promo, ' ');
  return repriced_page(t);
}

}  // namespace chepiao::host
