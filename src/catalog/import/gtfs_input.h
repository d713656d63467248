#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/feed/feed_source.h"
#include "catalog/feed/import_report.h"
#include "catalog/feed/table_reader.h"
#include "catalog/import/gtfs_feed.h"

namespace chepiao {

// One table of a GTFS feed, with the report that its rows go to.
class gtfs_table {
 public:
  using column = std::optional<std::size_t>;

  // The reader and the report must outlive the table.
  gtfs_table(table_reader& rows, import_report& report) : rows_{rows}, report_{report} {}

  // Moves to the next well-formed row. A malformed row on the way is rejected, and is the current
  // row while `on_malformed` runs.
  bool next(std::function<void()> const& on_malformed = {});

  // Throws unusable_feed "missing_column".
  std::size_t required(std::string_view name) const;
  column optional(std::string_view name) const { return rows_.column(name); }

  // A field of the current row, trimmed; valid until `next`.
  std::string_view operator[](std::size_t at) const { return rows_[at]; }
  std::string_view operator[](column at) const { return rows_[at]; }

  // A whole number or enum from `min` to `max`, and `if_empty` for an empty field. Otherwise the
  // row is rejected for `reason` and the result is nothing.
  std::optional<std::int64_t> whole(column,
                                    std::int64_t min,
                                    std::int64_t max,
                                    std::optional<std::int64_t> if_empty,
                                    std::string_view reason);

  // Whether the field can be an id. Otherwise the row is rejected.
  bool has_id(std::size_t at);

  // Adds the current row under its id. A second row with that id is ignored if it is an exact copy,
  // and rejected for `reason` if not. `rows` must get all its rows from this table.
  template <typename Row>
  bool add_row(gtfs_rows<Row>& rows, column id, Row row, std::string_view reason) {
    if (rows.add((*this)[id], std::move(row))) {
      added_.push_back({fingerprint(), line()});
      return true;
    }
    report_duplicate(added_.at(*rows.find((*this)[id])), id, reason);
    return false;
  }

  table_reader const& reader() const { return rows_; }
  std::uint32_t line() const { return static_cast<std::uint32_t>(rows_.line()); }
  std::string location() const;  // "stops.txt:12"
  // The detail of a finding about a field: `stop_id "X" ` + cause.
  std::string problem(column, std::string_view cause) const;

  // The current row is left out, kept after a repair, or left out without harm.
  void reject(std::string_view reason, std::string detail);
  void repair(std::string_view reason, std::string detail);
  void ignore(std::string_view reason, std::string detail);
  // Likewise for a row that was read before.
  void reject_line(std::uint32_t line, std::string_view reason, std::string detail);
  void repair_line(std::uint32_t line, std::string_view reason, std::string detail);
  void ignore_line(std::uint32_t line, std::string_view reason, std::string detail);

 private:
  struct added_row {
    std::size_t fingerprint = 0;
    std::uint32_t line = 0;
  };
  std::size_t fingerprint() const;
  void report_duplicate(added_row const& first, column id, std::string_view reason);

  table_reader& rows_;
  import_report& report_;
  std::vector<added_row> added_;
};

// The tables of one feed, read one after the other, with progress by bytes. A table is named as in
// the specification ("stops.txt"), whatever the case and format of its file.
class gtfs_input {
 public:
  using table_use = std::function<void(gtfs_table&)>;

  // Longer ids are nobody's; they would only fill the memory.
  static constexpr std::size_t kIdMax = 200;

  // The report must outlive this. An empty `encoding` is detected.
  gtfs_input(std::unique_ptr<feed_source>,
             import_report&,
             import_progress = {},
             std::string encoding = {});
  ~gtfs_input();

  bool has(std::string_view table) const;
  // The name of the table's file, for findings; `table` when there is none.
  std::string file_of(std::string_view table) const;
  import_report& report() const { return report_; }

  // Passes a table to `use`, unless it is optional and absent or empty. Throws unusable_feed:
  // missing_file and what table_reader throws.
  void read(std::string_view table, std::uint64_t rows_max, table_use const& use);
  // The same for a table that the timetable can do without: one that cannot be read gets a note.
  void read_dispensable(std::string_view table, std::uint64_t rows_max, table_use const& use);
  // The same without findings or progress, for a look at a table that is read again later.
  void peek(std::string_view table, std::uint64_t rows_max, table_use const& use);

  // The error for a table that the feed lacks, with a file that may be meant.
  unusable_feed missing_file(std::string_view table) const;

  // Counts the rows of the tables that were not read, and notes the unknown ones.
  void count_the_rest();

 private:
  class watched_source;
  std::unique_ptr<byte_source> open(std::string const& file);
  void parse(byte_source&,
             std::string_view table,
             std::uint64_t rows_max,
             import_report&,
             table_use const&) const;
  void note_unreadable(std::string const& file, unusable_feed const&);
  void tell(std::string const& file, std::size_t bytes);

  std::unique_ptr<feed_source> feed_;
  import_report& report_;
  import_progress progress_;
  std::string encoding_;
  std::vector<std::string> files_;
  std::vector<import_report::finding> shadowed_;  // stops.csv beside stops.txt
  std::set<std::string, std::less<>> opened_;
  std::uint64_t bytes_total_ = 0;
  std::uint64_t bytes_done_ = 0;
  int percent_told_ = -1;
};

}  // namespace chepiao
