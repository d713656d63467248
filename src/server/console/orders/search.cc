#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "back_office/order_index/order_list.h"
#include "catalog/timetable/position.h"
#include "contract/staff_orders.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/imported_records.h"
#include "identity/accounts/name_corrections.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/scan.h"
#include "platform/text/typed_text.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_filters.h"
#include "server/console/orders/order_json.h"
#include "server/console/orders/order_search.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/endpoint/station_json.h"

// The staff's list of orders, and their searches for orders and trains.

namespace chepiao::api::console {
namespace {

constexpr auto kFoundOrdersMax = 50;
constexpr auto kFoundPeopleMax = std::size_t{200};
constexpr auto kTrainsMax = std::size_t{5};
constexpr auto kIdDigits = std::size_t{32};

// Waits until both read models have what was acknowledged before. False if one is still behind.
bool catch_up_order_index(request_context const& c) {
  auto const is_indexed = c.reporting.catch_up();
  return order_history(c).catch_up() && is_indexed;
}

// Each with its `channel` and `customer`.
auto indexed_orders_json(request_context const& c, std::span<indexed_order const> orders) {
  auto out = std::vector<contract::rendered_json>{};
  auto customers = std::map<account_id, std::optional<contract::OrderCustomer>>{};
  for (auto const& each : orders) {
    auto stored = c.orders.find(each.order);
    if (!stored) continue;  // sold while this request was being answered
    auto view = view_of(*std::move(stored));
    view.checked_in = each.checked_in;
    auto const [owner, is_new] = customers.try_emplace(view.account);
    if (is_new) owner->second = order_customer_json(c, view.account);
    auto& text = out.emplace_back(masked_order_json(c, view)).json;
    text.pop_back();  // reopens the object
    auto fields = contract::writer{text};
    fields.required("channel", contract::text{enum_entry(kOrderChannels, each.channel)});
    fields.required("customer", owner->second);
    text += '}';
  }
  return out;
}

// "NUMBER.TOTAL"
std::optional<order_position> parse_order_cursor(std::string_view cursor) {
  auto const number = parse_integer<std::int64_t>(take_field(cursor, '.'));
  auto const total = parse_integer<std::int64_t>(cursor);
  if (!number || !total) return std::nullopt;
  return order_position{.total = *total, .number = *number};
}

result<contract::StaffOrdersPage> list_any_orders(request_context const& c,
                                                  contract::ListAnyOrdersQuery const& given) {
  auto query = TRY(order_filters(c.schedule, given));
  query.after = TRY(parsed_if(given.cursor, parse_order_cursor, "cursor"));
  query.limit = given.limit.as<std::size_t>();

  auto const is_current = catch_up_order_index(c);
  auto const page = c.reporting.read([&](sql::connection& db) { return list_orders(db, query); });
  auto const cursor = [](order_position at) { return fmt::format("{}.{}", at.number, at.total); };
  return contract::StaffOrdersPage{.orders = indexed_orders_json(c, page.orders),
                                   .next_cursor = page.next.transform(cursor),
                                   .up_to_date = is_current};
}

std::optional<order_id> order_of_barcode(request_context const& c, std::string_view text) {
  if (auto const pass = open_pass_seal(c.ticket_signer.public_key(), text)) return pass;
  auto claims = open_seal(c.ticket_signer.public_key(), text);
  if (auto const bytes = claims ? std::nullopt : from_base64url(text)) {
    claims = c.rail_signer.open(*bytes);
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

// The order index knows a passenger only by the name that the ticket was sold with.
std::vector<order_id> orders_with_corrected_names(request_context const& c,
                                                  name_query const& words,
                                                  std::span<passenger_id const> other_matches) {
  auto const corrections = c.accounts.corrections().all();
  auto ids = std::vector<passenger_id>(corrections.size());
  std::ranges::transform(corrections, ids.begin(), [](auto const& each) { return each.first; });
  auto const named = c.accounts.search().among(words, ids);
  auto out = std::vector<order_id>{};
  for (auto const& [id, first_order] : corrections) {
    if (!std::ranges::binary_search(named, id) && std::ranges::count(other_matches, id) == 0)
      continue;
    auto const booking = c.orders.find_booking(first_order).value_or(stored_booking{});
    for (auto const& each : booking.orders) {
      out.push_back(each.order);
    }
  }
  return out;
}

// Every reading of the text is tried: eight letters may be a reference and a username.
order_keys order_keys_of(request_context const& c,
                         std::string_view text,
                         people_matches const& people) {
  auto const compact = lower_case(compact_number(text));
  auto const number = std::string_view{compact}.substr(compact.starts_with('#') ? 1 : 0);
  auto keys = order_keys{.reference = parse_order_reference(number),
                         .order = order_of_number(number),
                         .payment = parse_payment_id(number)};
  if (!keys.order) keys.order = order_of_barcode(c, text);
  if (!keys.order && c.agencies != nullptr) {
    keys.order = c.agencies->host_sessions.booking_named(upper_case(compact));
  }
  for (auto const& match : people.others.found) {
    if (match.passenger) {
      keys.passengers.push_back(*match.passenger);
    } else {
      keys.accounts.push_back(match.account);
    }
  }
  keys.orders = orders_with_corrected_names(c, people.words, keys.passengers);
  std::ranges::copy(c.accounts.imports().find_orders(text), std::back_inserter(keys.orders));
  if (!people.is_common()) {
    keys.passengers.insert(keys.passengers.end(), people.named.begin(), people.named.end());
  }
  return keys;
}

// The latest order with valid tickets, or else the latest that had any, or else the first.
order_id current_order_of(stored_booking const& booking) {
  for (auto const status : {order_status::ticketed, order_status::refunded}) {
    auto const found = std::ranges::find(booking.orders.rbegin(), booking.orders.rend(), status,
                                         &stored_order::status);
    if (found != booking.orders.rend()) return found->order;
  }
  return booking.orders.front().order;
}

std::vector<indexed_order> one_per_booking(request_context const& c,
                                           std::span<indexed_order const> matches) {
  auto out = std::vector<indexed_order>{};
  for (auto const& match : matches) {
    auto const id =
        c.orders.find_booking(match.order).transform(current_order_of).value_or(match.order);
    if (std::ranges::find(out, id, &indexed_order::order) != out.end()) continue;
    auto const current =
        c.reporting.read([&](sql::connection& db) { return find_indexed_order(db, id); });
    out.push_back(current.value_or(match));
  }
  return out;
}

struct order_matches {
  std::vector<indexed_order> orders;
  std::optional<std::int64_t> next;
  bool is_truncated = false;
  bool is_current = false;
};

result<order_matches> find_matches(request_context const& c,
                                   contract::OrderSearch const& body,
                                   std::size_t limit) {
  auto const text = visible_text(body.q);
  if (text.empty()) return refuse(refusal_code::invalid_field, "q");
  auto const is_current = catch_up_order_index(c);
  auto const& search = c.accounts.search();
  auto const is_indexed = search.index_new_names();
  auto const people = search.find_people(text, kFoundPeopleMax);
  auto keys = order_keys_of(c, text, people);
  keys.before = TRY(number_parameter(body.cursor, "cursor", 1)).value_or(keys.before);
  auto filter = passenger_filter{};
  if (people.is_common()) {
    filter = [&](auto passengers) { return search.among(people.words, passengers); };
  }
  auto page = c.reporting.read(
      [&](sql::connection& db) { return find_order_page(db, keys, filter, limit); });
  return order_matches{.orders = std::move(page.orders),
                       .next = page.next,
                       .is_truncated = page.next || people.others.is_truncated,
                       .is_current = is_current && is_indexed && people.others.is_index_complete};
}

contract::OrderSearchResult matches_json(request_context const& c,
                                         contract::OrderSearch const& body,
                                         order_matches found) {
  if (body.scope == "booking") found.orders = one_per_booking(c, found.orders);
  return {.orders = indexed_orders_json(c, found.orders),
          .truncated = found.is_truncated,
          .next_cursor = found.next.transform([](auto number) { return std::to_string(number); }),
          .up_to_date = found.is_current};
}

std::size_t search_limit(contract::OrderSearch const& body) {
  return body.limit.value_or(kFoundOrdersMax).as<std::size_t>();
}

result<contract::OrderSearchResult> search_orders(request_context const& c,
                                                  contract::OrderSearch const& body) {
  return matches_json(c, body, TRY(find_matches(c, body, search_limit(body))));
}

struct train_match {
  std::string_view number;
  service const* train = nullptr;
};

// One for each number that begins with the text, shortest first.
std::vector<train_match> trains_starting_with(timetable const& schedule, std::string_view typed) {
  auto const wanted = upper_case(compact_number(typed));
  auto out = std::vector<train_match>{};
  for (auto const& train : schedule.services) {
    for (auto const& number : train.numbers) {
      if (!wanted.empty() && !train.calls.empty() &&
          upper_case(compact_number(number)).starts_with(wanted)) {
        out.push_back({.number = number, .train = &train});
      }
    }
  }
  std::ranges::stable_sort(
      out, {}, [](train_match const& m) { return std::tuple{m.number.size(), m.number}; });
  auto const repeated = std::ranges::unique(out, {}, &train_match::number);
  out.erase(repeated.begin(), repeated.end());
  out.resize(std::min(out.size(), kTrainsMax));
  return out;
}

result<contract::TrainSearchResult> search_trains(request_context const& c,
                                                  contract::TrainSearch const& body) {
  auto const station_of = [&](call const& stop) {
    return station_ref_json(c.schedule.stations.at(position(stop.at)));
  };
  auto out = contract::TrainSearchResult{};
  for (auto const& [number, train] : trains_starting_with(c.schedule, body.q)) {
    out.trains.push_back({.number = number,
                          .from = station_of(train->calls.front()),
                          .to = station_of(train->calls.back())});
  }
  return out;
}

// For the audit log: the references of a response's `orders`.
std::string references_shown(http::response const& response) {
  auto const body = boost::json::parse(response.content());
  auto references = boost::json::array{};
  for (auto const& order : body.at("orders").as_array()) {
    references.push_back(order.at("reference"));
  }
  return boost::json::serialize(boost::json::object{{"orders", std::move(references)}});
}

}  // namespace

result<contract::OrderSearchResult> search_orders_of(
    request_context const& c,
    contract::OrderSearch const& body,
    std::function<bool(account_id)> const& is_wanted) {
  constexpr auto kExaminedMax = std::size_t{1'000};
  auto found = TRY(find_matches(c, body, kExaminedMax));
  std::erase_if(found.orders, [&](indexed_order const& each) {
    auto const stored = c.orders.find(each.order);
    return !stored || !is_wanted(stored->account);
  });
  found.next.reset();
  found.is_truncated = found.orders.size() > search_limit(body);
  found.orders.resize(std::min(found.orders.size(), search_limit(body)));
  return matches_json(c, body, std::move(found));
}

void add_order_search_endpoints(endpoint_table& table) {
  table.add<op::searchOrders>(search_orders, {.summary = references_shown});
  table.add<op::searchTrains>(search_trains);
  table.add<op::listAnyOrders>(list_any_orders, {.summary = references_shown});
}

}  // namespace chepiao::api::console
