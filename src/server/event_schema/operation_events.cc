#include <string>
#include <utility>

#include "identity/accounts/customer.h"
#include "platform/text/hex.h"
#include "server/common/ledger_names.h"
#include "server/event_schema/event_fields.h"
#include "server/event_schema/event_writer.h"
#include "server/event_schema/product_fields.h"

namespace chepiao::event_stream {

void event_writer::operator()(balance_changed const& e) const {
  out.add_operation("account", customer_id_text(e.account), "balance_adjusted",
                    {{"account_id", customer_id_text(e.account)},
                     {"currency", e.money.text()},
                     {"amount", count(e.amount)}});
}

void event_writer::operator()(voucher_adjusted const& e) const {
  auto const voucher = voucher_reference(e.voucher);
  auto data = boost::json::object{
      {"voucher", voucher}, {"currency", e.money.text()}, {"amount", count(e.amount)}};
  if (e.is_opening) data["imported"] = true;
  out.add_operation("voucher", voucher, "adjusted", std::move(data));
}

void event_writer::operator()(day_closed const& e) const {
  auto balances = array_of(e.balances, [](day_closed::line const& line) {
    return boost::json::object{{"account", api::kLedgerAccountNames.at(line.account)},
                               {"currency", line.money.text()},
                               {"balance", count(line.balance)}};
  });
  out.add_operation("ledger", "ledger", "day_closed",
                    {{"day", to_text(e.day)}, {"balances", std::move(balances)}});
}

void event_writer::operator()(catalog_activated const& e) const {
  out.add_operation("catalog", "catalog", "activated",
                    {{"version", std::to_underlying(e.version)}, {"digest", to_hex(e.digest)}});
}

void event_writer::operator()(hall_opened const& e) const {
  out.add_operation("waiting_room", "waiting_room", "opened",
                    {{"sale_id", std::to_string(e.sale)},
                     {"first_day", to_text(e.first_day)},
                     {"last_day", to_text(e.last_day)},
                     {"ends_at", to_rfc3339_utc(e.ends_at)}});
}

void event_writer::operator()(hall_closed const& e) const {
  out.add_operation("waiting_room", "waiting_room", "closed",
                    {{"sale_id", std::to_string(e.sale)}});
}

void event_writer::operator()(promo_code_defined const& e) const {
  auto const& terms = e.terms;
  auto const time = [](std::optional<instant> at) {
    return at ? boost::json::value(to_rfc3339_utc(*at)) : boost::json::value();
  };
  auto const date = [](std::optional<service_day> day) {
    return day ? boost::json::value(to_text(*day)) : boost::json::value();
  };
  auto const number = [](std::int64_t n) {
    return n > 0 ? boost::json::value(n) : boost::json::value();
  };
  out.add_operation("promo_code", e.code, "defined",
                    {{"code", e.code},
                     {"enabled", e.enabled},
                     {"percent_off", number(terms.percent_off)},
                     {"amount_off", number(count(terms.amount_off))},
                     {"currency", terms.money.text()},
                     {"valid_from", time(terms.valid_from)},
                     {"valid_until", time(terms.valid_until)},
                     {"first_travel_day", date(terms.first_travel_day)},
                     {"last_travel_day", date(terms.last_travel_day)},
                     {"minimum_total", number(count(terms.minimum_total))},
                     {"max_uses", number(terms.max_uses)},
                     {"max_uses_per_account", number(terms.max_uses_per_account)}});
}

}  // namespace chepiao::event_stream
