#pragma once

#include <memory>
#include <string>

#include <boost/json/value.hpp>

#include "agency/dispatch/ids.h"
#include "agency/service/screen_images.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

// The `screen` of a terminal's heartbeat or report.

namespace chepiao::api::cloud {

// A checked PNG or JPEG that is not stored yet.
struct pending_image {
  image_header header{};
  std::string file{};
  std::shared_ptr<void> reservation{};
};
using screen_upload = std::shared_ptr<pending_image const>;  // null: nothing to store

// Keeps a text or SVG screen, and returns a PNG or JPEG for store_screen(). Does not block.
// Refusals: invalid_field, body_too_large, overloaded (too many pictures wait for the disk).
result<screen_upload> accept_screen(agency_cloud&, agency::terminal_id, boost::json::value const&);

// Waits for the disk. Passes a refusal on; its own is storage_full.
result<void> store_screen(agency_cloud&, agency::terminal_id, result<screen_upload> const&);

}  // namespace chepiao::api::cloud
