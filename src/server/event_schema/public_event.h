#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/enum_table.h"
#include "platform/journal/journal.h"

// The journal as integrators see it. docs/reference/events.md is the contract.

namespace chepiao::event_stream {

enum class topic : std::uint8_t { orders, departures, payments, operations };

inline constexpr auto kTopicNames =
    std::to_array<std::string_view>({"orders", "departures", "payments", "operations"});

constexpr std::string_view name_of(topic which) {
  return enum_entry(kTopicNames, which);
}

struct public_event {
  topic about{};
  std::string key;   // events with one topic and key are delivered in order
  std::string json;  // a CloudEvent
};

// The events of one row, in order. The timetable only supplies the codes of classes, which never
// change, so a row gives the same bytes on every node and at any time. Throws corrupt_bytes.
std::vector<public_event> public_events_of(journal::row const&, timetable const&);

}  // namespace chepiao::event_stream
