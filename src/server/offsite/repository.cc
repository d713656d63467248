#include "server/offsite/repository.h"

#include <algorithm>

#include "platform/base/bytes.h"
#include "platform/journal/archive_file.h"
#include "platform/text/byte_view.h"
#include "server/storage/storage_error.h"

namespace chepiao::app::offsite {
namespace {

digest256 key_for(digest256 const& key, std::string_view purpose) {
  return hmac_sha256(key, bytes_of(purpose));
}

}  // namespace

repository::repository(object_store& objects, digest256 const& key)
    : store{objects},
      cipher_{key_for(key, "objects"), random_},
      chunk_ids_{key_for(key, "chunks")},
      fingerprint_{first_u64(key_for(key, "fingerprint"))} {}

void repository::write(std::string const& name, std::span<std::byte const> plain) {
  auto const sealed = cipher_.seal(chars_of(journal::compress_frame(plain)), {.column = name});
  store.put(name, chars_of(sealed));
}

std::vector<std::byte> repository::read(std::string const& name) const {
  auto const sealed = store.get(name);
  if (!sealed) throw bad_object{name, "missing"};
  try {
    return journal::decompress_frame(bytes_of(cipher_.open(bytes_of(*sealed), {.column = name})));
  } catch (corrupt_bytes const&) {
    throw bad_object{name, "damaged"};
  }
}

std::vector<base_name> repository::bases() const {
  auto out = std::vector<base_name>{};
  store.list(kBases, [&](std::string const& name) {
    if (auto const base = parse_base_name(name)) out.push_back(*base);
  });
  if (std::ranges::any_of(out, [this](auto const& each) { return each.key != fingerprint_; })) {
    throw storage_error{"offsite_wrong_key", "this off-site copy has another recovery key",
                        "恢复密钥与该异地副本不符"};
  }
  std::ranges::sort(out);
  return out;
}

std::vector<change_name> repository::changes_in(std::string const& folder) const {
  auto out = std::vector<change_name>{};
  store.list(folder, [&](std::string const& name) {
    if (auto const change = parse_change_name(name)) out.push_back(*change);
  });
  std::ranges::sort(out);
  return out;
}

std::vector<change_name> repository::changes_after(change_name const& known) const {
  auto out = std::vector<change_name>{};
  for (auto after = text_after(known); out.empty();) {
    auto const names = store.names_after(kChanges, after);
    if (names.empty()) break;
    for (auto const& name : names) {
      if (auto const change = parse_change_name(name)) out.push_back(*change);
    }
    after = names.back();
  }
  return out;
}

change_name repository::last_change() const {
  auto const all = bases();
  auto out = all.empty() ? change_name{} : change_name{all.back().run, all.back().ready - 1};
  for (auto page = changes_after(out); !page.empty(); page = changes_after(out)) {
    out = page.back();
  }
  return out;
}

}  // namespace chepiao::app::offsite
