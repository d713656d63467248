#include "back_office/reports/product_sums.h"

#include "catalog/fare/fare_names.h"
#include "platform/db/values.h"

namespace chepiao::reports {

bool has_sold_passes(sql::connection& reporting) {
  auto row = reporting.prepare("SELECT 1 FROM product_days WHERE kind = ? AND units > 0 LIMIT 1");
  return fill(row, sold_kind::pass).step();
}

product_sums::product_sums(sql::connection& db)
    : days_{db, "product_days", {"units", "amount"}},
      put_name_{db.prepare("REPLACE INTO report_names VALUES (?, ?, ?, ?)")} {}

std::string product_sums::product_code(coded_name const& name) {
  if (!name.code.empty()) {
    pending_names_[{false, name.code}] = name;
  }
  return name.code;
}

std::string product_sums::passenger_code(passenger_type type, coded_name const& name) {
  if (name.code.empty()) {
    return std::string{passenger_name(type)};
  }
  pending_names_[{true, name.code}] = name;
  return name.code;
}

sold_products product_sums::split(held_ticket const& ticket) {
  auto const& offer = *ticket.offer;
  auto out = sold_products{.passenger = passenger_code(ticket.type, offer.passenger)};
  out.lines.push_back({offer.pass ? sold_kind::pass_ride : sold_kind::fare,
                       product_code(offer.pass ? offer.pass->name : offer.product),
                       count(ticket.price - offer.extras_price())});
  for (auto const& unit : offer.extras) {
    out.lines.push_back({sold_kind::extra, product_code(unit.name), count(unit.price)});
  }
  return out;
}

sold_products product_sums::split(card_terms const& card) {
  auto const is_pass = card.kind == product_kind::pass;
  return {.passenger = is_pass ? passenger_code(card.holder_type, card.holder_category) : "",
          .lines = {{is_pass ? sold_kind::pass : sold_kind::gift_card, product_code(card.name),
                     count(card.price)}}};
}

void product_sums::add(service_day day, sales_key const& key, sold_products const& sold, int sign) {
  for (auto const& line : sold.lines) {
    days_.add({key.money, day.days, key.channel, key.method, line.kind, line.code, sold.passenger},
              {sign, sign * line.amount});
  }
}

void product_sums::deduct(service_day day, sales_key const& key, sold_products const& sold) {
  for (auto const& line : sold.lines) {
    days_.add({key.money, day.days, key.channel, key.method, line.kind, line.code, sold.passenger},
              {0, -line.amount});
  }
}

void product_sums::flush() {
  days_.flush();
  for (auto const& [key, name] : pending_names_) {
    fill(put_name_, key.first, name.code, name.name_zh, name.name_en).run();
  }
  pending_names_.clear();
}

}  // namespace chepiao::reports
