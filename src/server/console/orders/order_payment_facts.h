#pragma once

#include <set>
#include <string>

#include "back_office/order_index/order_lookup.h"
#include "server/endpoint/context.h"

namespace chepiao::api::console {

// The money that moved for one order, including a payment that came too late and went back.
struct order_payment_facts {
  minor_units paid{};
  minor_units charged{};  // to a billing account; not a part of `paid`
  minor_units refunded{};
  minor_units fees{};
  std::set<std::string> methods{};  // codes of online methods, and names of tenders
  std::string seller{};             // who took the payment; empty online
  bool is_void = false;
};

// Blocks.
order_payment_facts payment_facts_of(request_context const&, indexed_order const&, bool is_chinese);

}  // namespace chepiao::api::console
