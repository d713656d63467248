#include "notify/outbox/folder_carrier.h"

#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/http_client/sending_block.h"

namespace chepiao::outbound {
namespace {

constexpr auto kKept = std::size_t{1000};

}  // namespace

folder_carrier::folder_carrier(std::filesystem::path folder, io& files, clock& time)
    : folder_{std::move(folder)}, files_{files}, time_{time} {
  files_.create_folders(folder_);
}

// Names sort by time.
void folder_carrier::put(mail const& what) {
  auto const name = fmt::format("{}-{:06}.eml", time_.now().time_since_epoch().count(), ++number_);
  files_.write_atomic(folder_ / name, std::as_bytes(std::span{what.message}));
  auto all = files_.list(folder_);
  std::erase_if(all, [](std::string const& other) { return !other.ends_with(".eml"); });
  for (auto i = std::size_t{0}; i + kKept < all.size(); ++i) {
    files_.remove(folder_ / all[i]);
  }
}

void folder_carrier::carry(mail what, on_receipt tell) {
  if (sending_block::is_active()) {  // a mail server may collect from the folder
    return tell({.is = receipt::outcome::try_again, .said = "a rehearsal sends no email"});
  }
  try {
    put(what);
    tell({.is = receipt::outcome::taken, .said = "put into the folder"});
  } catch (std::system_error const& e) {
    tell({.is = receipt::outcome::try_again, .said = e.code().message()});
  }
}

}  // namespace chepiao::outbound
