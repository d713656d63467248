#include "back_office/shop/shop_content.h"

#include <utility>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao {

std::optional<shop_image> shop_image::of(std::string file) {
  auto const header = read_image_header(file);
  if (!header) {
    return std::nullopt;
  }
  auto digest = to_hex(first_half(sha256_of(bytes_of(file))));
  return shop_image{*header, std::make_shared<std::string const>(std::move(file)),
                    std::move(digest)};
}

}  // namespace chepiao
