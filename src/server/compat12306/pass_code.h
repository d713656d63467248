#pragma once

#include <string>

#include "server/compat12306/desk.h"

namespace chepiao::api::wire12306 {

// What an order shows where the guard wants an answer: the letters of the picture, or, from the
// many clients that show nobody a picture, that it will wait.
std::string proof_in(desk const&, asked const&);

// What checkOrderInfo says of it: is a picture to be shown before the order?
bool wants_pass_code(desk const&, asked const&);

}  // namespace chepiao::api::wire12306
