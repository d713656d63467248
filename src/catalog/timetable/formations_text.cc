#include "catalog/timetable/formations_text.h"

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "catalog/feed/toml_text.h"
#include "catalog/timetable/coach_drawing.h"
#include "catalog/timetable/formations.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// The seats of one coach as seat_text gives them, by class code.
using coach_seats = std::map<std::string, std::vector<std::string>>;

coach_seats seats_in(timetable const& schedule, formation const& train, std::size_t coach) {
  auto out = coach_seats{};
  for (auto const& places : train.classes) {
    for (auto const& s : places.seats) {
      if (s.coach == coach) {
        out[schedule.place_classes[position(places.place_class)].code].push_back(seat_text(s));
      }
    }
  }
  return out;
}

bool is_drawn_as(formation_catalog::coach_type const* type, coach_seats const& seats) {
  if (type == nullptr) {
    return false;
  }
  auto drawing = coach_seats{};
  for (auto const& block : type->blocks) {
    for (auto const& s : block.seats) {
      drawing[block.place_class].push_back(seat_text(s));
    }
  }
  return drawing == seats;
}

std::string coach_text(std::string const& type, coach_seats const& seats) {
  auto out = fmt::format("\n[[coach]]\ntype = {}\nblocks = [\n", toml_string(type));
  for (auto const& [code, texts] : seats) {
    out += fmt::format("  {{ class = {}, seats = {} }},\n", toml_string(code), toml_strings(texts));
  }
  return out + "]\n";
}

}  // namespace

std::string formations_text(timetable const& schedule) {
  auto const built_in = formation_catalog::built_in();
  auto out = std::string{"extends = \"built-in\"\n"};
  for (auto const& c : schedule.place_classes) {
    out += fmt::format("\n[[class]]\ncode = {}\nzh = {}\nen = {}\nstanding_percent = {}\n",
                       toml_string(c.code), toml_string(c.name_zh), toml_string(c.name_en),
                       c.standing_percent);
  }
  auto names = std::set<std::string_view>{};
  auto known_types = std::set<std::string_view>{};
  for (auto const& train : schedule.formations) {
    if (!names.insert(train.name).second) {
      continue;
    }
    auto types = std::vector<std::string>{};
    auto numbers = std::vector<std::string>{};
    for (auto const& c : train.coaches) {
      if (known_types.insert(c.type_name).second) {
        auto const seats = seats_in(schedule, train, types.size());
        out += is_drawn_as(built_in.find_type(c.type_name), seats) ? ""
                                                                   : coach_text(c.type_name, seats);
      }
      types.push_back(c.type_name);
      numbers.push_back(c.number);
    }
    out += fmt::format("\n[[formation]]\nname = {}\ncoaches = {}\nnumbers = {}\n",
                       toml_string(train.name), toml_strings(types), toml_strings(numbers));
  }
  return out;
}

}  // namespace chepiao
