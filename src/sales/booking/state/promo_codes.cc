#include "sales/booking/state/promo_codes.h"

#include "platform/base/check.h"

namespace chepiao {

promo_code_view const* promo_codes::find(std::string_view code) const {
  auto const found = codes_.find(code);
  return found == codes_.end() ? nullptr : &found->second.view;
}

std::uint32_t promo_codes::uses_by(std::string_view code, account_id account) const {
  auto const found = codes_.find(code);
  if (found == codes_.end()) {
    return 0;
  }
  auto const& accounts = found->second.uses_by_account;
  auto const uses = accounts.find(account);
  return uses == accounts.end() ? 0 : uses->second;
}

std::optional<promo_use> promo_codes::use_of(std::uint32_t order) const {
  auto const found = orders_.find(order);
  return found == orders_.end() ? std::nullopt : std::optional{found->second};
}

std::vector<promo_code_view> promo_codes::list() const {
  auto out = std::vector<promo_code_view>{};
  out.reserve(codes_.size());
  for (auto const& [code, each] : codes_) {
    out.push_back(each.view);
  }
  return out;
}

promo_codes::row& promo_codes::existing(std::string_view code) {
  auto const found = codes_.find(code);
  CHECK(found != codes_.end());
  return found->second;
}

void promo_codes::define(promo_code_defined const& e, instant at) {
  auto const [entry, is_new] = codes_.try_emplace(e.code);
  entry->second.view.definition = e;
  if (is_new) {
    entry->second.view.created_at = at;
  }
}

void promo_codes::take(std::uint32_t order, account_id account, promo_use const& use) {
  auto& code = existing(use.code);
  auto const is_first = orders_.emplace(order, use).second;
  CHECK(is_first);
  ++code.view.uses;
  ++code.view.unpaid;
  ++code.uses_by_account[account];
}

void promo_codes::keep(std::uint32_t order, promo_use const& use) {
  auto const is_first = orders_.emplace(order, use).second;
  CHECK(is_first && codes_.contains(use.code));
}

void promo_codes::mark_paid(std::uint32_t order) {
  if (auto const use = orders_.find(order); use != orders_.end()) {
    auto& code = existing(use->second.code);
    CHECK(code.view.unpaid > 0);
    --code.view.unpaid;
  }
}

void promo_codes::grant(std::uint32_t order, account_id account, minor_units discount) {
  if (discount > minor_units{}) {
    mark_paid(order);
    orders_.at(order).discount = discount;
  } else {
    give_back(order, account);
    forget(order);
  }
}

void promo_codes::give_back(std::uint32_t order, account_id account) {
  auto const use = orders_.find(order);
  if (use == orders_.end()) {
    return;
  }
  auto& code = existing(use->second.code);
  CHECK(code.view.unpaid > 0);
  --code.view.unpaid;
  release(use->second.code, account);
}

void promo_codes::retake(std::string_view name, account_id account) {
  auto& code = existing(name);
  ++code.view.uses;
  ++code.uses_by_account[account];
}

void promo_codes::release(std::string_view name, account_id account) {
  auto& code = existing(name);
  auto const own = code.uses_by_account.find(account);
  CHECK(own != code.uses_by_account.end());
  --code.view.uses;
  if (--own->second == 0) {
    code.uses_by_account.erase(own);
  }
}

}  // namespace chepiao
