#include <algorithm>

#include "agency/dispatch/decide.h"

namespace chepiao::agency {

result<decision> decide(book const& b, put_terminal const& asked, instant) {
  // Never refused: what is out of range is brought into it.
  auto terms = asked.terms;
  terms.slots = std::clamp<std::uint8_t>(terms.slots, 1, 16);
  terms.queue_max = std::clamp<std::uint8_t>(terms.queue_max, 1, 100);
  terms.weight = std::clamp<std::uint8_t>(terms.weight, 1, 100);
  auto const* const known = b.terminals.find(asked.terminal);
  if (known != nullptr && known->terms == terms) {
    return decision{};
  }
  return decision{.happened = {terminal_put{asked.terminal, terms}}, .answer = {}};
}

}  // namespace chepiao::agency
