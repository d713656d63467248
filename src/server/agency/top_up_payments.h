#pragma once

#include <memory>

#include "retail/payment/top_up_book.h"

namespace chepiao::bureau {
struct top_up;
}

namespace chepiao::api {

struct agency_cloud;

// The agencies' top-ups as the payment code sees them; null without agencies.
std::unique_ptr<payment::top_up_book> top_up_payments(agency_cloud*);

payment::charge charge_of(bureau::top_up const&);

}  // namespace chepiao::api
