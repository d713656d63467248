#include "platform/crypto/key_ring.h"

#include <string_view>

#include <fmt/format.h>

#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

secret_key derive(secret_key const& master, std::string_view label) {
  auto const purpose = fmt::format("chepiao identity {} 1", label);
  return hmac_sha256(master, std::as_bytes(std::span{purpose.data(), purpose.size()}));
}

key_ring ring_of(data_keys const& keys) {
  auto const& root = keys.root;
  return {.ciphers = ciphers_of(keys),
          .is_stale = keys.is_stale,
          .password = derive(root, "password"),
          .document = keyed_hash{derive(root, "document")},
          .passenger = keyed_hash{derive(root, "passenger")},
          .phone = keyed_hash{derive(root, "phone")},
          .quote = keyed_hash{derive(root, "quote")},
          .refresh = keyed_hash{derive(root, "refresh")},
          .address = keyed_hash{derive(root, "address")},
          .code = keyed_hash{derive(root, "code")},
          .program = keyed_hash{derive(root, "program")},
          .link = keyed_hash{derive(root, "link")},
          .ticket = derive(root, "ticket"),
          .logbook = derive(root, "logbook"),
          .outbox = derive(root, "outbox"),
          .hall = derive(root, "hall"),
          .agency = derive(root, "agency"),
          .fingerprint = derive(root, "fingerprint")};
}

}  // namespace

std::vector<secret_key> ciphers_of(data_keys const& keys) {
  auto out = keys.ciphers;
  out.push_back(derive(keys.root, "cipher"));  // before the first exchange
  return out;
}

key_ring load_keys(io& files, std::filesystem::path const& file) {
  return ring_of(read_data_keys(files, file));
}

key_ring create_keys(io& files, rng& random, std::filesystem::path const& file) {
  auto master = secret_key{};
  random.fill(master);
  files.write_atomic(file, master);
  return ring_of({.root = master, .ciphers = {}});
}

}  // namespace chepiao
