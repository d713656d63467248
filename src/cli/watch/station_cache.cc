#include "cli/watch/station_cache.h"

#include "cli/watch/ticket_search.h"

namespace chepiao::app {

upstream::or_trouble<std::shared_ptr<upstream::station_list const>> station_cache::get(
    upstream::host_line& line, upstream::patience& waiting, instant now) {
  constexpr auto kListLasts = seconds{3'600};
  constexpr auto kFailureLasts = seconds{10};
  auto const lock = std::lock_guard{mutex_};
  if (server_ == line.name() && now < expires_) {
    return result_;
  }
  auto result = upstream::ticket_search{line}.stations(waiting);
  // An interruption by a reload says nothing about the server.
  if (result || result.error().what != upstream::trouble::kind::stopping) {
    server_ = line.name();
    expires_ = now + (result ? kListLasts : kFailureLasts);
    result_ = result;
  }
  return result;
}

}  // namespace chepiao::app
