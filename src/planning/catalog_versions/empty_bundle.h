#pragma once

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

// A network without stations, classes or services, with the built-in after-sale rules.
catalog_bundle empty_bundle();

}  // namespace chepiao
