#pragma once

#include <cstdint>
#include <optional>

#include "back_office/shop/shop_content.h"
#include "platform/db/sql.h"

// The versions of the shop's terms in back_office.db, numbered from 1. Orders refer to them, so
// none is ever changed or deleted. Throws sql::error.

namespace chepiao {

// The number of these terms: that of the latest version if it reads the same, else of a new one.
std::uint32_t publish_terms(sql::connection&, shop_page const&);

// `updated_at` is when it was published.
std::optional<shop_page> find_terms(sql::connection&, std::uint32_t version);

}  // namespace chepiao
