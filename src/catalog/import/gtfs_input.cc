#include "catalog/import/gtfs_input.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "catalog/feed/table_files.h"
#include "catalog/import/gtfs_schema.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

// Building the timetable takes what is left.
constexpr std::uint64_t kPercentOfReading = 90;

bool stands_for(std::string const& file, std::string_view table) {
  return find_table(std::span{&file, 1}, table).has_value();
}

bool is_gtfs_file(std::string const& file) {
  return std::ranges::any_of(gtfs_file_names(),
                             [&](std::string_view table) { return stands_for(file, table); });
}

}  // namespace

bool gtfs_table::next(std::function<void()> const& on_malformed) {
  while (true) {
    auto const row = rows_.next();
    if (row != table_row::malformed) {
      return row == table_row::good;
    }
    reject("malformed_row", rows_.problem());
    if (on_malformed) {
      on_malformed();
    }
  }
}

std::size_t gtfs_table::required(std::string_view name) const {
  auto const found = rows_.column(name);
  if (!found) {
    throw unusable_feed{"missing_column", fmt::format("{} has no column {}", rows_.name(), name)};
  }
  return *found;
}

std::optional<std::int64_t> gtfs_table::whole(column at,
                                              std::int64_t min,
                                              std::int64_t max,
                                              std::optional<std::int64_t> if_empty,
                                              std::string_view reason) {
  if (rows_[at].empty() && if_empty) {
    return if_empty;
  }
  auto const number = parse_whole(rows_[at]);
  if (number && min <= *number && *number <= max) {
    return *number;
  }
  reject(reason, problem(at, fmt::format("is not a whole number from {} to {}", min, max)));
  return std::nullopt;
}

bool gtfs_table::has_id(std::size_t at) {
  auto const usable = !rows_[at].empty() && rows_[at].size() <= gtfs_input::kIdMax;
  if (!usable) {
    reject("bad_id", fmt::format("{} is empty or longer than {} bytes", rows_.header()[at],
                                 gtfs_input::kIdMax));
  }
  return usable;
}

std::string gtfs_table::location() const {
  return fmt::format("{}:{}", rows_.name(), line());
}

std::string gtfs_table::problem(column at, std::string_view cause) const {
  return value_problem(at ? std::string_view{rows_.header()[*at]} : "the value", rows_[at], cause);
}

void gtfs_table::reject(std::string_view reason, std::string detail) {
  reject_line(line(), reason, std::move(detail));
}

void gtfs_table::repair(std::string_view reason, std::string detail) {
  repair_line(line(), reason, std::move(detail));
}

void gtfs_table::ignore(std::string_view reason, std::string detail) {
  ignore_line(line(), reason, std::move(detail));
}

void gtfs_table::reject_line(std::uint32_t line, std::string_view reason, std::string detail) {
  report_.reject({rows_.name(), line, std::string{reason}, std::move(detail)});
}

void gtfs_table::repair_line(std::uint32_t line, std::string_view reason, std::string detail) {
  report_.repair({rows_.name(), line, std::string{reason}, std::move(detail)});
}

void gtfs_table::ignore_line(std::uint32_t line, std::string_view reason, std::string detail) {
  report_.ignore({rows_.name(), line, std::string{reason}, std::move(detail)});
}

std::size_t gtfs_table::fingerprint() const {
  auto hash = std::size_t{0};
  for (auto i = std::size_t{0}; i < rows_.field_count(); ++i) {
    hash = hash * 1'000'003 + std::hash<std::string_view>{}(rows_[i]);
  }
  return hash;
}

void gtfs_table::report_duplicate(added_row const& first, column id, std::string_view reason) {
  if (first.fingerprint == fingerprint()) {
    ignore("duplicate_row", fmt::format("a copy of line {}", first.line));
  } else {
    reject(reason, problem(id, fmt::format("is also on line {}, which is used", first.line)));
  }
}

class gtfs_input::watched_source final : public byte_source {
 public:
  watched_source(std::unique_ptr<byte_source> source, std::string name, gtfs_input& input)
      : source_{std::move(source)}, name_{std::move(name)}, input_{input} {}

  std::size_t read(std::span<char> buffer) override {
    auto const got = source_->read(buffer);
    input_.tell(name_, got);
    return got;
  }

 private:
  std::unique_ptr<byte_source> source_;
  std::string name_;
  gtfs_input& input_;
};

