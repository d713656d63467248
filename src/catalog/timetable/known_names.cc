#include "catalog/timetable/known_names.h"

#include <vector>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/encoding.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

// People write the name where the code belongs, so an entry with that name is the best suggestion.
template <typename Entry>
std::string code_suggestion(std::span<Entry const> entries,
                            std::string_view code,
                            std::string Entry::* name,
                            std::string Entry::* english_name) {
  auto codes = std::vector<std::string_view>{};
  for (auto const& entry : entries) {
    if (equals_ignoring_case(entry.*name, code) ||
        equals_ignoring_case(entry.*english_name, code)) {
      return fmt::format("; did you mean \"{}\"?", entry.code);
    }
    codes.push_back(entry.code);
  }
  return did_you_mean(code, codes);
}

}  // namespace

std::string plain_code(std::string_view text) {
  if (is_ascii_text(text)) {
    return std::string{text};
  }
  auto const plain = half_width(text);
  return std::string{is_ascii_text(plain) ? trim(plain, " ") : text};
}

std::optional<station_id> station_for_code(timetable const& schedule, std::string_view code) {
  auto const exact = schedule.station_by_code(code);
  return exact ? exact : schedule.station_by_code(plain_code(code));
}

std::optional<place_class_id> class_for_code(timetable const& schedule, std::string_view code) {
  auto const exact = schedule.class_by_code(code);
  return exact ? exact : schedule.class_by_code(plain_code(code));
}

std::string unknown_station_text(std::span<station const> stations, std::string_view code) {
  if (code.empty()) {
    return "the station is empty";
  }
  return fmt::format("no station has the code {}{}", code,
                     code_suggestion(stations, code, &station::name, &station::name_en));
}

std::string unknown_class_text(std::span<place_class const> classes, std::string_view code) {
  if (code.empty()) {
    return "the class is empty";
  }
  return fmt::format("no class has the code {}{}", code,
                     code_suggestion(classes, code, &place_class::name_zh, &place_class::name_en));
}

}  // namespace chepiao
