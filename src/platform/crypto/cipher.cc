#include "platform/crypto/cipher.h"

#include <memory>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/crypto/aes_gcm.h"

namespace chepiao {
namespace {

using aes_gcm::kNonceSize;
using aes_gcm::kTagSize;

std::vector<std::byte> name_of(cell place) {
  auto out = byte_writer{};
  out.put_text(place.column);
  out.put(place.row);
  return out.take();
}

// Nothing when it was sealed with another key, or changed.
std::optional<std::string> opened(std::span<std::byte const> sealed,
                                  cell place,
                                  secret_key const& key) {
  if (sealed.size() < kNonceSize + kTagSize) {
    throw corrupt_bytes{"a sealed value is too short"};
  }
  return aes_gcm::decrypt(
      {.key = key, .nonce = sealed.first(kNonceSize), .associated_data = name_of(place)},
      sealed.subspan(kNonceSize));
}

}  // namespace

cipher::cipher(secret_key const& key, rng& random) : cipher{keys{key}, random} {}

cipher::cipher(std::vector<secret_key> newest_first, rng& random) : random_{random} {
  exchange(std::move(newest_first));
}

void cipher::exchange(std::vector<secret_key> newest_first) {
  CHECK(!newest_first.empty());
  auto next = std::make_shared<keys const>(std::move(newest_first));
  auto const guard = std::lock_guard{mutex_};
  keys_ = std::move(next);
}

std::shared_ptr<cipher::keys const> cipher::current() const {
  auto const guard = std::lock_guard{mutex_};
  return keys_;
}

std::vector<std::byte> cipher::seal(std::string_view plain, cell place) const {
  auto const with = current();
  auto sealed = std::vector<std::byte>(kNonceSize + plain.size() + kTagSize);
  auto const nonce = std::span{sealed}.first(kNonceSize);
  random_.fill(nonce);
  aes_gcm::encrypt({.key = with->front(), .nonce = nonce, .associated_data = name_of(place)}, plain,
                   std::span{sealed}.subspan(kNonceSize));
  return sealed;
}

std::string cipher::open(std::span<std::byte const> sealed, cell place) const {
  auto const with = current();
  for (auto const& key : *with) {
    if (auto plain = opened(sealed, place, key)) {
      return *std::move(plain);
    }
  }
  throw corrupt_bytes{"a sealed value does not open"};
}

std::optional<std::vector<std::byte>> cipher::renewed(std::span<std::byte const> sealed,
                                                      cell place) const {
  if (opened(sealed, place, current()->front())) {
    return std::nullopt;
  }
  return seal(open(sealed, place), place);
}

}  // namespace chepiao
