#include "cli/agent/sim_driver.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <stdexcept>
#include <string>
#include <utility>

#include "cli/agent/host_driver.h"

namespace chepiao::agent {
namespace {

constexpr auto kSlow = seconds{40};
constexpr auto kMost = 100;

using fault = std::uint8_t host_faults::*;
constexpr auto kNames =
    std::to_array<std::pair<std::string_view, fault>>({{"unsent", &host_faults::unsent},
                                                       {"lost", &host_faults::lost},
                                                       {"slow", &host_faults::slow},
                                                       {"unanswered", &host_faults::unanswered},
                                                       {"garbled", &host_faults::garbled}});

// "lost=5"
void read_one(std::string_view text, host_faults& into) {
  auto const sign = text.find('=');
  for (auto const& [name, member] : kNames) {
    if (sign == std::string_view::npos || text.substr(0, sign) != name) {
      continue;
    }
    auto percent = 0;
    auto const* const end = text.data() + text.size();
    auto const read = std::from_chars(text.data() + sign + 1, end, percent);
    if (read.ec == std::errc{} && read.ptr == end && 0 <= percent && percent <= kMost) {
      into.*member = static_cast<std::uint8_t>(percent);
      return;
    }
  }
  throw std::runtime_error{"not a fault with its percentage: " + std::string{text}};
}

}  // namespace

host_faults faults_in(std::string_view text) {
  auto out = host_faults{};
  while (!text.empty()) {
    auto const one = text.substr(0, text.find(','));
    read_one(one, out);
    text.remove_prefix(std::min(one.size() + 1, text.size()));
  }
  return out;
}

bool sim_driver::happens(std::uint8_t percent) {
  return percent > 0 && chance_.next_u64() % kMost < percent;
}

void sim_driver::be_slow(std::function<void()> const& meanwhile) {
  for (auto past = seconds{0}; past < kSlow; ++past) {
    waiting_.wait(seconds{1});
    meanwhile();
  }
}

std::expected<screen, no_screen> sim_driver::type(typed const& what,
                                                  std::function<void()> const& meanwhile) {
  if (happens(often_.unsent)) return std::unexpected{no_screen::unsent};
  if (happens(often_.lost)) return std::unexpected{no_screen::lost};
  auto shown = host_.type(what, meanwhile);
  if (happens(often_.slow)) be_slow(meanwhile);
  if (happens(often_.unanswered)) return std::unexpected{no_screen::lost};
  if (happens(often_.garbled)) return screen_in(boost::json::value{"\x1B[2J?"});
  return shown;
}

}  // namespace chepiao::agent
