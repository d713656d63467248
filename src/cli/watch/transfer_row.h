#pragma once

#include <optional>

#include <boost/json/value.hpp>

#include "cli/watch/train_row.h"

namespace chepiao::upstream {

// A journey with a change of trains, as a search tells it; to who chooses it is like one train,
// with the seats that all its trains have and the price of them all. Nothing for one of another
// form, or that is not sold as one order.
std::optional<train_row> read_transfer_row(boost::json::value const&);

}  // namespace chepiao::upstream
