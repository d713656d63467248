#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "agency/dispatch/ids.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::bureau {

// What one user was told about one disruption of a PNR or booking. It holds no personal data.
struct disruption_row {
  std::uint64_t id = 0;
  account_id user{};
  std::string reference{};  // the PNR, or else the booking's reference
  bool is_pnr = true;
  instant at{};
  std::string details{};  // a JSON object
  std::string title_zh{};
  std::string text_zh{};
  std::string title_en{};
  std::string text_en{};
  bool is_superseded = false;  // the user has a later one with this reference
};

// Callbacks are stored by task. Those of disruptions have ids that no task reaches.
inline constexpr auto kDisruptionCallbacksFrom = std::uint64_t{1} << 62U;

constexpr agency::task_id callback_of_disruption(std::uint64_t id) {
  return agency::task_id{kDisruptionCallbacksFrom + id};
}

constexpr std::optional<std::uint64_t> disruption_of_callback(agency::task_id callback) {
  auto const id = std::to_underlying(callback);
  return id > kDisruptionCallbacksFrom ? std::optional{id - kDisruptionCallbacksFrom}
                                       : std::nullopt;
}

}  // namespace chepiao::bureau
