#pragma once

#include <filesystem>

#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "retail/payment/cashier.h"

namespace chepiao::payment {

// The providers that a settings file names (docs/operations/payments.md); keys lie in files beside
// it. Throws std::runtime_error that tells what is wrong with which entry, and never shows a
// secret.
providers load_providers(
    std::filesystem::path const& file, io&, outbound::caller&, clock const&, rng&);

}  // namespace chepiao::payment
