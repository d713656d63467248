#include "sales/booking/waitlist/outlook.h"

#include <algorithm>

namespace chepiao {
namespace {

// Until there is experience with a departure: as if of so many more tickets so many had come back.
constexpr auto kAssumedTickets = std::uint64_t{100};
constexpr auto kAssumedBack = std::uint64_t{10};
constexpr auto kPermilleMax = std::uint64_t{950};  // nobody knows

// Seats of the class that are taken somewhere on the stretch: only those can come back.
std::uint64_t taken_on(departure_stock const& stock, waiting_wish const& wish) {
  auto const position = stock.class_position(wish.place_class);
  if (!position || std::to_underlying(wish.to) > stock.segments()) {
    return 0;
  }
  auto const on = stretch{wish.from, wish.to};
  return std::uint64_t{stock.seats_in(*position)} - stock.count_free(*position, on);
}

std::uint16_t permille(departure_row const& at,
                       waiting_wish const& wish,
                       std::uint64_t ahead,
                       std::uint64_t people) {
  auto const back = std::uint64_t{at.tickets} - at.live_tickets + kAssumedBack;
  auto const share = 1'000 * back / (at.tickets + kAssumedTickets);
  return static_cast<std::uint16_t>(
      std::min(kPermilleMax, taken_on(*at.stock, wish) * share / (ahead + people)));
}

}  // namespace

std::vector<wish_outlook> outlook_of(book const& b, std::uint32_t slot) {
  auto out = std::vector<wish_outlook>{};
  auto const* const row = b.waitlist().find(slot);
  if (row == nullptr || !row->queued) {
    return out;
  }
  for (auto const& wish : row->wishes) {
    auto const ahead = b.waitlist().ahead(wish.departure, wish.place_class, row->rank);
    auto one = wish_outlook{.ahead = static_cast<std::uint32_t>(ahead)};
    auto const* const at = b.find(wish.departure);
    auto const open = at != nullptr && at->stock && at->carries(wish.from, wish.to);
    one.permille = open ? permille(*at, wish, ahead, row->seats()) : std::uint16_t{0};
    out.push_back(one);
  }
  return out;
}

}  // namespace chepiao
