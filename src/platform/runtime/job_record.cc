#include "platform/runtime/job_record.h"

#include <utility>

#include "platform/base/bytes.h"

namespace chepiao {
namespace {

constexpr auto kVersion = std::uint32_t{1};

instant get_instant(byte_reader& in) {
  return instant{milliseconds{in.get<std::int64_t>()}};
}

}  // namespace

std::vector<std::byte> to_bytes(std::map<std::string, job_history> const& all) {
  auto out = byte_writer{};
  out.put(kVersion);
  out.put(static_cast<std::uint32_t>(all.size()));
  for (auto const& [name, history] : all) {
    out.put_text(name);
    out.put(static_cast<std::uint8_t>(history.is_paused ? 1 : 0));
    out.put(std::int64_t{history.started_at.time_since_epoch().count()});
    out.put(std::int64_t{history.ended_at.time_since_epoch().count()});
    out.put(history.outcome);
    out.put_text(history.said);
  }
  return out.take();
}

std::map<std::string, job_history> histories_in(std::span<std::byte const> bytes) {
  auto in = byte_reader{bytes};
  if (in.get<std::uint32_t>() != kVersion) {
    throw corrupt_bytes{"jobs: a file of another release"};
  }
  auto out = std::map<std::string, job_history>{};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto& history = out[std::string{in.get_text()}];
    history.is_paused = in.get<std::uint8_t>() != 0;
    history.started_at = get_instant(in);
    history.ended_at = get_instant(in);
    auto const outcome = in.get<std::uint8_t>();
    if (outcome > std::to_underlying(job_outcome::failed)) {
      throw corrupt_bytes{"jobs: an outcome that this release does not know"};
    }
    history.outcome = static_cast<job_outcome>(outcome);
    history.said = in.get_text();
  }
  return out;
}

std::map<std::string, job_history> read_job_histories(io& files,
                                                      std::filesystem::path const& file) {
  constexpr auto kFileBytesMax = std::uint64_t{1} << 20U;
  auto const bytes = files.read(file, kFileBytesMax);
  try {
    return bytes ? histories_in(*bytes) : std::map<std::string, job_history>{};
  } catch (corrupt_bytes const&) {
    return {};
  }
}

}  // namespace chepiao
