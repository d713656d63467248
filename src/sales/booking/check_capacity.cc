#include "sales/booking/check_capacity.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "sales/booking/check_leg.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

// By how many units the use of each limited product would grow.
class added_uses {
 public:
  explicit added_uses(product_book const& products) : products_{products} {}

  template <typename Ticket>
  void add(Ticket const& t, departure_id departure, ticket_offer const& offer, int step) {
    if (offer.pass && offer.pass->takes_ride) {
      rides_[offer.pass->pass] += step;
    }
    if (t.place == ticket_place::none) {
      return;
    }
    if (!offer.is_outside_contingent) {
      add(products_.find(offer.product.code, product_kind::fare), departure,
          free_counts::kContingent, t.leg, step);
    }
    for (auto const& unit : offer.extras) {
      add(products_.find(unit.name.code, product_kind::extra), departure, {t.from, t.to}, t.leg,
          step);
    }
  }

  result<void> check(book const& b) const {
    for (auto const& [key, use] : units_) {
      auto const& [departure, index, segment] = key;
      auto const& limited = products_.products[index];
      auto const on = stretch{stop_index{segment}, static_cast<stop_index>(segment + 1)};
      if (use.units > 0 && use.units + uses_now(b, limited, departure, on) > *limited.capacity) {
        return limited.kind == product_kind::fare
                   ? refuse(refusal_code::product_sold_out, leg_field{use.leg}("product"))
                   : refuse(refusal_code::extra_sold_out, "extras." + limited.name.code);
      }
    }
    for (auto const& [pass, rides] : rides_) {
      auto const* const card = b.cards().find(b.slot_of(pass));
      if (rides > 0 && card != nullptr && card->terms.rides > 0 &&
          std::int64_t{card->rides_used} + rides > card->terms.rides) {
        return refuse(refusal_code::pass_used_up, "pass_id");
      }
    }
    return {};
  }

  static int uses_now(book const& b, product const& what, departure_id departure, stretch on) {
    auto const* const row = b.find(departure);
    return row != nullptr && row->stock ? row->stock->counts()->uses(what.name.code, on) : 0;
  }

 private:
  struct added {
    int units = 0;
    std::size_t leg = 0;  // of a new ticket
  };

  void add(product const* what, departure_id departure, stretch on, std::size_t leg, int step) {
    if (what == nullptr || !what->capacity) {
      return;
    }
    auto const index = static_cast<std::size_t>(what - products_.products.data());
    for (auto at = std::to_underlying(on.from); at < std::to_underlying(on.to); ++at) {
      auto& use = units_[{departure, index, at}];
      use.units += step;
      use.leg = step > 0 ? leg : use.leg;
    }
  }

  product_book const& products_;
  std::map<std::tuple<departure_id, std::size_t, std::uint16_t>, added> units_;
  std::map<order_id, int> rides_;
};

}  // namespace

int contingent_left(book const& b,
                    product const& fare,
                    departure_id departure,
                    ticket_set const& replaced) {
  if (!fare.capacity) {
    return std::numeric_limits<int>::max();
  }
  auto const own = std::ranges::count_if(ticket_ids_in(replaced), [&](ticket_id id) {
    auto const t = b.ticket(id);
    return b.departure(t).id == departure && t.place != ticket_place::none &&
           b.offer(t)->product.code == fare.name.code && !b.offer(t)->is_outside_contingent;
  });
  auto const unsold =
      *fare.capacity - added_uses::uses_now(b, fare, departure, free_counts::kContingent);
  return std::max(unsold, 0) + static_cast<int>(own);
}

result<void> check_capacity(book const& b,
                            selling_rules const& rules,
                            std::span<held_ticket const> tickets,
                            ticket_set const& replaced) {
  auto uses = added_uses{*rules.products};
  for (auto const& t : tickets) {
    uses.add(t, t.departure, *t.offer, 1);
  }
  for (auto const id : ticket_ids_in(replaced)) {
    auto const t = b.ticket(id);
    uses.add(t, b.departure(t).id, *b.offer(t), -1);
  }
  return uses.check(b);
}

}  // namespace chepiao
