#pragma once

#include <string_view>

namespace chepiao {
class wording_store;
}

namespace chepiao::app {

// Gives a demo its languages, unless some were chosen, and the translations of each language that
// has none. `json` is like demo/coach/texts/wording.json. Throws if it cannot be read or stored.
void seed_wording(wording_store&, std::string_view json);

}  // namespace chepiao::app
