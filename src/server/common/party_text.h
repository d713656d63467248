#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "sales/offer/party.h"

// A party without names, as searches take it. Its text is that of the parameter `party`. The terms
// of passes and of a promo code follow after a tilde, unsigned: they only decide which prices their
// sender is shown.

namespace chepiao::api {

struct party_description {
  struct pass {
    card_terms terms;
    std::optional<int> rides_left{};
  };
  struct member {
    std::string type{};  // empty: by the age
    std::optional<int> age{};
    bool on_lap = false;
    std::vector<extra_request> extras{};
    std::optional<pass> holds{};
  };

  std::vector<member> members{};
  std::optional<promo_share> promo{};  // as whole_promo() gives it
};

// Refusal: invalid_field.
result<party_description> parse_party(std::string_view, product_book const&);
// Requires that checked_party has accepted it.
std::string party_text(party_description const&, product_book const&);

// A party that the channel can sell to.
class checked_party {
 public:
  // Refusals: those of check_party_size, resolve_types, check_age, assign_laps and
  // check_party_extras; child_alone, pass_used_up.
  static result<std::shared_ptr<checked_party const>> of(selling_rules const&,
                                                         sales_channel,
                                                         party_description);
  checked_party() = default;
  checked_party(checked_party const&) = delete;
  checked_party& operator=(checked_party const&) = delete;

  party_description const& description() const { return description_; }  // with every type
  buying_party buying() const;

 private:
  party_description description_;
  std::vector<passenger_ref> members_;
  std::vector<usable_pass> passes_;  // point into the description
};

}  // namespace chepiao::api
