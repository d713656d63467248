#include "cli/agent/work_record.h"

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao::agent {
namespace {

constexpr auto kPlace = cell{.column = "work.sealed"};
constexpr auto kSizeMax = std::uint64_t{4} << 20;

secret_key key_from(std::string_view secret) {
  return hmac_sha256(std::as_bytes(std::span{secret}),
                     std::as_bytes(std::span{std::string_view{"what the terminal is at"}}));
}

}  // namespace

work_record::work_record(std::filesystem::path const& folder,
                         std::string_view secret,
                         io& files,
                         rng& chance)
    : file_{folder / "work.sealed"}, seal_{key_from(secret), chance}, files_{files} {}

void work_record::put(handed_task const& task) {
  files_.write_atomic(file_, seal_.seal(boost::json::serialize(as_json(task)), kPlace));
}

void work_record::clear() {
  files_.remove(file_);
}

std::optional<handed_task> work_record::read() const {
  auto const sealed = files_.read(file_, kSizeMax);
  if (!sealed) {
    return std::nullopt;
  }
  try {
    auto failed = boost::system::error_code{};
    return task_in(boost::json::parse(seal_.open(*sealed, kPlace), failed));
  } catch (corrupt_bytes const&) {  // the terminal has been enrolled anew
    return std::nullopt;
  }
}

}  // namespace chepiao::agent
