#pragma once

#include <cstdint>
#include <variant>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "retail/waiting_room/sale_plan.h"

// All that decides who is next in a sale, as its record tells it.

namespace chepiao {

// Who waits: a keyed hash over the sale and the account, which says nothing to anybody else.
enum class entrant : std::uint64_t {};

// The seed of the draw is secret until the draw, and fixed from here on: `commitment` is its
// SHA-256.
struct sale_announced {
  sale_id sale{};
  instant at{};
  digest256 commitment{};
  digest128 salt{};
  sale_plan plan{};
  friend bool operator==(sale_announced const&, sale_announced const&) = default;
};

struct person_entered {
  instant at{};
  std::uint32_t number = 0;  // from 1, without holes
  entrant who{};
  friend bool operator==(person_entered const&, person_entered const&) = default;
};

// From here on places are known. Whoever had entered stands by the draw, whoever comes later by the
// number.
struct order_drawn {
  instant at{};
  digest256 seed{};
  friend bool operator==(order_drawn const&, order_drawn const&) = default;
};

// Everybody up to this place.
struct people_let_in {
  instant at{};
  std::uint32_t through = 0;
  friend bool operator==(people_let_in const&, people_let_in const&) = default;
};

struct pace_changed {
  instant at{};
  std::uint32_t per_minute = 0;
  friend bool operator==(pace_changed const&, pace_changed const&) = default;
};

// Before its time, by staff.
struct sale_ended {
  instant at{};
  friend bool operator==(sale_ended const&, sale_ended const&) = default;
};

using hall_fact = std::
    variant<sale_announced, person_entered, order_drawn, people_let_in, pace_changed, sale_ended>;

}  // namespace chepiao
