// Promo codes in a snapshot.

#include <span>
#include <utility>
#include <variant>

#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/booking/state/promo_codes.h"
#include "sales/event/record.h"

namespace chepiao {
namespace {

// A definition is stored as its journal record, whose time is that of the code's creation.
void put_promo_definition(byte_writer& out, promo_code_view const& code) {
  auto const stored =
      record{.at = code.created_at, .identity = {}, .result = {}, .events = {code.definition}};
  auto const bytes = encode(std::span{&stored, 1});
  out.put(static_cast<std::uint32_t>(bytes.size()));
  out.put_bytes(bytes);
}

promo_code_view get_promo_definition(byte_reader& in) {
  auto const size = in.get<std::uint32_t>();
  auto records = decode(in.get_bytes(size));
  require_intact(records.size() == 1 && records[0].events.size() == 1 &&
                     std::holds_alternative<promo_code_defined>(records[0].events[0]),
                 "promo codes: not a definition");
  return {.definition = std::get<promo_code_defined>(std::move(records[0].events[0])),
          .created_at = records[0].at};
}

}  // namespace

void promo_codes::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(codes_.size()));
  for (auto const& [code, each] : codes_) {
    put_promo_definition(out, each.view);
    out.put(each.view.unpaid);
    out.put(static_cast<std::uint32_t>(each.uses_by_account.size()));
    for (auto const& [account, uses] : each.uses_by_account) {
      out.put(account);
      out.put(uses);
    }
  }
  out.put(static_cast<std::uint32_t>(orders_.size()));
  for (auto const& [order, use] : orders_) {
    out.put(order);
    out.put_text(use.code);
    out.put(count(use.discount));
  }
}

void promo_codes::load(byte_reader& in, std::function<bool(std::uint32_t)> const& is_order) {
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto loaded = row{.view = get_promo_definition(in), .uses_by_account = {}};
    loaded.view.unpaid = in.get<std::uint32_t>();
    for (auto accounts = in.get<std::uint32_t>(); accounts > 0; --accounts) {
      auto const account = account_id{in.get<std::uint64_t>()};
      auto const uses = in.get<std::uint32_t>();
      require_intact(uses > 0 && uses <= promo_terms::kUsesMax - loaded.view.uses &&
                         loaded.uses_by_account.emplace(account, uses).second,
                     "promo codes: impossible uses of an account");
      loaded.view.uses += uses;
    }
    require_intact(loaded.view.unpaid <= loaded.view.uses, "promo codes: too many unpaid uses");
    auto code = loaded.view.definition.code;
    require_intact(codes_.emplace(std::move(code), std::move(loaded)).second,
                   "promo codes: a code twice");
  }
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto const order = in.get<std::uint32_t>();
    auto use = promo_use{.code = std::string{in.get_text()}};
    use.discount = minor_units{in.get<std::int64_t>()};
    require_intact(is_order(order) && codes_.contains(use.code), "promo codes: a stray use");
    require_intact(orders_.emplace(order, std::move(use)).second, "promo codes: an order twice");
  }
}

}  // namespace chepiao
