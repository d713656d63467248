#include "server/wiring/country_in_force.h"

#include "platform/i18n/operator_country.h"
#include "platform/text/country_code.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::app {

country_in_force::country_in_force(live_catalog& catalog)
    : subscription_{catalog.on_change([](shared_catalog const& next) -> live_catalog::switch_over {
        return [country = next->country] { use_operator_country(country); };
      })} {
  use_operator_country(catalog.current()->country);
}

country_in_force::~country_in_force() {
  subscription_.reset();
  use_operator_country(kChina);
}

}  // namespace chepiao::app
