#include "agency/directory/task_names.h"

#include <algorithm>
#include <array>

#include "platform/base/enum_table.h"

namespace chepiao::offices {
namespace {

// In the order of the enum.
constexpr auto kNames = std::to_array<std::string_view>(
    {"query_av", "book_pnr", "extract_pnr", "cancel_passenger", "cancel_pnr", "issue_ticket",
     "extract_ticket_no", "authorize_pnr", "change_ticket"});
constexpr auto kFeatureNames =
    std::to_array<std::string_view>({"booking_options", "change_ticket", "refund_pnr"});

}  // namespace

std::string_view name_of(agency::task_type type) {
  return enum_entry(kNames, type);
}

std::optional<agency::task_type> task_type_named(std::string_view name) {
  auto const at = std::ranges::find(kNames, name);
  return at == kNames.end() ? std::nullopt
                            : std::optional{static_cast<agency::task_type>(at - kNames.begin())};
}

std::vector<std::string_view> feature_names(agency::feature_set features) {
  static_assert(kFeatureNames.size() == agency::feature_set{}.size());
  auto out = std::vector<std::string_view>{};
  for (auto i = std::size_t{0}; i < kFeatureNames.size(); ++i) {
    if (features[i]) out.push_back(kFeatureNames[i]);
  }
  return out;
}

agency::feature_set feature_named(std::string_view name) {
  auto out = agency::feature_set{};
  for (auto i = std::size_t{0}; i < kFeatureNames.size(); ++i) {
    out[i] = kFeatureNames[i] == name;
  }
  return out;
}

std::string words_of(std::bitset<agency::kTaskTypes> const& types) {
  auto out = std::string{};
  for (auto i = std::size_t{0}; i < kNames.size(); ++i) {
    if (types[i]) {
      out += out.empty() ? "" : " ";
      out += kNames[i];
    }
  }
  return out;
}

}  // namespace chepiao::offices
