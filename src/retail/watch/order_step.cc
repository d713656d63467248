#include "retail/watch/order_step.h"

#include <variant>

namespace chepiao {
namespace {

struct step_reader {
  using step = std::optional<order_step>;
  step operator()(order_reserved const& e) const { return {{e.order, order_status::reserved}}; }
  step operator()(order_waitlisted const& e) const { return {{e.order, order_status::init}}; }
  step operator()(payment_captured const& e) const { return {{e.order, order_status::paid}}; }
  step operator()(order_granted const& e) const { return {{e.order, order_status::ticketed}}; }
  step operator()(order_expired const& e) const { return {{e.order, order_status::expired}}; }
  step operator()(order_cancelled const& e) const { return {{e.order, order_status::cancelled}}; }
  step operator()(auto const&) const { return std::nullopt; }
};

}  // namespace

std::optional<order_step> order_step::in(event const& happened) {
  return std::visit(step_reader{}, happened);
}

std::vector<held_ticket> order_step::tickets_in(event const& happened) {
  if (auto const* const reserved = std::get_if<order_reserved>(&happened)) {
    return reserved->tickets;
  }
  auto const* const granted = std::get_if<order_granted>(&happened);
  return granted != nullptr ? granted->tickets : std::vector<held_ticket>{};
}

}  // namespace chepiao
