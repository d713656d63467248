#include "catalog/timetable/toml_names.h"

#include <span>
#include <string>
#include <string_view>

#include "catalog/timetable/known_names.h"
#include "platform/text/toml_reader.h"

namespace chepiao {
namespace {

struct code_checker {
  std::string const& file;
  timetable const& schedule;
  import_report& report;

  void check(std::string_view key, toml::value<std::string> const& value) const {
    auto const& code = value.get();
    auto const line = value.source().begin.line;
    auto const names_station =
        key == "stations" || key == "ends" || key == "boards_at" || key == "part";
    if (names_station && !schedule.station_by_code(code)) {
      auto const known = worth_suggesting(report) ? schedule.stations : std::span<station const>{};
      report.note({file, line, "unknown_station", unknown_station_text(known, code)});
    } else if (key == "class" && !code.empty() && !schedule.class_by_code(code)) {
      report.note({file, line, "unknown_class", unknown_class_text(schedule.place_classes, code)});
    }
  }

  void walk(std::string_view key, toml::node const& node) const {
    if (auto const* const table = node.as_table()) {
      for (auto const& [inner_key, inner] : *table) {
        walk(inner_key.str(), inner);
      }
    } else if (auto const* const list = node.as_array()) {
      for (auto const& item : *list) {
        walk(key, item);
      }
    } else if (auto const* const text = node.as_string()) {
      check(key, *text);
    }
  }
};

}  // namespace

void report_unknown_codes(std::filesystem::path const& path,
                          timetable const& schedule,
                          import_report& report) {
  auto const file = toml_file{.name = path.filename().string()};
  code_checker{file.name, schedule, report}.walk({}, file.load(path));
}

}  // namespace chepiao
