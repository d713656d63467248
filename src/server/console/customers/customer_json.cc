#include "server/console/customers/customer_json.h"

namespace chepiao::api::admin {
namespace {

namespace json = boost::json;

json::value text_or_null(std::string const& text) {
  return text.empty() ? json::value(nullptr) : json::value(text);
}

}  // namespace

std::string_view status_name_of(customer const& c) {
  return c.disabled_at ? "disabled" : "active";
}

json::object customer_json(timetable const& schedule, customer const& c) {
  auto const time = [&](instant at) { return to_rfc3339(at, schedule.operator_offset(at)); };
  return {{"account_id", customer_id_text(c.id)},
          {"kind", name_of(c.kind)},
          {"status", status_name_of(c)},
          {"username", c.username},
          {"name", text_or_null(c.name)},
          {"email", text_or_null(c.email)},
          {"email_confirmed", c.is_email_confirmed && c.kind != account_kind::guest},
          {"phone", text_or_null(c.phone)},
          {"language", c.language == outbound::language::en ? "en" : "zh"},
          {"staff", c.is_staff},
          {"created_at", time(c.created_at)},
          {"disabled_at", text_or_null(c.disabled_at ? time(*c.disabled_at) : "")}};
}

std::string listed_customer_ids(http::response const& response) {
  auto const body = json::parse(response.content());
  auto ids = json::array{};
  for (auto const& each : body.at("customers").as_array()) {
    ids.push_back(each.at("account_id"));
  }
  return json::serialize(json::object{{"shown", std::move(ids)}});
}

}  // namespace chepiao::api::admin
