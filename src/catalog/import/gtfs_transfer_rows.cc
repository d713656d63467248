#include "catalog/import/gtfs_transfer_rows.h"

#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "catalog/import/gtfs_input.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kTransferRowsMax = 5'000'000;

struct transfer_side_columns {
  transfer_side_columns(gtfs_table const& table, std::string const& prefix)
      : stop{table.optional(prefix + "_stop_id")},
        route{table.optional(prefix + "_route_id")},
        trip{table.optional(prefix + "_trip_id")} {}

  gtfs_table::column stop;
  gtfs_table::column route;
  gtfs_table::column trip;
};

class transfer_row_reader {
 public:
  transfer_row_reader(gtfs_table& table, gtfs_feed const& feed)
      : table_{table},
        feed_{feed},
        from_{table, "from"},
        to_{table, "to"},
        type_{table.optional("transfer_type")},
        time_{table.optional("min_transfer_time")} {}

  // Nothing when the current row was rejected.
  std::optional<gtfs_transfer_row> read() {
    auto const type = table_.whole(type_, 0, std::to_underlying(gtfs_transfer_type::not_in_seat), 0,
                                   "bad_transfer_type");
    auto row = gtfs_transfer_row{};
    if (!type || !read_side(from_, row.from) || !read_side(to_, row.to)) {
      return std::nullopt;
    }
    row.type = static_cast<gtfs_transfer_type>(*type);
    row.line = table_.line();
    if (!is_complete(row) || !read_time(row)) {
      return std::nullopt;
    }
    drop_route_of_trip(from_, row.from);
    drop_route_of_trip(to_, row.to);
    return row;
  }

 private:
  template <typename Row>
  bool read_id(gtfs_table::column at,
               gtfs_rows<Row> const& rows,
               std::string_view kind,
               std::optional<std::uint32_t>& out) {
    if (table_[at].empty()) {
      return true;
    }
    out = rows.find(table_[at]);
    if (!out) {
      table_.reject(fmt::format("orphan_{}", kind),
                    table_.problem(at, fmt::format("is not in {}s.txt", kind)));
    }
    return out.has_value();
  }

  bool read_side(transfer_side_columns const& at, gtfs_transfer_row::side& out) {
    return read_id(at.stop, feed_.stops, "stop", out.stop) &&
           read_id(at.route, feed_.routes, "route", out.route) &&
           read_id(at.trip, feed_.trips, "trip", out.trip);
  }

  bool is_complete(gtfs_transfer_row const& row) {
    if (row.links_trips() ? row.from.trip && row.to.trip : row.from.stop && row.to.stop) {
      return true;
    }
    table_.reject("transfer_incomplete",
                  fmt::format("transfer_type {0} needs from_{1}_id and to_{1}_id",
                              std::to_underlying(row.type), row.links_trips() ? "trip" : "stop"));
    return false;
  }

  bool read_time(gtfs_transfer_row& row) {
    // A ban or a link holds whatever its unused time says.
    if (row.type >= gtfs_transfer_type::forbidden) {
      return true;
    }
    if (table_[time_].empty()) {
      if (row.type == gtfs_transfer_type::minimum_time) {
        table_.repair("transfer_time_missing", "transfer_type 2 has no min_transfer_time");
      }
      return true;
    }
    auto const time_s =
        table_.whole(time_, 0, transfer_rule::kMinimumMaxS, std::nullopt, "bad_transfer_time");
    if (time_s) {
      row.minimum_s = static_cast<std::int32_t>(*time_s);
    }
    return time_s.has_value();
  }

  void drop_route_of_trip(transfer_side_columns const& at, gtfs_transfer_row::side& side) {
    if (!side.trip || !side.route) {
      return;
    }
    auto const& trip = feed_.trips[*side.trip];
    if (trip.route != *side.route) {
      table_.repair("transfer_route_mismatch",
                    table_.problem(at.route, fmt::format("is not the route of trip {}", trip.id)));
    }
    side.route.reset();
  }

  gtfs_table& table_;
  gtfs_feed const& feed_;
  transfer_side_columns from_;
  transfer_side_columns to_;
  gtfs_table::column type_;
  gtfs_table::column time_;
};

}  // namespace

void read_gtfs_transfer_rows(gtfs_input& input,
                             gtfs_feed const& feed,
                             std::function<void(gtfs_transfer_row const&)> const& use) {
  input.read("transfers.txt", kTransferRowsMax, [&](gtfs_table& table) {
    auto reader = transfer_row_reader{table, feed};
    while (table.next()) {
      if (auto const row = reader.read()) {
        use(*row);
      }
    }
  });
}

}  // namespace chepiao
