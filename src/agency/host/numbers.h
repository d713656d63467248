#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "agency/host/number_shuffle.h"

namespace chepiao::host {

// One ticket among all that are bought here.
struct numbered_ticket {
  std::int64_t series = 0;  // the number of the PNR under which it was bought
  std::size_t index = 0;    // pnr_ticket::serial
  friend bool operator==(numbered_ticket const&, numbered_ticket const&) = default;
};

// What PNRs and tickets are called. PNRs are numbered from 1; the code of one is made from its
// number and back, so nothing has to be drawn, remembered or compared.
class numbers {
 public:
  explicit numbers(digest256 const& key);

  // Six letters and digits, the first a letter; none of I, O, 0 and 1: "KQ7F3M".
  std::string pnr_code(std::int64_t number) const;
  std::optional<std::int64_t> pnr_in(std::string_view code) const;

  // "861-0000000101". After each kTicketsPerSeries of a booking, the prefix rises by one.
  std::string ticket_number(numbered_ticket) const;
  // Also without the dash.
  std::optional<numbered_ticket> ticket_in(std::string_view) const;

  static constexpr auto kTicketsPerSeries = std::uint64_t{64};
  static constexpr auto kTickets = std::uint64_t{10'000'000'000};
  static constexpr auto kPnrsMax = static_cast<std::int64_t>(kTickets / kTicketsPerSeries) - 1;

 private:
  number_shuffle codes_;
  number_shuffle tickets_;
};

}  // namespace chepiao::host
