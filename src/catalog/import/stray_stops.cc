#include "catalog/import/stray_stops.h"

#include <map>

namespace chepiao {

void stray_stops::add_known(std::size_t service, std::int64_t sequence) {
  last_ = neighbour{service, sequence};
  for (; settled_ < strays_.size(); ++settled_) {
    strays_[settled_].after = last_;
  }
}

void stray_stops::add_stray(std::string_view key,
                            std::optional<std::int64_t> sequence,
                            std::uint64_t line) {
  strays_.push_back({std::string{key}, sequence, line, last_, std::nullopt});
}

std::vector<stray_stops::loss> stray_stops::losses() const {
  auto rows_of_key = std::map<std::string_view, std::size_t>{};
  for (auto const& row : strays_) {
    ++rows_of_key[row.key];
  }
  auto out = std::vector<loss>{};
  for (auto const& [key, sequence, line, before, after] : strays_) {
    auto const lies_within = before && after && before->service == after->service;
    auto const fills_gap = lies_within && sequence && *sequence < after->sequence;
    if (!key.empty() && rows_of_key[key] > 1 && !fills_gap) {
      continue;
    }
    if (before && (sequence ? *sequence > before->sequence : lies_within)) {
      out.push_back({before->service, line});
    } else if (after && sequence && *sequence < after->sequence) {
      out.push_back({after->service, line});
    }
  }
  return out;
}

}  // namespace chepiao
