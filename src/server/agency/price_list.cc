#include "server/agency/price_list.h"

#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/monthly_volume.h"
#include "server/agency/task_text.h"

namespace chepiao::api::cloud {
namespace {

// The rule's number, scope and user are left out: they say what others pay.
boost::json::object price_list_row(asking const& a,
                                   offices::records const& records,
                                   offices::price_book::question const& asked) {
  auto row = boost::json::object{{"type", offices::name_of(asked.type)},
                                 {"fee", nullptr},
                                 {"charged", nullptr},
                                 {"tiers", boost::json::array{}},
                                 {"until", nullptr}};
  auto const price = records.price_of(asked);
  auto const* const rule = price ? records.prices->find(price->rule) : nullptr;
  if (!price || rule == nullptr) {
    return row;
  }
  row["fee"] = offices::to_text(price->fee);
  row["charged"] = offices::name_of(price->charged);
  row["until"] = time_text(a.all, rule->until);
  for (auto const& tier : rule->tiers) {
    row["tiers"].as_array().push_back(
        boost::json::object{{"from", tier.from}, {"fee", offices::to_text(tier.fee)}});
  }
  return row;
}

boost::json::array price_list_rows(asking const& a,
                                   offices::records const& records,
                                   offices::price_book::question asked) {
  auto rows = boost::json::array{};
  for (auto type = 0; type < agency::kTaskTypes; ++type) {
    asked.type = static_cast<agency::task_type>(type);
    rows.push_back(price_list_row(a, records, asked));
  }
  return rows;
}

}  // namespace

result<told> get_price_list(asking const& a) {
  auto const user = is_for_staff(a) ? TRY(member_named(a, a.capture())) : a.who;
  auto const records = a.all.back.now();
  auto const* const member = records->members->find(user);
  if (member == nullptr) return refuse(refusal_code::not_found);
  // Anybody may apply to any part, and must not learn its prices by that.
  if (!is_for_staff(a) && member->status != offices::member_status::active) {
    return refuse(refusal_code::not_found);
  }
  auto const now = a.all.with.time.now();
  auto asked = offices::price_book::question{
      .user = user, .at = now, .volume = agency::monthly_volume(a.all, user, now)};
  auto const own_offices = records->offices_of(user, now);
  if (own_offices.size() == 1) {  // a task that names no office goes there
    asked.office = own_offices.front();
  }
  auto general = price_list_rows(a, *records, asked);
  auto by_office = boost::json::array{};
  for (auto const office : own_offices) {
    asked.office = office;
    by_office.push_back(boost::json::object{{"office", office.text()},
                                            {"prices", price_list_rows(a, *records, asked)}});
  }
  return told{.body = boost::json::object{{"volume", asked.volume},
                                          {"prices", std::move(general)},
                                          {"offices", std::move(by_office)}}};
}

}  // namespace chepiao::api::cloud
