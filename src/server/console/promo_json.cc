#include "server/console/promo_json.h"

#include <cstdint>
#include <optional>
#include <string_view>

#include "platform/text/json_text.h"
#include "sales/command/command.h"

namespace chepiao::api::admin {
namespace {

// 0 if it is absent.
result<std::int64_t> read_positive(json_fields const& fields,
                                   std::string_view name,
                                   std::int64_t max) {
  return fields.has(name) ? fields.number(name, 1, max) : 0;
}

template <typename Value>
result<std::optional<Value>> read_bound(json_fields const& fields,
                                        std::string_view name,
                                        std::optional<Value> (*parse)(std::string_view)) {
  constexpr auto kBytesMax = std::size_t{64};
  if (!fields.has(name)) {
    return std::nullopt;
  }
  auto const value = parse(TRY(fields.text(name, kBytesMax)));
  if (!value) return refuse(refusal_code::invalid_field, fields.path_of(name));
  return value;
}

std::string_view promo_status(promo_code_view const& code, instant now) {
  auto const& terms = code.definition.terms;
  if (!code.definition.enabled) return "disabled";
  if (now >= terms.valid_until.value_or(instant::max())) return "expired";
  if (code.uses >= terms.use_limit()) return "used_up";
  return now < terms.valid_from.value_or(instant::min()) ? "scheduled" : "active";
}

// Terms that are not set are left out, as they are in requests.
void append_promo_terms(std::string& out, promo_terms const& terms) {
  auto const key = [&](std::string_view name) {
    out += ',';
    append_quoted(out, name);
    out += ':';
  };
  auto const number = [&](std::string_view name, std::uint32_t value) {
    if (value > 0) {
      key(name);
      append_number(out, value);
    }
  };
  auto const amount = [&](std::string_view name, minor_units value) {
    if (value > minor_units{}) {
      key(name);
      append_money(out, value, terms.money);
    }
  };
  auto const time = [&](std::string_view name, std::optional<instant> at) {
    if (at) {
      key(name);
      append_time(out, *at, seconds{0});
    }
  };
  auto const date = [&](std::string_view name, std::optional<service_day> day) {
    if (day) {
      key(name);
      append_quoted(out, to_text(*day));
    }
  };
  number("percent_off", terms.percent_off);
  amount("amount_off", terms.amount_off);
  time("valid_from", terms.valid_from);
  time("valid_until", terms.valid_until);
  date("first_travel_date", terms.first_travel_day);
  date("last_travel_date", terms.last_travel_day);
  amount("minimum_total", terms.minimum_total);
  number("max_uses", terms.max_uses);
  number("max_uses_per_account", terms.max_uses_per_account);
}

}  // namespace

result<promo_terms> read_promo_terms(json_fields const& fields, currency money) {
  auto terms = promo_terms{.money = money};
  terms.percent_off = static_cast<std::uint8_t>(TRY(read_positive(fields, "percent_off", 100)));
  terms.amount_off = minor_units{TRY(read_positive(fields, "amount_off", kBalanceChangeMax))};
  terms.valid_from = TRY(read_bound(fields, "valid_from", parse_rfc3339));
  terms.valid_until = TRY(read_bound(fields, "valid_until", parse_rfc3339));
  terms.first_travel_day = TRY(read_bound(fields, "first_travel_date", parse_service_day));
  terms.last_travel_day = TRY(read_bound(fields, "last_travel_date", parse_service_day));
  terms.minimum_total = minor_units{TRY(read_positive(fields, "minimum_total", kBalanceChangeMax))};
  terms.max_uses =
      static_cast<std::uint32_t>(TRY(read_positive(fields, "max_uses", promo_terms::kUsesMax)));
  terms.max_uses_per_account = static_cast<std::uint32_t>(
      TRY(read_positive(fields, "max_uses_per_account", promo_terms::kUsesMax)));
  return terms;
}

void append_promo_code(std::string& out, promo_code_view const& code, instant now) {
  out += "{\"code\":";
  append_quoted(out, code.definition.code);
  out += ",\"status\":";
  append_quoted(out, promo_status(code, now));
  append_promo_terms(out, code.definition.terms);
  out += ",\"uses\":";
  append_number(out, code.uses);
  out += ",\"unpaid_uses\":";
  append_number(out, code.unpaid);
  out += ",\"created_at\":";
  append_time(out, code.created_at, seconds{0});
  out += '}';
}

}  // namespace chepiao::api::admin
