#pragma once

#include <algorithm>
#include <memory>
#include <mutex>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>

#include "back_office/counter/cash_fold.h"
#include "back_office/departure_board/departure_fold.h"
#include "back_office/reports/group_names.h"
#include "back_office/reports/report_builder.h"
#include "back_office/reports/sales_fold.h"
#include "platform/journal/memory_log.h"
#include "retail/documents/invoice_terms.h"
#include "test/sales/engine/desk.h"
#include "test/support/temporary_folder.h"
#include "test/support/world_catalog.h"

namespace chepiao::test {

// Two trains from A to D with few seats, the 12306 fees, and no limits on accounts.
inline small_world report_world() {
  auto world = small_world{};
  for (auto const hour : {9, 17}) {
    world.add({.number = "G" + std::to_string(hour),
               .stops = {"A", "B", "C", "D"},
               .classes = {{"second", 5}, {"first", 3}},
               .departs_s = hour * 3600});
  }
  world.rates = {{"second", 1'003'700}, {"first", 1'611'900}};
  world.after_sale = rulebook::built_in();
  world.limits.unpaid_orders_per_account_max = 1000;
  world.limits.open_orders_per_account_max = 10'000;
  world.limits.cancellations_per_day_max = 0;
  world.limits.waitlist.requests_per_account_max = 1000;
  world.finish();
  return world;
}

// A journal in memory, the reporting store that follows it, and its reports.
class reported_history {
 public:
  explicit reported_history(catalog_snapshot version)
      : catalog{std::make_shared<catalog_snapshot const>(std::move(version))} {
    log_.begin_epoch({}, "test");
    restart();
  }

  // Folds the records that it has not seen.
  void follow(std::span<record const> history) {
    if (history.size() > seen_) {
      auto const lock = std::lock_guard{mutex_};
      log_.append({}, static_cast<std::uint32_t>(history.size() - seen_),
                  encode(history.subspan(seen_)));
      seen_ = history.size();
    }
    if (!store->catch_up(milliseconds{60'000})) {
      throw std::runtime_error{"the fold failed"};
    }
  }

  void restart() {
    builder.reset();
    store.reset();
    store = std::make_unique<reporting_store>(
        reporting_options{.file = folder.path() / "reporting.db",
                          .commit_interval = milliseconds{200}},
        std::vector{departure_fold_definition(true), cash_fold_definition(),
                    reports::sales_fold(catalog, basis(), true)},
        [this](std::uint64_t seq) { return log_.find(seq); });
    store->start({.end =
                      [this] {
                        auto const lock = std::lock_guard{mutex_};
                        return log_.end().seq;
                      },
                  .read =
                      [this](std::uint64_t after, std::size_t bytes) {
                        auto const lock = std::lock_guard{mutex_};
                        return log_.some_after(after, bytes);
                      }});
    builder = std::make_unique<reports::report_builder>(*store, *store);
  }

  reports::report build(reports::report_request const& request) {
    return builder->build(request, *catalog.current()).value();
  }
  reports::report tax_with_tests(reports::day_range days) {
    auto request = reports::report_request{.kind = reports::report_kind::tax, .days = days};
    for (auto i = std::size_t{0}; i < reports::kMethodNames.size(); ++i) {
      request.methods.push_back(static_cast<payment_method>(i));
    }
    return build(request);
  }
  reports::report build(reports::report_kind kind, reports::day_range days) {
    return build({.kind = kind, .days = days, .by = definition_of(kind).groupings.front()});
  }

 private:
  // The history counts as that of a release that recorded no tax.
  accounting::books_basis basis() const {
    auto const far_ahead = instant{std::chrono::years{200}};
    auto const terms = catalog.current()->content.invoice_terms;
    if (terms.empty()) return {};
    return {.earlier = {far_ahead, invoice_terms::parse(terms, "invoices.toml").taxes}};
  }

  std::mutex mutex_;
  journal::memory_log log_{std::make_shared<journal::memory_disk>()};
  std::size_t seen_ = 0;

 public:
  live_catalog catalog;
  temporary_folder folder;
  std::unique_ptr<reporting_store> store;
  std::unique_ptr<reports::report_builder> builder;
};

inline std::int64_t column_sum(reports::report_table const& table, std::string_view name) {
  auto const field = std::ranges::find(table.fields, name, &reports::report_field::name);
  auto sum = std::int64_t{0};
  for (auto const& row : table.rows) {
    sum += std::get<std::int64_t>(row.at(static_cast<std::size_t>(field - table.fields.begin())));
  }
  return sum;
}

// One line for each row, with labels by their codes: "A C 2 0 40148".
inline std::string table_text(reports::report_table const& table) {
  auto out = std::string{};
  for (auto const& row : table.rows) {
    for (auto const& cell : row) {
      auto const* const label = std::get_if<reports::report_label>(&cell);
      auto const* const text = std::get_if<std::string>(&cell);
      auto const* const number = std::get_if<std::int64_t>(&cell);
      out += label != nullptr    ? label->code
             : text != nullptr   ? *text
             : number != nullptr ? std::to_string(*number)
                                 : "null";
      out += &cell == &row.back() ? '\n' : ' ';
    }
  }
  return out;
}

}  // namespace chepiao::test
