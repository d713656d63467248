#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::intents {

// Why a sentence does not become a task.
enum class doubt : std::uint8_t {
  negated,
  inquiry,
  conditional,
  exception,
  partial_ticketing,
  partial_cancellation,
  several_requests,
  unsupported,
  impossible_date,
  not_understood,
  unclear_passengers,
  // These two come with the rest of a booking.
  not_offered,
  unclear_option,
};

// What the user is asked.
struct question {
  doubt about{};
  std::vector<std::string> words{};  // of the sentence, that raised it
};

// A question as the API shows it.
struct question_text {
  std::string_view code{};
  std::string zh{};
  std::string en{};
};
question_text wording_of(question const&);

}  // namespace chepiao::intents
