#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/watch/liked_places.h"

namespace chepiao::upstream {

// What the page between choosing a train and ordering it gives along.
struct order_page {
  std::string token;         // REPEAT_SUBMIT_TOKEN
  std::string key;           // key_check_isChange
  std::string left;          // leftTicketStr
  std::string location;      // train_location
  std::string purpose;       // purpose_codes: "00", of a search for students "0X"
  liked_places places = {};  // what the host lets people choose
};

// Nothing for a page of another shape.
std::optional<order_page> read_order_page(std::string_view);

}  // namespace chepiao::upstream
