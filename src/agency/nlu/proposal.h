#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/task.h"
#include "agency/nlu/question.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/product_terms.h"
#include "platform/base/service_day.h"

namespace chepiao::intents {

// A task that somebody may have meant. It is a form that is filled in, never more: whoever said it
// looks at it and confirms.
struct proposal {
  agency::task_type type{};
  std::string parameters{};            // a JSON object, with the names that the API gives them
  std::vector<std::string> missing{};  // what the task needs besides: "train", "passengers[0].idNo"
  std::vector<std::string> unused{};   // conditions that were said and that it cannot have: "下午"
};

// What a sentence asks for. With neither member it was not understood at all.
struct interpretation {
  std::vector<proposal> proposals{};  // the likeliest first
  std::optional<question> asks{};     // in place of proposals, or about a booking's options
};

enum class offer_kind : std::uint8_t { passenger_type, fare, extra };

// Something that the operator sells to agencies.
struct sold_offer {
  offer_kind kind{};
  coded_name name{};
  std::size_t per_ticket_max = 1;  // of an extra
};

struct surroundings {
  timetable const& schedule;
  service_day today{};                                      // where it is said
  std::function<std::string(place_class_id)> class_sign{};  // what hosts call a class: "O"
  // What the user's offices book. It decides where the words do not.
  bool books_rail = true;
  bool books_air = false;
  currency money{};  // of fare limits
  std::vector<sold_offer> offers{};
};

constexpr auto kSaidMax = std::size_t{1'000};  // bytes; a longer text is not understood
constexpr auto kProposalsMax = std::size_t{3};

// What Chinese or English words, typed or spoken, ask for. A write is proposed only if every word
// is accounted for. The same words always mean the same; nothing is looked up but the surroundings
// and the tables of airports and airlines. Proposals for flights have "kind": "air" in their
// parameters.
interpretation propose(std::string_view said, surroundings const&);

}  // namespace chepiao::intents
