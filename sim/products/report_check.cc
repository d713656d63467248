#include "sim/products/report_check.h"

#include <string>
#include <utility>

#include "sim/demand.h"
#include "sim/journal_fold.h"
#include "sim/products/model.h"
#include "sim/railway.h"
#include "test/back_office/reports/ledger_comparison.h"

namespace chepiao::sim::products {
namespace {

using reports::report_kind;

// A figure of a row is named by the row's labels and its column: "saver fare units".
figures figures_in(reports::report_table const& table) {
  auto out = figures{};
  for (auto const& row : table.rows) {
    auto labels = std::string{};
    for (auto i = std::size_t{0}; i < row.size(); ++i) {
      if (auto const* const label = std::get_if<reports::report_label>(&row[i])) {
        labels += label->code + ' ';
      } else {
        out[labels + std::string{table.fields[i].name}] += std::get<std::int64_t>(row[i]);
      }
    }
  }
  return out;
}

void add_ticket(figures& to, held_ticket const& t) {
  auto const& offer = *t.offer;
  auto const add_unit = [&](std::string const& product, cents price) {
    ++to[product + " units"];
    to[product + " revenue"] += price;
  };
  add_unit(offer.pass                   ? offer.pass->name.code + " pass_ride"
           : offer.product.code.empty() ? "standard fare"
                                        : offer.product.code + " fare",
           fare_paid(t));
  for (auto const& unit : offer.extras) {
    add_unit(unit.name.code + " extra", count(unit.price));
  }
  auto const type = t.type == passenger_type::child ? "child"
                    : offer.passenger.code.empty()  ? "adult"
                                                    : offer.passenger.code;
  ++to[type + " tickets"];
  to[type + " revenue"] += count(t.price);
  ++to["tickets"];
}

void add_card(figures& to, sold_order const& o, card_terms const& card) {
  auto const is_sold = o.status == order_status::ticketed;
  auto const earned = is_sold ? o.price : o.card_used;
  if (card.kind == product_kind::gift_card) {
    to[card.name.code + " gift_card units"] += is_sold ? 1 : 0;
    to[card.name.code + " gift_card gift_cards"] += earned;
    return;
  }
  to[card.name.code + " pass units"] += is_sold ? 1 : 0;
  to[card.name.code + " pass revenue"] += earned;
  to[(card.holder_category.code.empty() ? "adult" : card.holder_category.code) + " revenue"] +=
      earned;
}

// The reports add up movements. Where it can, the model counts what is left instead.
figures expected_figures(model const& sales) {
  auto out = sales.totals();
  for (auto const& [id, o] : sales.orders()) {
    if (o.card) {
      add_card(out, o, *o.card);
    }
    for (auto const& t : o.tickets) {
      if (t.is_live && o.status == order_status::ticketed) {
        add_ticket(out, t.held);
      }
    }
  }
  auto books = sales.balances();
  out["revenue"] = books[ledger_account::revenue];
  out["fees"] = books[ledger_account::fees];
  out["outstanding"] = books[ledger_account::vouchers];
  return out;
}

void compare_until(service_day day, model const& sales, test::reported_history& sums) {
  auto const days = reports::day_range{catalog::first_day(), day};
  auto expected = expected_figures(sales);
  auto missing = expected;
  auto const compare = [&](reports::report_table const& table) {
    for (auto const& [name, value] : figures_in(table)) {
      demand(value == expected[name], "up to {}, the reports have {} as '{}' instead of {}",
             chepiao::to_text(day), value, name, expected[name]);
      missing.erase(name);
    }
  };
  for (auto const kind : {report_kind::sales, report_kind::refunds, report_kind::vouchers}) {
    compare(sums.build(kind, days).totals);
  }
  for (auto const by : definition_of(report_kind::products).groupings) {
    compare(sums.build({.kind = report_kind::products, .days = days, .by = by}).page);
  }
  for (auto const& [name, value] : missing) {
    demand(value == 0, "up to {}, the reports lack {} as '{}'", chepiao::to_text(day), value, name);
  }
}

}  // namespace

void check_reports(journal::log& log, std::vector<price_list> const& lists) {
  auto history = std::vector<record>{};
  for_each_record(log, [&](record const& r) { history.push_back(r); });
  auto sums = test::reported_history{*snapshot_of(lists.back(), {}, lists.size() - 1)};
  // The second half works on orders that are read back from the store's file.
  sums.follow(std::span{history}.first(history.size() / 2));
  sums.restart();
  sums.follow(history);

  auto sales = model{lists};
  for (auto i = std::size_t{0}; i < history.size(); ++i) {
    sales.fold(history[i]);
    if (i + 1 == history.size() || day_of(history[i + 1].at) != day_of(history[i].at)) {
      compare_until(day_of(history[i].at), sales, sums);
    }
  }
  auto const ledger =
      test::ledger_comparison{sums, history, {catalog::first_day(), day_of(history.back().at)}};
  demand(ledger.differences().empty(), "the reports differ from the ledger. {}",
         ledger.differences());
}

}  // namespace chepiao::sim::products
