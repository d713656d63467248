#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "back_office/reports/periods.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "sales/event/event.h"

// Requests for reports and their results, whatever the output format.

namespace chepiao::reports {

// Stored in back_office.db, like period_length: add new values at the end.
enum class report_kind : std::uint8_t {
  sales,
  revenue,
  refunds,
  segment_load,
  origin_destination,
  channels,
  unmet_demand,
  tax,
  products,
  vouchers,
  tenders,
  staff,
};

// What a row of a report stands for.
enum class grouping : std::uint8_t {
  period,
  channel,
  method,
  place_class,
  cause,
  train,
  pair,
  departure,
  product,
  passenger_type,
  tender,
  employee,
  line,
  carrier,
};

struct report_definition {
  report_kind kind;
  std::string_view name;  // in addresses and in back_office.db
  std::string_view permission;
  std::string_view title_zh;
  std::string_view title_en;
  std::vector<grouping> groupings;  // the default first
};

std::span<report_definition const> report_definitions();
report_definition const& definition_of(report_kind);
std::optional<report_kind> report_named(std::string_view);

// Rows beyond this many can be neither paged to nor exported.
constexpr auto kReportRowsMax = std::size_t{10'000};
constexpr auto kReportDaysMax = 732;

struct report_request {
  report_kind kind{};
  day_range days;
  period_length period{};
  grouping by{};
  std::optional<currency> money = {};  // none: the catalog's, or else the one that was sold in
  std::string sort = {};               // a field, after "-" if descending; empty: the default
  std::size_t offset = 0;
  std::size_t limit = kReportRowsMax;

  // Filters; an empty one lets everything pass.
  std::vector<sales_channel> channels = {};
  std::vector<payment_method> methods = {};
  std::optional<place_class_id> place_class = {};
  std::vector<station_id> origins = {};
  std::vector<station_id> destinations = {};
  std::string train = {};                      // a train number
  std::optional<departure_id> departure = {};  // its segments become the rows
};

enum class field_type : std::uint8_t { text, label, count, money, permille };

struct report_field {
  std::string_view name;
  field_type type{};
  std::string_view title_zh;
  std::string_view title_en;
  bool is_summed = type == field_type::count || type == field_type::money;
};

// A station, class, channel or the like.
struct report_label {
  std::string code;
  std::string name_zh;
  std::string name_en;
  friend auto operator<=>(report_label const&, report_label const&) = default;
};

using report_cell = std::variant<std::monostate, std::int64_t, std::string, report_label>;
using report_row = std::vector<report_cell>;

struct report_table {
  std::vector<report_field> fields;
  std::vector<report_row> rows;
};

struct report {
  currency money;
  std::vector<currency> currencies;  // with sales in the range
  report_table totals;               // one row
  report_table series;               // by period; no rows if the filters do not allow it
  report_table page;
  bool has_more = false;
  std::string subject;  // the departure whose segments are shown
};

}  // namespace chepiao::reports
