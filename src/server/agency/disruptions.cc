#include <algorithm>
#include <cctype>
#include <optional>
#include <string>
#include <utility>

#include "agency/service/callback_address.h"
#include "agency/service/cloud.h"
#include "agency/service/disruption_audience.h"
#include "agency/service/disruption_message.h"
#include "agency/tasks/disruption_store.h"
#include "contract/agency_disruptions.h"
#include "platform/base/await_result.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// The disruptions that the caller was told of, and their subscription to callbacks about them.

namespace chepiao::api::agencies {
namespace {

contract::AgencyDisruption disruption_json(request_context const& c,
                                           bureau::disruption_row const& stored) {
  auto const row = agency::with_passenger_names(*c.agencies, stored);
  return {.disruption_id = std::to_string(row.id),
          .reference = row.reference,
          .pnr = row.is_pnr ? optional_text{row.reference} : optional_text{},
          .at = time_json(c, row.at),
          .superseded = row.is_superseded,
          .title_zh = row.title_zh,
          .title_en = row.title_en,
          .text_zh = row.text_zh,
          .text_en = row.text_en,
          .details = agency::disruption_body(row)};
}

result<contract::AgencyDisruptions> list_own_disruptions(
    request_context const& c, contract::ListAgencyDisruptionsQuery const& query) {
  auto const place = TRY(page_at(query.before, query.limit));
  auto reference = pasted_text(query.reference);
  std::ranges::transform(reference, reference.begin(),
                         [](unsigned char each) { return static_cast<char>(std::toupper(each)); });
  auto const found = c.agencies->tasks.disruptions().list(c.caller, reference, place);
  return contract::AgencyDisruptions{.disruptions = rows_json(c, found.rows, disruption_json),
                                     .next = cursor_json(found.next)};
}

result<contract::AgencyDisruptionCallback> get_disruption_callback(request_context const& c) {
  auto const stored = c.agencies->tasks.disruptions().subscription_of(c.caller);
  if (!stored || c.agencies->back.now()->configs->find(stored->key) == nullptr) {
    return contract::AgencyDisruptionCallback{};
  }
  return contract::AgencyDisruptionCallback{.key_id = std::to_string(stored->key),
                                            .url = stored->url};
}

result<void> store_subscription(request_context const& c,
                                std::optional<bureau::disruption_subscription> to) {
  return await_result<void>([&](auto done) {
    c.agencies->tasks.disruptions().subscribe(c.caller, std::move(to), std::move(done));
  });
}

result<contract::AgencyDisruptionCallback> set_disruption_callback(
    request_context const& c, contract::AgencyDisruptionCallbackRequest const& body) {
  auto const key = visible_key(c, body.key_id);
  if (!key || key->user != c.caller) return refuse(refusal_code::invalid_field, "key_id");
  auto url = pasted_text(optional_text{body.url});
  if (url.empty()) return refuse(refusal_code::invalid_field, "url");
  TRY(agency::check_callback_address(c.agencies->with.callback_rules, url, "url"));
  c.audit_summary = "disruption callbacks: subscribed with API key " + std::to_string(key->number);
  TRY(store_subscription(c, bureau::disruption_subscription{key->number, std::move(url)}));
  return get_disruption_callback(c);
}

result<void> drop_disruption_callback(request_context const& c) {
  c.audit_summary = "disruption callbacks: unsubscribed";
  return store_subscription(c, std::nullopt);
}

}  // namespace

void add_disruption_endpoints(endpoint_table& table) {
  add_scoped<op::listAgencyDisruptions>(table, list_own_disruptions);
  add_scoped<op::getDisruptionCallback>(table, get_disruption_callback);
  add_scoped<op::setDisruptionCallback>(table, set_disruption_callback);
  add_scoped<op::dropDisruptionCallback>(table, drop_disruption_callback);
}

}  // namespace chepiao::api::agencies
