#include "server/console/counter/tenders.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "back_office/counter/refusals.h"
#include "back_office/counter/tenders.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/product_sums.h"
#include "contract/counter.h"
#include "platform/text/typed_text.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

result<contract::CounterTerms> list_tenders(request_context const& c) {
  auto const& limits = c.catalog.limits;
  c.sums.catch_up();  // the counter opens even if they lag
  return contract::CounterTerms{
      .tenders = contract::list_of(accepted_tenders(c.records), tender_json),
      .names_required = limits.counter_names == sale_limits::name_rule::required,
      .void_minutes = limits.void_window / std::chrono::minutes{1},
      .passes_sold = c.sums.read([](sql::connection& db) { return reports::has_sold_passes(db); })};
}

result<contract::CounterTerms> set_tenders(request_context const& c,
                                           contract::NewTenders const& body) {
  auto others = std::vector<counter_tender>{};
  for (auto const& each : body.tenders) {
    auto const name = visible_text(each.name.value_or(""));
    if (std::ranges::any_of(name, [](unsigned char byte) { return byte < ' '; })) {
      return refuse(refusal_code::invalid_field, fmt::format("tenders[{}].name", others.size()));
    }
    others.push_back({.code = each.code, .name = name});
  }
  TRY(accept_tenders(c.records, others));
  return list_tenders(c);
}

}  // namespace

std::vector<counter_tender> tenders_for_repeat(request_context const& c, bool is_repeat) {
  if (!is_repeat || !c.sums.catch_up()) return {};
  return c.sums.read([](sql::connection& db) { return tenders_taken(db); });
}

result<std::vector<tender_share>> tender_shares(
    request_context const& c,
    std::optional<std::vector<contract::TenderShare>> const& given,
    std::span<counter_tender const> former) {
  auto out = std::vector<tender_share>{};
  if (!given) return out;
  auto known = accepted_tenders(c.records);
  known.insert(known.end(), former.begin(), former.end());
  for (auto const& each : *given) {
    auto const field = fmt::format("tenders[{}].code", out.size());
    auto const found = std::ranges::find(known, std::string_view{each.code}, public_code);
    if (found == known.end()) return refuse(refusal_code::unknown_tender, field);
    if (std::ranges::count(out, *found, &tender_share::tender) > 0) {
      return refuse(refusal_code::invalid_field, field);
    }
    out.push_back({.tender = *found, .amount = each.amount.as<minor_units>()});
  }
  return out;
}

void add_tender_endpoints(endpoint_table& table) {
  table.add<op::listTenders>(list_tenders);
  table.add<op::setTenders>(set_tenders);
}

}  // namespace chepiao::api::console
