#pragma once

#include <cstddef>

// Row limits of the task service's lists that have no cursor. A result of that size may be cut.
namespace chepiao::bureau {

constexpr auto kListRowsMax = std::size_t{1000};
constexpr auto kStatisticsRowsMax = std::size_t{10'000};

}  // namespace chepiao::bureau
