#include <algorithm>

#include "catalog/timetable/local_dates.h"
#include "platform/base/currency_digits.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/payment_names.h"
#include "server/v1/metadata_routes.h"

namespace chepiao::api::v1 {
namespace {

void append_text(std::string& out, std::string_view name, std::string_view value) {
  out += out.back() == '{' ? "\"" : ",\"";
  out += name;
  out += "\":";
  append_quoted(out, value);
}

template <typename Integer>
void append_count(std::string& out, std::string_view name, Integer value) {
  out += ",\"";
  out += name;
  out += "\":";
  append_number(out, value);
}

void append_flag(std::string& out, std::string_view name, bool value) {
  out += ",\"";
  out += name;
  out += "\":";
  out += json_bool(value);
}

void append_waitlist(std::string& out, waitlist_limits const& limits) {
  out += ",\"waitlist\":{\"pay_seconds\":";
  append_number(out, limits.pay_within.count());
  append_count(out, "wishes_max", limits.wishes_per_request_max);
  append_count(out, "dates_max", limits.dates_per_request_max);
  append_count(out, "services_max", limits.services_per_request_max);
  append_count(out, "requests_max", limits.requests_per_account_max);
  append_count(out, "passengers_max", limits.passengers_max);
  out += ",\"cut_off_minutes\":[";
  for (auto const& one : limits.cut_offs) {
    out += &one == limits.cut_offs.data() ? "" : ",";
    append_number(out, std::chrono::duration_cast<std::chrono::minutes>(one).count());
  }
  out += "]}";
}

void append_methods(std::string& out, std::vector<payment_method> const& methods) {
  out += ",\"payment_methods\":[";
  for (auto const each : methods) {
    out += out.back() == '[' ? "\"" : ",\"";
    out += name_of(each);
    out += '"';
  }
  out += ']';
}

void append_demo_accounts(std::string& out, public_facts const& facts) {
  out += ",\"demo_accounts\":[";
  if (facts.demo) {
    for (auto const& account : facts.demo_accounts) {
      out += &account == facts.demo_accounts.data() ? "{" : ",{";
      append_text(out, "username", account.username);
      append_text(out, "password", account.password);
      out += '}';
    }
  }
  out += ']';
}

void append_provider(std::string& out, public_facts const& facts) {
  if (facts.provider_zh.empty()) {
    out += ",\"sign_in_provider\":null";
    return;
  }
  out += ",\"sign_in_provider\":{";
  append_text(out, "title_zh", facts.provider_zh);
  append_text(out, "title_en", facts.provider_en);
  out += '}';
}

}  // namespace

outcome get_settings::operator()(http::request const&) const {
  auto const now = time.now();
  auto const today = schedule.today(now);
  auto out = std::string{"{"};
  append_text(out, "operator_name", facts.operator_name);
  append_text(out, "timetable_name", schedule.name);
  append_text(out, "version", facts.version);
  append_text(out, "currency", schedule.money.text());
  append_count(out, "currency_exponent", minor_digits(schedule.money));
  append_text(out, "zone", schedule.operator_zone);
  append_text(out, "today", to_text(today));
  append_text(out, "first_date", to_text(first_search_date(schedule, now)));
  append_text(out, "last_date", to_text(today + (limits.presale_days - 1)));
  append_count(out, "presale_days", limits.presale_days);
  append_count(out, "hold_seconds", limits.hold_time.count());
  append_count(out, "passengers_max", limits.passengers_per_order_max);
  append_count(out, "legs_max", limits.legs_per_order_max);
  append_waitlist(out, limits.waitlist);
  append_methods(out, counter.methods(schedule.money));
  out += ",\"place_classes\":[";
  for (auto i = std::size_t{0}; i < schedule.place_classes.size(); ++i) {
    out += i == 0 ? "{" : ",{";
    out += names.place_class(place_class_id{static_cast<std::uint8_t>(i)});
    out += '}';
  }
  out += ']';
  append_flag(out, "has_trains", std::ranges::any_of(schedule.services, [](service const& each) {
                return !each.calls.empty();
              }));
  append_flag(out, "sample_data", facts.sample_data);
  append_flag(out, "fares_assumed", prices.assumed);
  append_flag(out, "demo", facts.demo);
  append_flag(out, "agency_only", facts.agency_only);
  append_flag(out, "documents_required",
              limits.identity_documents == sale_limits::identity_rule::required);
  append_flag(out, "guest_checkout",
              limits.guest_checkout == sale_limits::guest_rule::on && facts.has_mail);
  append_demo_accounts(out, facts);
  append_provider(out, facts);
  out += '}';
  return private_json(200, std::move(out));
}

}  // namespace chepiao::api::v1
