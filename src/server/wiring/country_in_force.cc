#include "server/wiring/country_in_force.h"

#include <atomic>

#include "platform/i18n/operator_country.h"
#include "platform/text/country_code.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::app {

namespace {

// A node that takes over starts its server before its follower ends.
std::atomic<int> subscriptions{0};

}  // namespace

country_in_force::country_in_force(live_catalog& catalog)
    : subscription_{catalog.on_change([](shared_catalog const& next) -> live_catalog::switch_over {
        return [country = next->country] { use_operator_country(country); };
      })} {
  ++subscriptions;
  use_operator_country(catalog.current()->country);
}

country_in_force::~country_in_force() {
  subscription_.reset();
  if (--subscriptions == 0) {
    use_operator_country(kChina);
  }
}

}  // namespace chepiao::app
