#pragma once

#include <memory>
#include <string>

#include "platform/base/language.h"

namespace chepiao::api::v1 {

// The response with a language's rewordings and translations for the shop.
struct shop_texts {
  std::string etag;
  std::shared_ptr<std::string const> json;
};

// Written once after each change, since it may name thousands of stations. Any thread.
shop_texts shop_texts_in(language);

}  // namespace chepiao::api::v1
