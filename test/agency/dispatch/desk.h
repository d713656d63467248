#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "agency/dispatch/dispatcher.h"

namespace chepiao::test {

constexpr auto kAgencyMorning = instant{std::chrono::hours{24 * 365 * 50}};

// A dispatcher as the program runs it: what it decides happens at once and is written down.
struct agency_desk {
  agency::dispatcher machine;
  std::vector<agency::record> history;
  instant now = kAgencyMorning;

  explicit agency_desk(agency::dispatch_rules rules = {}) : machine{rules} {}

  result<agency::reply> ask(agency::command const& asked) {
    auto decided = machine.decide(asked, now);
    if (!decided) {
      return std::unexpected{std::move(decided).error()};
    }
    if (!decided->happened.empty()) {
      for (auto const& each : decided->happened) {
        machine.apply(each, now);
      }
      history.push_back({now, std::move(decided->happened)});
    }
    return std::move(decided->answer);
  }

  template <typename Answer>
  Answer told(agency::command const& asked) {
    return std::get<Answer>(ask(asked).value());
  }

  // All that is due by then happens at its time.
  void pass(milliseconds time) {
    auto const until = now + time;
    for (auto due = machine.next_due(); due && *due <= until; due = machine.next_due()) {
      now = std::max(now, *due);
      ask(agency::pass_time{}).value();
    }
    now = until;
  }

  std::vector<std::byte> saved() const {
    auto out = byte_writer{};
    machine.save(out);
    return out.take();
  }
};

// The same state, from what was written down and from what was saved.
inline agency::dispatcher folded(std::vector<agency::record> const& history) {
  auto out = agency::dispatcher{};
  for (auto const& each : history) {
    for (auto const& happened : each.events) {
      out.apply(happened, each.at);
    }
  }
  return out;
}
inline agency::dispatcher reloaded(std::vector<std::byte> const& saved) {
  auto out = agency::dispatcher{};
  auto in = byte_reader{saved};
  out.load(in);
  return out;
}
inline std::vector<std::byte> bytes_of(agency::dispatcher const& machine) {
  auto out = byte_writer{};
  machine.save(out);
  return out.take();
}

inline agency::office_no office_called(std::string_view name) {
  return agency::office_no::parse(name).value();
}
inline digest128 request_number(std::uint64_t number) {
  auto out = digest128{};
  for (auto i = std::size_t{0}; i < 8; ++i) {
    out[i] = static_cast<std::byte>(number >> (8 * i) & 0xFFU);
  }
  return out;
}

}  // namespace chepiao::test
