#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/customer_search.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "platform/text/typed_text.h"
#include "server/common/json_body.h"
#include "server/console/orders/order_console.h"
#include "server/console/orders/staff_order_text.h"

namespace chepiao::api::admin::order_console {
namespace {

constexpr auto kResultsMax = std::int64_t{50};
constexpr auto kPeopleMax = std::size_t{200};
constexpr auto kIdDigits = std::size_t{32};

std::optional<order_id> order_of_barcode(ticket_papers const& documents, std::string_view text) {
  auto claims = open_seal(documents.seal.public_key(), text);
  if (auto const bytes = claims ? std::nullopt : from_base64url(text)) {
    claims = documents.rail.open(*bytes);
  }
  return claims ? std::optional{claims->ticket.order} : std::nullopt;
}

// A ticket number has lost its hyphen here: it is an order id and up to two digits.
std::optional<order_id> order_of_number(std::string_view compact) {
  if (compact.size() < kIdDigits || compact.size() > kIdDigits + 2 ||
      !std::ranges::all_of(compact.substr(kIdDigits), is_digit)) {
    return std::nullopt;
  }
  return parse_order_id(compact.substr(0, kIdDigits));
}

// Every reading of the text is tried: eight letters may be a reference and a username.
order_keys keys_of(context const& with, std::string_view text, customer_matches const& people) {
  auto const compact = lower_case(compact_number(text));
  auto const number = std::string_view{compact}.substr(compact.starts_with('#') ? 1 : 0);
  auto keys = order_keys{.reference = parse_order_reference(number),
                         .order = order_of_number(number),
                         .payment = parse_payment_id(number)};
  if (!keys.order) {
    keys.order = order_of_barcode(with.documents, text);
  }
  for (auto const& match : people.found) {
    if (match.passenger) {
      keys.passengers.push_back(*match.passenger);
    } else {
      keys.accounts.push_back(match.account);
    }
  }
  return keys;
}

}  // namespace

outcome search(context& with, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"q", "limit"}));
  auto const text = visible_text(TRY(fields.text("q", kSearchBytesMax)));
  if (text.empty()) {
    return refuse(refusal_code::invalid_field, "q");
  }
  auto const limit = static_cast<std::size_t>(
      fields.has("limit") ? TRY(fields.number("limit", 1, kResultsMax)) : kResultsMax);

  auto const is_current = with.catch_up();
  auto const people = with.text.people.search().find(text, kPeopleMax);
  auto const keys = keys_of(with, text, people);
  auto found =
      with.reporting.read([&](sql::connection& db) { return find_orders(db, keys, limit + 1); });
  auto const is_truncated = found.size() > limit || people.is_truncated;
  found.resize(std::min(found.size(), limit));

  auto out = std::string{"{\"orders\":"};
  append_orders(out, with, found);
  out += ",\"truncated\":";
  out += json_bool(is_truncated);
  out += ",\"up_to_date\":";
  out += json_bool(is_current && people.is_index_complete);
  return private_json(200, out + '}');
}

}  // namespace chepiao::api::admin::order_console