gtfs_input::gtfs_input(std::unique_ptr<feed_source> feed,
                       import_report& report,
                       import_progress progress,
                       std::string encoding)
    : feed_{std::move(feed)},
      report_{report},
      progress_{std::move(progress)},
      encoding_{std::move(encoding)} {
  for (auto const& file : feed_->files()) {
    // The specification names its files, so a working copy beside one is no ambiguity.
    auto const tables = gtfs_file_names();
    auto const exact = std::ranges::find_if(tables, [&](std::string_view table) {
      return file.name != table && feed_->has(table) && stands_for(file.name, table);
    });
    if (exact != tables.end()) {
      shadowed_.push_back({file.name, 0, "file_not_used", fmt::format("{} is read", *exact)});
    } else {
      files_.push_back(file.name);
      bytes_total_ += file.bytes;
    }
  }
}

gtfs_input::~gtfs_input() = default;

bool gtfs_input::has(std::string_view table) const {
  return find_table(files_, table).has_value();
}

std::string gtfs_input::file_of(std::string_view table) const {
  return find_table(files_, table).value_or(std::string{table});
}

void gtfs_input::read(std::string_view table, std::uint64_t rows_max, table_use const& use) {
  if (auto const file = find_table(files_, table)) {
    // count_the_rest may have counted a table of fares before.
    report_.rows_read[*file] = 0;
    parse(*open(*file), table, rows_max, report_, use);
  } else if (is_required_gtfs_file(table)) {
    throw missing_file(table);
  }
}

void gtfs_input::read_dispensable(std::string_view table,
                                  std::uint64_t rows_max,
                                  table_use const& use) {
  auto const file = file_of(table);
  try {
    read(table, rows_max, use);
  } catch (unusable_feed const& refusal) {
    note_unreadable(file, refusal);
  }
}

void gtfs_input::peek(std::string_view table, std::uint64_t rows_max, table_use const& use) {
  if (auto const file = find_table(files_, table)) {
    auto scratch = import_report{};
    parse(*feed_->open(*file), table, rows_max, scratch, use);
  }
}

void gtfs_input::parse(byte_source& source,
                       std::string_view table,
                       std::uint64_t rows_max,
                       import_report& report,
                       table_use const& use) const {
  auto rows = table_reader{source,
                           file_of(table),
                           gtfs_columns(table),
                           report,
                           {.encoding = encoding_, .limits = {.rows = rows_max}}};
  if (!rows.empty()) {
    auto opened = gtfs_table{rows, report};
    use(opened);
  } else if (is_required_gtfs_file(table)) {
    throw unusable_feed{"missing_column", rows.name() + " is empty"};
  }
}

unusable_feed gtfs_input::missing_file(std::string_view table) const {
  auto unknown = files_;
  std::erase_if(unknown, is_gtfs_file);
  auto const nearest = nearest_name(table, unknown);
  return unusable_feed{"missing_file",
                       fmt::format("the feed has no {}{}", table,
                                   nearest ? fmt::format("; is {} misnamed?", *nearest) : "")};
}

std::unique_ptr<byte_source> gtfs_input::open(std::string const& file) {
  opened_.insert(file);
  return std::make_unique<watched_source>(feed_->open(file), file, *this);
}

void gtfs_input::tell(std::string const& file, std::size_t bytes) {
  bytes_done_ += bytes;
  if (!progress_ || bytes_total_ == 0) {
    return;
  }
  auto const percent = static_cast<int>(bytes_done_ * kPercentOfReading / bytes_total_);
  if (percent != percent_told_) {
    percent_told_ = percent;
    progress_(percent, file);
  }
}

// A table that nobody needs may be no table at all; an archive that lies is another matter.
void gtfs_input::note_unreadable(std::string const& file, unusable_feed const& refusal) {
  auto const& code = refusal.code();
  if (code.starts_with("zip_") || code.starts_with("feed_") || code.starts_with("folder_")) {
    throw unusable_feed{refusal};
  }
  report_.note({file, 0, code, refusal.what()});
}

void gtfs_input::count_the_rest() {
  for (auto const& note : shadowed_) {
    report_.note(note);
  }
  report_unknown_files(files_, gtfs_file_names(), report_);
  for (auto const& file : files_) {
    if (opened_.contains(file) || !(file.ends_with(".txt") || is_gtfs_file(file))) {
      continue;
    }
    auto const source = open(file);
    auto& rows_read = report_.rows_read[file];
    try {
      auto scratch = import_report{};
      auto rows = table_reader{*source, file, {}, scratch, {.encoding = encoding_}};
      while (rows.next() != table_row::end) {
        ++rows_read;
      }
    } catch (unusable_feed const& refusal) {
      note_unreadable(file, refusal);
    }
  }
}

}  // namespace chepiao
