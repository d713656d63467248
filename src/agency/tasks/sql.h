#pragma once

#include "platform/db/values.h"

// The former names of platform/db/values.h. New code includes that header.

namespace chepiao::bureau {

using sqlite::fill;
using sqlite::read_row;
using sqlite::run_once;
using sqlite::value_at;

}  // namespace chepiao::bureau
