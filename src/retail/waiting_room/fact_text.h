#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "retail/waiting_room/fact.h"

// The record of a sale is text in pages, for anybody to check: docs/guide/waiting-room.md is its
// contract. Each page ends with a seal over the page and the seal before it.

namespace chepiao {

void append_line(std::string&, hall_fact const&);

// Adds the line with the seal and returns it. `before`: of the page before, zeros for the first.
digest256 seal_page(std::string& page, digest256 const& before);

// The facts of a page, whose seal moves `seal` on. Throws corrupt_bytes when it is not the page
// that was written after that seal.
std::vector<hall_fact> read_page(std::string_view page, digest256& seal);

}  // namespace chepiao
