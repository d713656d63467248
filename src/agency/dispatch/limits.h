#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "agency/dispatch/ids.h"
#include "platform/base/instant.h"

namespace chepiao::agency {

// A billion yuan in one amount, a hundred on one account: sums stay far from the end of 64 bits.
constexpr auto kAmountMax = fine_units{10'000'000'000'000};
constexpr auto kBalanceMax = fine_units{1'000'000'000'000'000};

constexpr auto kPartsMax = std::size_t{1'000};
constexpr auto kOfficesMax = std::size_t{1'000};
// Of one user in the line of one office; a task for any of ten terminals has ten. Some 10 MB.
constexpr auto kPlacesMax = std::size_t{100'000};

// So often a task is done again of which nobody knows what became; then it may be what ends
// terminals.
constexpr auto kLossesMax = std::uint8_t{3};
// Of one task; more are counted as nothing without a record of it.
constexpr auto kLateResultsMax = std::uint8_t{16};

// What is over is forgotten a minute late, many at once, and at most so many.
constexpr auto kForgettingLate = std::chrono::minutes{1};
constexpr auto kForgottenMax = std::size_t{1'000};

}  // namespace chepiao::agency
