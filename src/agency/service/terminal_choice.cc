#include "agency/service/terminal_choice.h"

#include <optional>
#include <string>

#include <boost/json.hpp>

#include "agency/service/numbers.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/scan.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kChosenTerminalsMax = std::size_t{1'000};

bool add_terminal_ids(boost::json::value const& given, std::vector<agency::terminal_id>& into) {
  auto const text =
      given.is_string() ? half_width(given.get_string()) : boost::json::serialize(given);
  auto rest = std::string_view{text};
  do {
    auto const id = id_in<agency::terminal_id>(trim(take_field(rest, ','), " "));
    if (!id || into.size() == kChosenTerminalsMax) return false;
    into.push_back(*id);
  } while (!rest.empty());
  return true;
}

std::optional<std::vector<agency::terminal_id>> terminal_ids_in(boost::json::value const& given) {
  auto out = std::vector<agency::terminal_id>{};
  if (!given.is_array()) {
    return add_terminal_ids(given, out) ? std::optional{out} : std::nullopt;
  }
  for (auto const& each : given.get_array()) {
    if (!add_terminal_ids(each, out)) return std::nullopt;
  }
  return out.empty() ? std::nullopt : std::optional{out};
}

}  // namespace

result<std::vector<agency::terminal_id>> read_terminal_choice(boost::json::object const& request) {
  auto out = std::vector<agency::terminal_id>{};
  for (auto const name : kTerminalChoiceNames) {
    if (auto const* const given = request.if_contains(name)) {
      auto ids = terminal_ids_in(*given);
      if (!ids || !out.empty()) return refuse(refusal_code::invalid_field, std::string{name});
      out = *std::move(ids);
    }
  }
  return out;
}

}  // namespace chepiao::api::cloud
